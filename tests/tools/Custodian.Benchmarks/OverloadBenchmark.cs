using Custodian.Client;

namespace Custodian.Benchmarks;

/// <summary>
/// A node gets four times as many calls as it can serve, while a user recovers. It should refuse the excess at once, and serve the others
/// as at its capacity. The HSM is slow on purpose, so that it is the bottleneck and not this machine.
/// </summary>
internal static class OverloadBenchmark
{
    private const int Rounds = 5;
    private const string Secret = "right secret";
    private const string AtCapacity = "a call at the node's capacity";

    /// <summary>The places at the HSM. An admitted call waits for at most this many others.</summary>
    private const int Admitted = 32;

    private static readonly TimeSpan HsmDelay = TimeSpan.FromMilliseconds(40);
    private static readonly TimeSpan Duration = TimeSpan.FromSeconds(4);

    internal static IEnumerable<Row> Run() => RunAsync().GetAwaiter().GetResult();

    private static async Task<IEnumerable<Row>> RunAsync()
    {
        var served = new Comparison("overload: a served call", "ms", "at four times the capacity", AtCapacity, Reach: 2);
        var refused = new Comparison("overload: a refused call", "ms", "at four times the capacity", AtCapacity, Reach: 0.5);
        var pace = new Comparison("overload: time per served call", "ms", "at four times the capacity", AtCapacity, Reach: 2);
        var memory = new Statement("overload: memory of the node", "MB", "growth over all rounds", AtMost: 256);
        if (Requirement.MissingOf("cc") is { } missing)
        {
            served.Note = refused.Note = pace.Note = missing;
            return [served, refused, pace];
        }

        using SlowHsm hsm = await SlowHsm.MakeAsync(HsmDelay);
        string[] narrow = [$"hsm:module={hsm.Module}", "hsm:sessions=2", $"hsm:max_admitted={Admitted}", "hsm:wait_ms=200"];

        // One address and 64 accounts stand for many people, so none of them may count as a heavy user.
        string[] unlimited = ["limits:address_rate=0", "limits:address_calls=0", "limits:account_hsm_places=0"];
        await using Realm realm = await Realm.StartAsync(1, settings: [.. narrow, .. unlimited]);
        await realm.EnrolAsync("patient", Secret, realm.NewKey());
        using var load = new Load(realm, accounts: 64);
        double before = MemoryBenchmark.ResidentMegabytes(realm.Nodes[0].Process.Id);

        // The first round does not count.
        await FloodAsync(realm, load);
        for (int round = 0; round < Rounds; round++)
        {
            (Phase full, Phase flood) = await FloodAsync(realm, load);
            served.Add(MedianOf(flood.Served), MedianOf(full.Served));
            refused.Add(MedianOf(flood.Refused), MedianOf(full.Served));
            pace.Add(flood.MillisecondsPerServedCall, full.MillisecondsPerServedCall);
        }

        memory.Add(MemoryBenchmark.ResidentMegabytes(realm.Nodes[0].Process.Id) - before);
        return [served, refused, pace, memory];
    }

    /// <summary>Measures the node's capacity. Then sends four times as many calls.</summary>
    private static async Task<(Phase Full, Phase Flood)> FloodAsync(Realm realm, Load load)
    {
        Phase full = await Phase.OfAsync(() => load.ClosedAsync(Admitted, Duration));
        Task<Phase> flooding = Phase.OfAsync(() => load.OpenAsync(4 * 1000 / full.MillisecondsPerServedCall, Duration));
        await using (CustodianClient device = realm.Client("patient", options => options.MaxRetries = 10))
        {
            using RecoverResult recovered = await device.RecoverAsync(Secret);
            await recovered.Settlement;
        }

        Phase flood = await flooding;
        bool isOverloaded = flood.Refused.Any() && flood.Refused.All(call => WireRefusal.Of(call.Failure!).Reason == "OVERLOADED");
        return isOverloaded && !full.Refused.Any()
            ? (full, flood)
            : throw new InvalidOperationException("the node must refuse calls only in the flood, and only with OVERLOADED");
    }

    private static double MedianOf(IEnumerable<LoadedCall> calls)
    {
        var sample = new Sample();
        foreach (LoadedCall call in calls)
        {
            sample.Add(call.Took.TotalMilliseconds);
        }

        return sample.Median;
    }

    private sealed record Phase(IReadOnlyList<LoadedCall> Calls, TimeSpan Took)
    {
        internal IEnumerable<LoadedCall> Served => Calls.Where(call => call.Failure is null);

        internal IEnumerable<LoadedCall> Refused => Calls.Where(call => call.Failure is not null);

        internal double MillisecondsPerServedCall => Took.TotalMilliseconds / Served.Count();

        internal static async Task<Phase> OfAsync(Func<Task<IReadOnlyList<LoadedCall>>> load)
        {
            long started = Stopwatch.GetTimestamp();
            return new(await load(), Stopwatch.GetElapsedTime(started));
        }
    }
}
