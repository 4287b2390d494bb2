using System.Collections.Concurrent;
using Custodian.Testing;
using Grpc.Core;

namespace Custodian.Benchmarks;

/// <summary>
/// A node's TPM takes 200 ms longer for each command, and more people evaluate than it can serve. The node should stay ready, give the
/// TPM's time to them, and refuse the excess without charging it.
/// </summary>
internal static class SlowTpmBenchmark
{
    private const int People = 16;

    /// <summary>Load, ECDH_ZGen and FlushContext.</summary>
    private const int CommandsPerEvaluate = 3;

    private static readonly TimeSpan CommandDelay = TimeSpan.FromMilliseconds(200);

    /// <summary>Long enough for several health checks and checkpoints.</summary>
    private static readonly TimeSpan Duration = TimeSpan.FromSeconds(45);

    /// <summary>Between two looks at the node's health, and after a refusal.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    internal static IEnumerable<Row> Run() =>
        Requirement.MissingOf("swtpm") is { } missing
            ? [new Comparison("slow tpm", "", "", "") { Note = missing }]
            : RunAsync().GetAwaiter().GetResult();

    /// <summary>Delays each further command of the TPM.</summary>
    internal static void Slow(Swtpm tpm) =>
        tpm.Before = _ =>
        {
#pragma warning disable RS0030 // The tap's own thread stands for a chip that is busy.
            Thread.Sleep(CommandDelay);
#pragma warning restore RS0030
            return 0;
        };

    private static async Task<Row[]> RunAsync()
    {
        using Swtpm tpm = await Swtpm.StartAsync();
        await using Realm realm = await Realm.StartAsync(1, hsm: _ => TpmNode.On(tpm.Tcti));
        List<SoloUser> users = [];
        try
        {
            while (users.Count < People)
            {
                users.Add(await SoloUser.EnrolAsync(realm, realm.Nodes[0], maxAttempts: 100));
            }

            return await MeasureAsync(realm, tpm, users);
        }
        finally
        {
            users.ForEach(user => user.Dispose());
        }
    }

    private static async Task<Row[]> MeasureAsync(Realm realm, Swtpm tpm, List<SoloUser> users)
    {
        Slow(tpm);
        tpm.Exchanges.Clear();
        long started = Stopwatch.GetTimestamp();
        ConcurrentBag<LoadedCall> calls = [];
        Task load = Task.WhenAll(users.Select(user => EvaluateAsync(user.Record, started, calls)));
        Task<Row[]> health = WatchAsync(realm, load);
        await load;
        TimeSpan took = Stopwatch.GetElapsedTime(started);
        TpmExchange[] commands = [.. tpm.Exchanges];

        LoadedCall[] served = [.. calls.Where(call => call.Failure is null)];
        LoadedCall[] refused = [.. calls.Where(call => call.Failure is not null)];
        if (served.Length == 0 || refused.Length == 0)
        {
            throw new InvalidOperationException($"the node must serve some calls and refuse others, but served {served.Length}");
        }

        long charged = (await Task.WhenAll(users.Select(user => user.Record.StatusAsync()))).Sum(status => status.AttemptsUsed);
        int otherRefusals = refused.Count(call => WireRefusal.Of(call.Failure!).Reason != "OVERLOADED");
        return
        [
            .. await health,
            TimeNotForUsers(commands, served.Length, took),
            Count("other refusals", "refusals that are not OVERLOADED", otherRefusals, $"{refused.Length} refusals"),
            Count(
                "wrong charges",
                "difference of used attempts and answers",
                Math.Abs(charged - served.Length),
                $"{charged} used attempts"
            ),
            Waits("a served call", served),
            Waits("a refused call", refused),
        ];
    }

    /// <summary>Makes one attempt after another, and confirms none. So the record's counter keeps every charge.</summary>
    private static async Task EvaluateAsync(SoloRecord record, long started, ConcurrentBag<LoadedCall> calls)
    {
        while (Stopwatch.GetElapsedTime(started) < Duration)
        {
            SoloRecord.Attempt attempt = record.NewAttempt();
            long sent = Stopwatch.GetTimestamp();
            try
            {
                await record.EvaluateAsync(attempt);
                calls.Add(new LoadedCall(Stopwatch.GetElapsedTime(sent), null));
            }
            catch (RpcException refusal)
            {
                calls.Add(new LoadedCall(Stopwatch.GetElapsedTime(sent), refusal));
                await Task.Delay(Pause, TimeProvider.System);
            }
        }
    }

    /// <summary>Asks the node whether it is ready, and looks for its HSM process, until the load ends.</summary>
    private static async Task<Row[]> WatchAsync(Realm realm, Task load)
    {
        NodeProcess node = realm.Nodes[0];
        using var handler = new SocketsHttpHandler { SslOptions = RawCaller.Trust(realm.CaFile) };
        using var http = new HttpClient(handler);
        HashSet<int> processes = [];
        List<bool> wasReady = [];
        while (!load.IsCompleted)
        {
            using HttpResponseMessage answer = await http.GetAsync(new Uri($"{node.Address}/readyz"));
            wasReady.Add(answer.IsSuccessStatusCode);
            processes.UnionWith(HsmHostProcess.ChildrenOf(node.Process.Id));
            await Task.Delay(Pause, TimeProvider.System);
        }

        return
        [
            Count("not ready", "answers of /readyz that say no", wasReady.Count(isReady => !isReady), $"{wasReady.Count} answers"),
            Count("replaced HSM processes", "further children of the node", processes.Count - 1, note: null),
        ];
    }

    /// <summary>Only the commands of an Evaluate that got its answer count for users. An idle TPM counts against them.</summary>
    private static Statement TimeNotForUsers(TpmExchange[] commands, int answers, TimeSpan took)
    {
        int signatures = commands.Count(command => command.Code == TpmExchange.Sign);
        int otherEvaluations = commands.Count(command => command.Code == TpmExchange.EcdhZGen) - answers;
        var row = new Statement("slow tpm: time not for users", "%", "all but 200 ms for each command of an answered Evaluate", AtMost: 20)
        {
            Note =
                $"{commands.Length} commands in {Row.Number(took.TotalSeconds)} s: "
                + $"{answers} answers, {signatures} signatures, {otherEvaluations} other evaluations",
        };
        row.Add(100 * (1 - (answers * CommandsPerEvaluate * CommandDelay / took)));
        return row;
    }

    private static Statement Count(string name, string what, long count, string? note)
    {
        var row = new Statement($"slow tpm: {name}", "times", what, AtMost: 0) { Note = note };
        row.Add(count);
        return row;
    }

    private static Statement Waits(string name, LoadedCall[] calls)
    {
        var row = new Statement($"slow tpm: {name}", "ms", "until the caller has the answer");
        Array.ForEach(calls, call => row.Add(call.Took.TotalMilliseconds));
        return row;
    }
}
