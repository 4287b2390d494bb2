using Custodian.Vault.Transport;
using Google.Protobuf;

namespace Custodian.Benchmarks;

/// <summary>
/// Compares the calls of a business with 100,000 stored answers with those of one that has 1,000, each at a vault of its own.
/// </summary>
internal static class ReceivedBenchmark
{
    private const int Few = 1_000;
    private const int Many = 100_000;
    private const int Unread = 3;
    private const int WarmUps = 3;
    private const int Rounds = 9;
    private const int CallsEach = 200;
    private const double Goal = 1.5;

    internal static IEnumerable<Row> Run() => RunAsync().GetAwaiter().GetResult();

    private static async Task<IEnumerable<Row>> RunAsync()
    {
        Comparison received = NewRow("news: a call", "µs", $"{Unread} new answers") with { CallsPerRound = CallsEach };
        Comparison allocated = NewRow("news: allocated by the vault", "kB", "such a call");
        Comparison resident = NewRow("news: memory of the vault", "MB", "resident");
        Comparison opened = NewRow("news: open the account", "µs", "without grants") with { CallsPerRound = CallsEach };
        await using Realm realm = await Realm.StartAsync(1);
        await using Business small = await Business.StartAsync(realm, Few),
            large = await Business.StartAsync(realm, Many);
        for (int round = -WarmUps; round < Rounds; round++)
        {
            (long Large, long Small) before = (await large.AllocatedAsync(), await small.AllocatedAsync());
            await CompareAsync(round < 0 ? null : received, large.ReceiveAsync, small.ReceiveAsync);
            (long Large, long Small) after = (await large.AllocatedAsync(), await small.AllocatedAsync());
            await CompareAsync(round < 0 ? null : opened, large.OpenAsync, small.OpenAsync);
            if (round >= 0)
            {
                allocated.Add((after.Large - before.Large) / 1000.0 / CallsEach, (after.Small - before.Small) / 1000.0 / CallsEach);
                resident.Add(large.ResidentMegabytes, small.ResidentMegabytes);
            }
        }

        return [received, allocated, resident, opened];
    }

    private static Comparison NewRow(string name, string unit, string what) =>
        new(name, unit, $"{what}, {Many:#,##0} answers stored", $"{Few:#,##0} stored", Goal);

    /// <param name="row">Gets the times; null while the programs warm up.</param>
    private static async Task CompareAsync(Comparison? row, Func<Task> ours, Func<Task> against)
    {
        for (int call = 0; call < CallsEach; call++)
        {
            (double first, double second) = (await Clock.TimeAsync(ours), await Clock.TimeAsync(against));
            row?.Add(first, second);
        }
    }

    /// <summary>A business and its vault.</summary>
    /// <param name="counters">The folder into which the vault writes how much it has allocated.</param>
    private sealed class Business(WitnessedVault vault, VaultCalls calls, ByteString cursor, string counters) : IAsyncDisposable
    {
        private const string User = "bank";

        internal double ResidentMegabytes => MemoryBenchmark.ResidentMegabytes(vault.ProcessId);

        internal static async Task<Business> StartAsync(Realm realm, int answers)
        {
            WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null);
            var account = new VaultAccount(VaultId.Parse(WitnessedVault.Name), realm.Issuer.Name, User);
            ReceivedCursor place = SeededAnswers.Seed(vault.DatabaseFile, account, answers, Unread);
            string counters = Directory.CreateDirectory(realm.NewFile("counters")).FullName;
            await vault.StartAsync(
                new Dictionary<string, string>
                {
                    ["DOTNET_STARTUP_HOOKS"] = typeof(StartupHook).Assembly.Location,
                    [StartupHook.FolderVariable] = counters,
                },
                "limits:account_rate=0",
                "limits:address_rate=0"
            );
            var calls = new VaultCalls(vault.OptionsFor(User));
            ReceivedPage first = await calls.ReceivedAsync(ByteString.Empty, TimeSpan.Zero, CancellationToken.None);
            place = place with { Epoch = ReceivedCursor.Read(first.Cursor.Span)!.Value.Epoch };
            return new Business(vault, calls, ByteString.CopyFrom(place.ToArray()), counters);
        }

        internal async Task ReceiveAsync()
        {
            if ((await calls.ReceivedAsync(cursor, ReceivedCursor.LongestWait, CancellationToken.None)).Groups.Count != Unread)
            {
                throw new InvalidOperationException("other answers came than the new ones");
            }
        }

        internal Task<OpenAnswer> OpenAsync() => calls.OpenAsync(since: 0, CancellationToken.None, withoutGrants: true);

        internal async Task<long> AllocatedAsync() => (await MemoryBenchmark.CountersAsync(counters, vault.ProcessId))[0];

        public ValueTask DisposeAsync()
        {
            calls.Dispose();
            return vault.DisposeAsync();
        }
    }
}
