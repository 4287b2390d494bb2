using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Custodian.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Node;

/// <summary>Everything that a node has answered must be on its disk. One fsync must serve many callers.</summary>
[Trait("Stage", "endtoend-restores")]
public sealed partial class DurabilityTests(DurabilityTests.OpenNode open, ITestOutputHelper output)
    : IClassFixture<DurabilityTests.OpenNode>
{
    private const int Callers = 32;

    [Fact]
    public async Task Stop_UnderManyCallers_AnswersAllThatItCharged()
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        using SoloUser user = await SoloUser.EnrolAsync(realm, node, maxAttempts: 100);
        SoloRecord record = user.Record;
        var answered = new ConcurrentBag<ulong>();
        Task<StatusCode>[] calls = [.. Enumerable.Range(0, Callers).Select(_ => AnsweredAsync(record, answered))];

        await Task.WhenAny(calls);
        Expect.Success(await node.StopAsync());
        StatusCode[] outcomes = await Task.WhenAll(calls);
        await node.StartAsync();

        Assert.All(outcomes, o => Assert.True(o is StatusCode.OK or StatusCode.Unavailable, $"a call ended with {o}"));
        Assert.Equal((uint)answered.Count, (await record.StatusAsync()).AttemptsUsed);
    }

    [ProgramFact("strace")]
    public async Task Evaluate_SixtyFourAtOnce_SharesFsyncs()
    {
        const int callers = 64;
        NodeProcess node = open.Realm.Nodes[0];
        string trace = open.Realm.NewFile("strace.log");
        using SoloUser user = await SoloUser.EnrolAsync(open.Realm, node, maxAttempts: 100);
        SoloRecord record = user.Record;

        // The first round compiles the code, so that this does not delay the second round.
        await EvaluateAllAsync(record, callers);
        SoloRecord.Attempt confirmed = record.NewAttempt();
        await record.ConfirmAsync(confirmed, (await record.EvaluateAsync(confirmed)).Sequence);

        // Makes the disk very slow. On a busy machine, the 64 calls do not arrive together. All calls that arrive during one sync must
        // share the next one.
        await using ChildProcess strace = ChildProcess.Start(
            "strace",
            [
                "-f",
                "-e",
                "trace=fsync,fdatasync",
                "-e",
                "inject=fsync,fdatasync:delay_enter=100000",
                "-o",
                trace,
                "-p",
                $"{node.Process.Id}",
            ]
        );
        await Tracing.AttachedAsync(node.Process.Id);
        await EvaluateAllAsync(record, callers);
        strace.Terminate();
        await strace.WaitAsync();

        int synced = Fsync().Count(await File.ReadAllTextAsync(trace));
        output.WriteLine($"{callers} Evaluates at once cost {synced} fsyncs");
        Assert.InRange(synced, 1, 15);
        Assert.Equal((uint)callers, (await record.StatusAsync()).AttemptsUsed);
    }

    /// <summary>A charge must be on the disk before anybody gets the result that it paid for.</summary>
    [ProgramFact("strace")]
    public async Task Evaluate_DiskTakesASecondToSync_AnswersAfterIt()
    {
        const int microseconds = 1_000_000;
        NodeProcess node = open.Realm.Nodes[0];
        using SoloUser user = await SoloUser.EnrolAsync(open.Realm, node);
        SoloRecord record = user.Record;
        await using ChildProcess strace = ChildProcess.Start(
            "strace",
            ["-f", "-e", "trace=fsync,fdatasync", "-e", $"inject=fsync,fdatasync:delay_exit={microseconds}", "-p", $"{node.Process.Id}"]
        );
        await Tracing.AttachedAsync(node.Process.Id);

        long began = TimeProvider.System.GetTimestamp();
        await record.EvaluateAsync(record.NewAttempt());

        Assert.InRange(TimeProvider.System.GetElapsedTime(began).TotalMicroseconds, microseconds, double.MaxValue);
        strace.Terminate();
        await strace.WaitAsync();
    }

    private static Task<EvaluateResponse[]> EvaluateAllAsync(SoloRecord record, int callers)
    {
        SoloRecord.Attempt[] attempts = [.. Enumerable.Range(0, callers).Select(_ => record.NewAttempt())];
        return Task.WhenAll(attempts.Select(a => record.EvaluateAsync(a).ResponseAsync));
    }

    private static async Task<StatusCode> AnsweredAsync(SoloRecord record, ConcurrentBag<ulong> answered)
    {
        try
        {
            EvaluateResponse response = await record.EvaluateAsync(record.NewAttempt());
            answered.Add(response.Sequence);
            return StatusCode.OK;
        }
        catch (RpcException refused)
        {
            return refused.StatusCode;
        }
    }

    /// <summary>
    /// A node without limits for the calls of one account. Otherwise they would reach the store only a few at a time.
    /// </summary>
    public sealed class OpenNode : IAsyncLifetime
    {
        internal Realm Realm { get; private set; } = null!;

        /// <inheritdoc/>
        public async ValueTask InitializeAsync() =>
            Realm = await Realm.StartAsync(
                1,
                settings: ["limits:account_hsm_places=0", "limits:account_hsm_calls=0", "limits:account_calls=0"]
            );

        /// <inheritdoc/>
        public async ValueTask DisposeAsync() => await Realm.DisposeAsync();
    }

    [GeneratedRegex(@"\bf(data)?sync\(")]
    private static partial Regex Fsync();
}
