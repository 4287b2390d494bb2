using Custodian.Vault.Tests.Grants;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Replicas;

/// <summary>On PostgreSQL, a call must not read more rows because other calls came before it.</summary>
[Trait("Stage", "vault")]
public sealed class CallCostTests(ITestOutputHelper output)
{
    /// <summary>Background jobs read these by the clock, so their counts depend on the speed of the machine.</summary>
    private static readonly string[] Polled =
    [
        "log_head_pkey",
        "log_checkpoint_pkey",
        "log_blocks_pkey",
        "log_pkey",
        "leases",
        "leases_pkey",
        "replicas",
        "replicas_pkey",
        "removals_pkey",
        "removals_file_key",
        "versions_file_key",
        "unnamed_objects_pkey",
        "unnamed_objects_of_time",
    ];

    [Theory]
    [InlineData(Hardship.OldSnapshot)]
    [InlineData(Hardship.AnalysedWhileEmpty)]
    public async Task Calls_OfMoreAndMorePeople_ReadTheSameForEach(Hardship hardship)
    {
        List<string> steep = await FindSteepAsync(hardship, async (vault, rounds) =>
        {
            for (int i = 0; i < rounds; i++)
            {
                Device owner = await BeginAsync(vault, $"owner {i}");
                Device reader = await BeginAsync(vault, $"reader {i}");
                await Device.AskAsync(reader.Client, owner.Person, "a passport");
                Stored first = await owner.PutAsync(RandomNumberGenerator.GetBytes(100));
                Stored second = await owner.PutAsync(RandomNumberGenerator.GetBytes(100), first.Attribute, version: 2);
                ObjectHash grant = await owner.GrantAsync(reader.Person, first);
                await reader.ReceivedAsync();
                await reader.OpenAsync();
                await reader.ReadAsync(first.Attribute, signed: reader.SignRead(grant, read: 1));
                await owner.OpenAsync();
                await owner.ReadAsync(first.Attribute);
                await owner.WithdrawAsync(grant);
                await owner.ApplyAsync(owner.Next() with { Remove = [new RemoveItem(second.Attribute, 2)] });
            }
        });

        Assert.Empty(steep.Except(Polled));
    }

    [Fact]
    public async Task Changes_OfOnePersonUnderAnOldSnapshot_ReadTheSameKeysAndKeyringsForEach()
    {
        List<string> steep = await FindSteepAsync(Hardship.OldSnapshot, async (vault, rounds) =>
        {
            Device anna = await BeginAsync(vault, "anna");
            for (int i = 0; i < rounds; i++)
            {
                Stored stored = await anna.PutAsync(RandomNumberGenerator.GetBytes(100));
                await anna.ApplyAsync(anna.Next() with { Remove = [new RemoveItem(stored.Attribute, 1)], ForgetKeyrings = i % 2 == 0 });
                await Device.AskAsync(anna.Client, anna.Person, "the same again");
            }
        });

        Assert.Empty(steep.Intersect(["uploads_pkey", "versions_pkey", "asks_pkey", "keyrings_pkey", "keyrings_of_account"]));
    }

    private static Task<Device> BeginAsync(ServedVault vault, string name) =>
        new Device(vault.ClientFor(name), new Person(name)).BeginAsync();

    private Task<List<string>> FindSteepAsync(Hardship hardship, Func<ServedVault, int, Task> call)
    {
        return CountedDatabase.FindSteepAsync(CountAsync, output.WriteLine);

        async Task<Dictionary<string, long>> CountAsync(int rounds)
        {
            using var folder = new VaultFolder(isShared: true);
            using var database = new CountedDatabase(folder.Database);
            string own = $"database:postgres:database={database.Name}";
            Assert.Equal(0, await folder.RunAsync("init", "--override", own));
            database.Begin(hardship);
            await using (ServedVault vault = await ServedVault.StartAsync(folder, clock: null, own, "limits:account_rate=0"))
            {
                await call(vault, rounds);
            }

            return await database.CountAsync();
        }
    }
}
