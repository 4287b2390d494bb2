using Custodian.Core;
using Custodian.Node.Store;
using Custodian.Protocol.Wire;
using Custodian.Server;
using Custodian.Server.Data;
using Custodian.Server.Notices;

namespace Custodian.Benchmarks;

/// <summary>
/// Compares a node without notices with two whose mail server and webhook refuse every connection. At one of them a thousand notices wait,
/// and at the other a hundred thousand. Each notice waits both as a mail and as a webhook.
/// </summary>
internal static class NoticesBenchmark
{
    private const int Few = 1_000;
    private const int Many = 100_000;
    private const int NoticesPerWrite = 500;
    private const int Rounds = 3000;
    private const int CallsPerRound = 50;
    private const double Goal = 1.05;

    /// <summary>This attempt in a row stores a notice.</summary>
    private const int ToldAttempt = 4;

    private const int ToldWarmUp = 100;
    private const int ToldRounds = 500;

    internal static IEnumerable<Row> Run() => RunAsync().GetAwaiter().GetResult();

    private static async Task<IEnumerable<Row>> RunAsync()
    {
        await using Realm realm = await Realm.StartAsync(3);
        realm.Expected.Add("a notice was not delivered");
        (NodeProcess without, NodeProcess few, NodeProcess many) = (realm.Nodes[0], realm.Nodes[1], realm.Nodes[2]);
        await Task.WhenAll(realm.Nodes.Select(node => node.StopAsync()));
        await SeedAsync(realm, few, Few);
        await SeedAsync(realm, many, Many);

        // Neither is started. Their ports are reserved, and refuse connections.
        await using var mail = new MailServer(realm);
        await using var webhook = new WebhookVerifier(realm);
        string[] off = [.. Unlimited.Settings, MetricsPage.Setting];
        string[] on = [.. off, .. mail.Settings, .. webhook.SettingsOfNode];

        // All processes must be equally old, because a new one is slower until .NET has compiled its code again.
        await Task.WhenAll(without.StartAsync(off), few.StartAsync(on), many.StartAsync(on));
        await Task.WhenAll(RequireWaitingAsync(without, 0), RequireWaitingAsync(few, Few), RequireWaitingAsync(many, Many));
        using SoloUser atWithout = await EnrolAsync(realm, without),
            atFew = await EnrolAsync(realm, few),
            atMany = await EnrolAsync(realm, many);
        SoloRecord[] records = [atWithout.Record, atFew.Record, atMany.Record];
        return [.. await CompareAttemptsAsync(records, few, many), await CompareToldAttemptsAsync(records)];
    }

    private static async Task<Row[]> CompareAttemptsAsync(SoloRecord[] records, NodeProcess few, NodeProcess many)
    {
        Comparison withFew = NewRow("notices: evaluate, idle", Few, Goal),
            withMany = NewRow("notices: evaluate, idle, many wait", Many, Goal);
        var memory = new Comparison("notices: memory of the node", "MB", $"resident, {Many:#,##0} wait", $"{Few:#,##0} wait", Reach: 1.1);
        for (int round = 0; round < EvaluateBenchmark.WarmUp + Rounds; round++)
        {
            double[] times = await InTurnAsync(records, round, record => EvaluateBenchmark.EvaluateOnceAsync(record, round));
            if (round < EvaluateBenchmark.WarmUp)
            {
                continue;
            }

            withFew.Add(times[1], times[0]);
            withMany.Add(times[2], times[0]);
            if (round % CallsPerRound == 0)
            {
                memory.Add(MemoryBenchmark.ResidentMegabytes(many.Process.Id), MemoryBenchmark.ResidentMegabytes(few.Process.Id));
            }
        }

        return [withFew, withMany, memory];
    }

