using Custodian.Protocol.Wire;
using Custodian.Testing;

namespace Custodian.Benchmarks;

/// <summary>
/// Compares one Evaluate over TLS at an idle node on swtpm with its bare commands and one durable commit. They are measured alternately
/// on the same swtpm, without the tap.
/// </summary>
internal static class TpmBenchmark
{
    private const int Rounds = 1000;

    internal static Row Run() => RunAsync().GetAwaiter().GetResult();

    private static async Task<Comparison> RunAsync()
    {
        var comparison = new Comparison(
            "tpm: evaluate, idle",
            "µs",
            "one Evaluate over TLS",
            "bare Load, ECDH_ZGen and FlushContext + one durable commit",
            Reach: 1.15
        )
        {
            CallsPerRound = 50,
            Note = Requirement.MissingOf("swtpm"),
        };
        if (comparison.Note is not null)
        {
            return comparison;
        }

        using Swtpm tpm = await Swtpm.StartAsync();
        await using Realm realm = await Realm.StartAsync(1, settings: Unlimited.Settings, hsm: _ => TpmNode.On(tpm.DirectTcti));
        await MeasureAsync(comparison, realm, tpm);
        return comparison;
    }

    /// <summary>The empty call and the processor time only explain the result. They are no part of the ratio.</summary>
    private static async Task MeasureAsync(Comparison comparison, Realm realm, Swtpm tpm)
    {
        NodeProcess node = realm.Nodes[0];
        using Callers caller = await Callers.EnrolAsync(realm, node, count: 1);
        using var bare = new BareTpm(node, tpm.DirectTcti);
        using var commit = new BareCommit(node.Folder);
        string emptyToken = realm.Issuer.TokenFor(node.NodeId, "nobody");
        using var empty = new RawCaller(node.Address, realm.CaFile, () => emptyToken);
        var describe = new DescribeRequest { SetId = realm.SetId };
        Sample commands = new(),
            library = new(),
            commits = new(),
            calls = new();
        for (int round = 0; round < EvaluateBenchmark.WarmUp + Rounds; round++)
        {
            double processorBefore = ProcessorTime.OfThisThread();
            double ofCommands = Clock.Time(bare.Evaluate);
            double ofLibrary = ProcessorTime.OfThisThread() - processorBefore;
            double ofCommit = Clock.Time(commit.Commit);
            double ofCall = await Clock.TimeAsync(async () => await empty.Client.DescribeAsync(describe, empty.Headers));
            double ofEvaluate = await caller.EvaluateOnceAsync(round);
            if (round >= EvaluateBenchmark.WarmUp)
            {
                commands.Add(ofCommands);
                library.Add(ofLibrary);
                commits.Add(ofCommit);
                calls.Add(ofCall);
                comparison.Add(ofEvaluate, ofCommands + ofCommit);
            }
        }

        comparison.Note =
            $"the commands {Row.Number(commands.Median)} µs, of which the library computes {Row.Number(library.Median)}; "
            + $"the commit {Row.Number(commits.Median)} µs; an empty authenticated call would add {Row.Number(calls.Median)} µs";
    }
}
