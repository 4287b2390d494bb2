using Custodian.Protocol.Wire;
using Google.Protobuf;
using Grpc.Core;

namespace Custodian.Benchmarks;

/// <summary>
/// Compares a node with a million accounts with one that has a thousand: Evaluate of a random account, the start, memory and disk space.
/// </summary>
internal static class ScaleBenchmark
{
    private const int Few = 1_000;
    private const int Many = 1_000_000;
    private const int Starts = 5;
    private const int WarmUp = EvaluateBenchmark.WarmUp;
    private const int Rounds = 1000;

    internal static IEnumerable<Row> Run() => RunAsync().GetAwaiter().GetResult();

    private static async Task<IEnumerable<Row>> RunAsync()
    {
        string many = $"{Many:#,##0} accounts";
        var evaluate = new Comparison("evaluate, idle, many accounts", "µs", $"one of {many}", $"one of {Few:#,##0}", Reach: 1.2)
        {
            CallsPerRound = 50,
        };
        var start = new Statement("start, many accounts", "s", $"until it serves, {many}", AtMost: 3);
        var memory = new Statement(
            "memory, many accounts",
            "MB",
            $"node and HSM process, resident, after {WarmUp + Rounds:#,##0} evaluations",
            AtMost: 300
        );
        var disk = new Statement("disk", "B", $"database for each account, {many}");
        await using Realm realm = await Realm.StartAsync(2);
        (NodeProcess small, NodeProcess large) = (realm.Nodes[0], realm.Nodes[1]);
        await Task.WhenAll(realm.Nodes.Select(n => n.StopAsync()));
        await SeededAccounts.SeedAsync(realm, small, Few);
        await SeededAccounts.SeedAsync(realm, large, Many);
        disk.Add((double)new FileInfo(large.DatabaseFile).Length / Many);
        for (int i = 0; i < Starts; i++)
        {
            start.Add(await Clock.TimeAsync(() => Unlimited.StartAsync(large)) / 1e6);
            await large.StopAsync();
        }

        // Both processes must be equally old, because a new one is slower until .NET has compiled its code again.
        await Task.WhenAll(realm.Nodes.Select(Unlimited.StartAsync));
        using RawCaller few = new(small.Address, realm.CaFile, () => null),
            all = new(large.Address, realm.CaFile, () => null);
        for (int round = -WarmUp; round < Rounds; round++)
        {
            double ofFew = await EvaluateAsync(realm, small, few, Few),
                ofMany = await EvaluateAsync(realm, large, all, Many);
            if (round >= 0)
            {
                evaluate.Add(ofMany, ofFew);
            }
        }

        HsmHostProcess host = await HsmHostProcess.OfAsync(large);
        memory.Add(MemoryBenchmark.ResidentMegabytes(large.Process.Id) + MemoryBenchmark.ResidentMegabytes(host.Id));
        return [evaluate, start, memory, disk];
    }

    /// <summary>Evaluates a random account, with a token that the node has not seen.</summary>
    private static async Task<double> EvaluateAsync(Realm realm, NodeProcess node, RawCaller caller, int accounts)
    {
        string subject = SeededAccounts.SubjectOf(RandomNumberGenerator.GetInt32(accounts));
        (AccountId account, RecordId record) = SeededAccounts.NamesOf(realm, subject);
        var request = new EvaluateRequest
        {
            RecordId = ByteString.CopyFrom(record.ToArray()),
            AttemptId = ByteString.CopyFrom(AttemptId.Draw().ToArray()),
            Blinded = new SoloRecord.Blinded(account, record, NodeId.Parse(node.NodeId)).Bytes,
            SetId = realm.SetId,
        };
        var token = new Metadata { { "authorization", $"Bearer {realm.Issuer.TokenFor(node.NodeId, subject)}" } };
        return await Clock.TimeAsync(async () => await caller.Client.EvaluateAsync(request, token));
    }
}