    /// <summary>Few attempts store a notice, so the medians of all attempts do not show what that costs.</summary>
    private static async Task<Row> CompareToldAttemptsAsync(SoloRecord[] records)
    {
        Comparison row = NewRow("notices: the attempt that stores one", Many, reach: null);
        for (int round = 0; round < ToldWarmUp + ToldRounds; round++)
        {
            double[] times = await InTurnAsync([records[0], records[2]], round, TimeToldAttemptAsync);
            if (round >= ToldWarmUp)
            {
                row.Add(times[1], times[0]);
            }
        }

        return row;
    }

    private static Comparison NewRow(string name, int waiting, double? reach) =>
        new(name, "µs", $"mail server and webhook dead, {waiting:#,##0} notices wait", "notices off", reach)
        {
            CallsPerRound = CallsPerRound,
        };

    /// <summary>Measures each record once. Another one begins in each round, because a node may still be busy when the next is called.</summary>
    private static async Task<double[]> InTurnAsync(SoloRecord[] records, int round, Func<SoloRecord, Task<double>> measure)
    {
        double[] times = new double[records.Length];
        for (int step = 0; step < records.Length; step++)
        {
            int index = (round + step) % records.Length;
            times[index] = await measure(records[index]);
        }

        return times;
    }

    /// <summary>Needs a record with all its attempts, and gives them back.</summary>
    private static async Task<double> TimeToldAttemptAsync(SoloRecord record)
    {
        for (int earlier = 1; earlier < ToldAttempt; earlier++)
        {
            await record.EvaluateAsync(record.NewAttempt());
        }

        SoloRecord.Attempt attempt = record.NewAttempt();
        EvaluateResponse? answer = null;
        double took = await Clock.TimeAsync(async () => answer = await record.EvaluateAsync(attempt));
        await record.ConfirmAsync(attempt, answer!.Sequence);
        return took;
    }

    private static async Task<SoloUser> EnrolAsync(Realm realm, NodeProcess node)
    {
        SoloUser user = await SoloUser.EnrolAsync(realm, node, maxAttempts: 100);
        var request = new SetAddressesRequest
        {
            SetId = realm.SetId,
            Addresses = { "anna@example.com" },
            Language = "en",
        };
        await user.Caller.Client.SetAddressesAsync(request, user.Caller.Headers);
        return user;
    }

    /// <summary>Has the node confirm that it sees the seeded notices.</summary>
    private static Task<MetricsPage> RequireWaitingAsync(NodeProcess node, int count)
    {
        const string Waiting = "custodian_notices_waiting";
        return MetricsPage.UntilAsync(node, page =>
            page.Text.Split('\n').Count(line => line.StartsWith($"{Waiting}{{", StringComparison.Ordinal)) == 2
                ? page[Waiting, "\"mail\""] == count && page[Waiting, "\"webhook\""] == count
                : count == 0
        );
    }

    /// <summary>Writes into a stopped node's database with the node's own code. Each notice has its own account and address.</summary>
    private static async Task SeedAsync(Realm realm, NodeProcess node, int count)
    {
        await using NodeStore store = await SeededAccounts.OpenAsync(node);
        store.NoticeWays = new NoticeWays(Mail: true, [realm.SetId]);
        foreach (int[] numbers in Enumerable.Range(0, count).Chunk(NoticesPerWrite))
        {
            await store.Database.WriteAsync(
                sql => Array.ForEach(numbers, number => Seed(sql, store, realm, SeededAccounts.SubjectOf(number))),
                WriteTurn.Patient,
                CancellationToken.None
            );
        }
    }

    private static void Seed(Sql sql, NodeStore store, Realm realm, string subject)
    {
        NoticeAccount account = new KeyNotices(store, new AccountName(SetId.Parse(realm.SetId), realm.Issuer.Name, subject)).Account();
        var address = new StoredAddress(Id: 0, $"{subject}@example.com", "en", IsRemoved: false, EndsMs: 0);
        AddressTable.Add(sql, store, account, address, store.NowMs());
        NoticeWriter.For(sql, store, () => account, store.NowMs())!.Tell(NoticeKind.KeyAttempts);
    }
}
