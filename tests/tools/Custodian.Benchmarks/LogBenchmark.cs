using Custodian.Protocol.Wire;
using Grpc.Core;

namespace Custodian.Benchmarks;

/// <summary>
/// Measures the audit log: the processor time of its tree, checkpoints and witnesses on a busy node, and the start and the
/// answers of a node with a million entries.
/// </summary>
internal static class LogBenchmark
{
    private const int People = 64;
    private const int AttemptsEach = 50;
    private const int Rounds = 9;
    private const int Accounts = 1_000;
    private const int Entries = 1_000_000;
    private const int Starts = 5;
    private const int PagesEach = 60;
    private const int PageSize = 256;

    internal static IEnumerable<Row> Run() => [.. BusyAsync().GetAwaiter().GetResult(), .. LongAsync().GetAwaiter().GetResult()];

    private static async Task<IEnumerable<Row>> BusyAsync()
    {
        var processor = new Comparison(
            "evaluate, saturated, with the audit log: processor",
            "µs",
            $"node and HSM process, {People} callers, log witnessed by two nodes",
            "the same, entries written, but no tree, checkpoints and witnesses",
            Reach: 1.03
        );
        await using Realm with = await Realm.CreateAsync(3);
        await using Realm without = await Realm.StartAsync(1, prepare: EndLog, settings: Unlimited.Settings);
        await WitnessedNodes.WitnessOneAnotherAsync(with, Unlimited.Settings);
        NodeProcess[] nodes = [with.Nodes[0], without.Nodes[0]];
        using Callers ours = await Callers.EnrolAsync(with, nodes[0], People),
            against = await Callers.EnrolAsync(without, nodes[1], People);
        Callers[] callers = [ours, against];
        int[] hosts = [(await HsmHostProcess.OfAsync(nodes[0])).Id, (await HsmHostProcess.OfAsync(nodes[1])).Id];
        double[] used = new double[2];
        for (int round = -2; round < Rounds; round++)
        {
            // Each node is measured first in half of the rounds.
            foreach (int i in (int[])(round % 2 == 0 ? [0, 1] : [1, 0]))
            {
                double Processor() => ProcessorTime.Of(nodes[i].Process.Id, hosts[i]);
                used[i] = (await callers[i].EvaluateAsync(AttemptsEach, Processor)).Processor;
            }

            if (round >= 0)
            {
                processor.Add(used[0], used[1]);
            }
        }

        return [processor];
    }

    private static void EndLog(NodeProcess node)
    {
        node.SetEnvironment("DOTNET_STARTUP_HOOKS", typeof(StartupHook).Assembly.Location);
        node.SetEnvironment(StartupHook.WithoutLogVariable, "1");
    }

    private static async Task<IEnumerable<Row>> LongAsync()
    {
        string many = $"{Entries:#,##0} audit entries";
        var start = new Statement("start, long audit log", "s", $"until it serves, {many}", AtMost: 2);
        var page = new Statement("history, long audit log", "ms", $"a page of {PageSize} of {many}, signed, on an idle node", AtMost: 20);
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        await node.StopAsync();
        await SeededLog.SeedAsync(realm, node, Accounts, Entries);
        for (int i = -1; i < Starts; i++)
        {
            // The first start makes the tree. The others find it.
            double started = await Clock.TimeAsync(() => Unlimited.StartAsync(node)) / 1e6;
            using RawCaller caller = new(node.Address, realm.CaFile, () => null);
            await WitnessedNodes.UntilAsync(() => IsShownAsync(realm, node, caller), () => "the log has no checkpoint");
            for (int read = 0; i >= 0 && read < PagesEach; read++)
            {
                page.Add(await Clock.TimeAsync(() => ReadAsync(realm, node, caller)) / 1000);
            }

            if (i >= 0)
            {
                start.Add(started);
            }

            await node.StopAsync();
        }

        return [start, page];
    }

    private static async Task<bool> IsShownAsync(Realm realm, NodeProcess node, RawCaller caller)
    {
        try
        {
            await ReadAsync(realm, node, caller);
            return true;
        }
        catch (RpcException refusal) when (WireRefusal.Of(refusal).Reason == "STORAGE_UNAVAILABLE")
        {
            return false;
        }
    }

    /// <summary>Reads the newest page of a random account, with a token that the node has not seen.</summary>
    private static async Task ReadAsync(Realm realm, NodeProcess node, RawCaller caller)
    {
        string subject = SeededAccounts.SubjectOf(RandomNumberGenerator.GetInt32(Accounts));
        var token = new Metadata { { "authorization", $"Bearer {realm.Issuer.TokenFor(node.NodeId, subject)}" } };
        HistoryResponse page = await caller.Client.HistoryAsync(new HistoryRequest { SetId = realm.SetId }, token);
        if (page.Entries.Count != PageSize)
        {
            throw new InvalidOperationException($"the page has {page.Entries.Count} entries");
        }
    }
}
