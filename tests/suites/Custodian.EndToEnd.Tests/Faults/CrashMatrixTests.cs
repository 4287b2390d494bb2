using System.Collections.Concurrent;
using System.Text.Json;

namespace Custodian.EndToEnd.Tests.Faults;

/// <summary>
/// Kills the client or a node before and after every call to every node, in every operation. A run without a crash first lists the calls.
/// After the crash, half of the cases run the same command again at once, on the state that the crash left. The other half first try to
/// recover. If <c>custody</c> was killed, <c>custody</c> runs again. The most similar existing system lost the key when a secret change was
/// interrupted; see <see cref="ChangeSecret_InterruptedAtEveryPoint_TheOldOrTheNewSecretRecovers"/>.
/// </summary>
[Collection(ThreeNodesThatCrash.Collection)]
[Trait("Stage", "endtoend-crashes")]
public sealed class CrashMatrixTests(ThreeNodesThatCrash three, ITestOutputHelper output)
{
    private CrashBench Bench => three.Bench;

    [FakeClockFact]
    public Task Enrol_ClientKilledAtEveryPoint_RecoversOrIsReplacedByTheNext() => KillClientAsync(Bench, CrashOperation.Enrol);

    [FakeClockFact]
    public Task ChangeSecret_InterruptedAtEveryPoint_TheOldOrTheNewSecretRecovers() => KillClientAsync(Bench, CrashOperation.ChangeSecret);

    [FakeClockFact]
    public Task Recover_ClientKilledAtEveryPoint_RecoversAgainAndAllAttemptsComeBack() => KillClientAsync(Bench, CrashOperation.Recover);

    [FakeClockFact]
    public async Task Delete_ClientKilledAtEveryPoint_IsFinishedByTheNext()
    {
        await KillClientAsync(Bench, CrashOperation.DeleteBySecret);
        await KillClientAsync(Bench, CrashOperation.DeleteByOwnerKey);
    }

    [FakeClockFact]
    public async Task AnyOperation_NodeKilledAtEveryPoint_LosesNothingThatWasPromised()
    {
        var failures = new ConcurrentQueue<string>();
        foreach (CrashOperation operation in SomeOf(Enum.GetValues<CrashOperation>()))
        {
            // These cases run one at a time, because the others would miss the killed node.
            foreach ((int index, CrashPoint point) in Sample($"node/{operation}", await PointsAsync(Bench, operation), 1).Index())
            {
                bool isRunAgain = IsRunAgain(index + (int)operation);
                await TryAsync($"{operation}, node killed {point}", failures, () => KillNodeAsync(operation, point, isRunAgain));
            }
        }

        Assert.True(failures.IsEmpty, string.Join('\n', failures));
    }

    [FakeClockFact]
    public async Task AnyCommand_KilledBySigkillAtAPoint_LosesNothingThatWasPromised()
    {
        var failures = new ConcurrentQueue<string>();
        foreach (CrashOperation operation in SomeOf(Enum.GetValues<CrashOperation>().Where(o => o != CrashOperation.DeleteByOwnerKey)))
        {
            foreach (CrashPoint point in Sample($"custody/{operation}", await PointsAsync(Bench, operation), 1))
            {
                await TryAsync($"custody {operation}, killed {point}", failures, () => KillCommandAsync(operation, point));
            }
        }

        Assert.True(failures.IsEmpty, string.Join('\n', failures));
    }

    [FakeClockFact]
    public async Task AnyOperation_OfFiveNodesClientKilledAtEveryPoint_LosesNothingThatWasPromised()
    {
        await using CrashBench five = await CrashBench.StartAsync(5, 3);
        foreach (CrashOperation operation in Enum.GetValues<CrashOperation>())
        {
            await KillClientAsync(five, operation);
        }
    }

    /// <summary>All crash points of an operation, listed by a run without a crash.</summary>
    private static async Task<IReadOnlyList<CrashPoint>> PointsAsync(CrashBench bench, CrashOperation operation)
    {
        using var recorded = await CrashCase.BeginAsync(bench, operation);
        await recorded.PrepareAsync();
        recorded.Script.Arm(null, () => Task.CompletedTask, isClient: true);
        Assert.True(await recorded.RunAsync(), $"{operation} fails without a crash: {recorded.Failure}");
        IReadOnlyList<CrashPoint> points =
        [
            .. from step in recorded.Script.Steps.Order(Comparer<CrashStep>.Create(Compare))
            from isAfter in new[] { false, true }
            select new CrashPoint(step, isAfter),
        ];
        await recorded.VerifyAsync(reported: true, recorded.RunAgainAsync);
        return points;
    }

    private static int Compare(CrashStep one, CrashStep other) =>
        (one.Method, one.Number, one.Node).CompareTo((other.Method, other.Number, other.Node));

