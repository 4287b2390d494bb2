namespace Custodian.Benchmarks;

/// <summary>
/// Measures Evaluate while 64 callers keep the node busy, and compares it with the module's bare work and with tang. The callers use the
/// same processors as the node, so the rate includes both. The processor time is only that of the node and its HSM process.
/// </summary>
internal static class SaturatedBenchmark
{
    private const int People = 64;
    private const int WarmUps = 2;
    private const int Rounds = 7;
    private const int AttemptsEach = 50;
    private const int RecoveriesEach = 10;
    private const int TangCalls = 100;

    private static readonly TimeSpan BareRound = TimeSpan.FromSeconds(1);

    internal static IEnumerable<Row> Run() => RunAsync().GetAwaiter().GetResult();

    private static async Task<IEnumerable<Row>> RunAsync()
    {
        var processor = new Comparison(
            "evaluate, saturated: processor",
            "µs",
            $"node and HSM process, {People} callers over TLS, each with account and token",
            "bare module: open, unwrap, derive"
        );
        var rate = new Comparison(
            "evaluate, saturated: from one to the next",
            "µs",
            "the same, callers on the same processors",
            "bare module on every processor"
        );
        var recovery = new Comparison(
            "recover, saturated, against tang: processor",
            "µs",
            "the same, Describe, Evaluate and Confirm",
            "a whole recovery, which is one call of `tangd`, a process each as Debian runs it (P-521 by OpenSSL)",
            Reach: 1
        );
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        await Unlimited.RestartAsync(node);
        using var bare = new BareHsm(node, Environment.ProcessorCount);
        using Tang? tang = Tang.Make();
        using Callers callers = await Callers.EnrolAsync(realm, node, People);
        HsmHostProcess host = await HsmHostProcess.OfAsync(node);
        double NodesProcessor() => ProcessorTime.Of(node.Process.Id, host.Id);
        for (int round = 0; round < WarmUps; round++)
        {
            await callers.EvaluateAsync(AttemptsEach, NodesProcessor);
            await callers.RecoverAsync(RecoveriesEach, NodesProcessor);
        }

        for (int round = 0; round < Rounds; round++)
        {
            (double Time, double Processor) module = bare.Saturate(BareRound, session => bare.Do(session, HsmWork.Evaluate));
            (double Time, double Processor) ours = await callers.EvaluateAsync(AttemptsEach, NodesProcessor);
            (_, double recovering) = await callers.RecoverAsync(RecoveriesEach, NodesProcessor);
            processor.Add(ours.Processor, module.Processor);
            rate.Add(ours.Time, module.Time);
            if (tang is not null)
            {
                recovery.Add(recovering, Recoveries(tang));
            }
        }

        recovery.Note = tang is null ? "tang is missing" : null;
        return [processor, rate, recovery];
    }

    private static double Recoveries(Tang tang)
    {
        double used = ProcessorTime.OfEndedChildren();
        for (int i = 0; i < TangCalls; i++)
        {
            tang.Recover();
        }

        return (ProcessorTime.OfEndedChildren() - used) / TangCalls;
    }
}