    /// <summary>A random sample of the points; in the long run, those whose turn it is.</summary>
    private static IEnumerable<CrashPoint> Sample(string purpose, IReadOnlyList<CrashPoint> points, int part) =>
        Effort.IsLong ? Shuffled(purpose, Effort.Turn(points)) : Shuffled(purpose, points).Take(part);

    /// <summary>Every other case runs the same command again first, before any recovery.</summary>
    private static bool IsRunAgain(int index) => index % 2 == 0;

    /// <summary>
    /// Only the change of the secret, because each killed process must be started again. It makes the calls of a recovery and of an
    /// enrolment. In the long run, all operations.
    /// </summary>
    private static IEnumerable<CrashOperation> SomeOf(IEnumerable<CrashOperation> operations) =>
        operations.Where(operation => Effort.IsLong || operation == CrashOperation.ChangeSecret);

    private static IEnumerable<T> Shuffled<T>(string purpose, IEnumerable<T> all)
    {
        var draws = new Draws($"crash/{purpose}");
        return all.Select(one => (One: one, Rank: draws.Next(int.MaxValue))).OrderBy(r => r.Rank).Select(r => r.One);
    }

    private static async Task TryAsync(string name, ConcurrentQueue<string> failures, Func<Task> run)
    {
        try
        {
            await run();
        }
        catch (Exception failure)
        {
            failures.Enqueue($"{name} (seed {Effort.Seed}): {failure}");
        }
    }

    private async Task KillClientAsync(CrashBench bench, CrashOperation operation)
    {
        IReadOnlyList<CrashPoint> points = await PointsAsync(bench, operation);
        CrashPoint[] sample = [.. Sample($"client/{operation}", points, 3)];
        var failures = new ConcurrentQueue<string>();
        await Parallel.ForEachAsync(
            sample.Index(),
            new ParallelOptions { MaxDegreeOfParallelism = CrashBench.ConcurrencyLimit },
            async (at, _) =>
                await TryAsync($"{operation}, client killed {at.Item}", failures, () =>
                    KillClientAsync(bench, operation, at.Item, IsRunAgain(at.Index))
                )
        );
        output.WriteLine($"{operation}: {sample.Length} of {points.Count} points");
        Assert.True(failures.IsEmpty, string.Join('\n', failures));
    }

    private static async Task KillClientAsync(CrashBench bench, CrashOperation operation, CrashPoint point, bool isRunAgain)
    {
        using var person = await CrashCase.BeginAsync(bench, operation);
        await person.PrepareAsync();
        person.Script.Arm(point, () => Task.CompletedTask, isClient: true);
        await person.RunAsync();
        Assert.True(person.Script.HasCrashed, $"the point was not reached: {person.Failure}");

        // A dead client cannot report success.
        await person.VerifyAsync(reported: false, isRunAgain ? person.RunAgainAsync : null);
    }

    private async Task KillNodeAsync(CrashOperation operation, CrashPoint point, bool isRunAgain)
    {
        using var person = await CrashCase.BeginAsync(Bench, operation);
        await person.PrepareAsync();
        NodeProcess node = Bench.Realm.Nodes[point.Step.Node];
        person.Script.Arm(point, node.KillAsync, isClient: false);
        bool reported;
        try
        {
            reported = await person.RunAsync();
            Assert.True(person.Script.HasCrashed, $"the point was not reached: {person.Failure}");
        }
        finally
        {
            await node.KillAsync();
            await node.StartAsync();
        }

        await person.VerifyAsync(reported, isRunAgain ? person.RunAgainAsync : null);
    }

    private async Task KillCommandAsync(CrashOperation operation, CrashPoint point)
    {
        using var person = await CrashCase.BeginAsync(Bench, operation);
        await person.PrepareAsync();
        (string input, string[] command) = person.Command(person.WriteKey());
        var started = new TaskCompletionSource<ChildProcess>();
        person.Script.Arm(point, async () => await (await started.Task).KillAsync(), isClient: true);
        IReadOnlyDictionary<string, string> tokens = Bench.Realm.TokensFor(person.Subject);
        Dictionary<string, string> environment = new() { ["TOKENS"] = JsonSerializer.Serialize(tokens) };
        await using ChildProcess custody = Bench.Realm.StartCustody(input, environment, [.. command, "--tokens-env", "TOKENS"]);
        started.SetResult(custody);
        ProcessOutcome outcome = await custody.WaitAsync();
        Assert.True(person.Script.HasCrashed, $"the point was not reached\n{outcome.All}");
        person.Script.ShutOut(tokens.Values);
        await person.VerifyAsync(reported: false, () => person.RunAgainAsync(input, command));
    }
}
