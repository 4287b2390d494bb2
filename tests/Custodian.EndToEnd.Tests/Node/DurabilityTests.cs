using System.Collections.Concurrent;
using Custodian.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Node;

/// <summary>Everything that a node has answered must be on its disk.</summary>
public sealed class DurabilityTests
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

    /// <summary>A charge must be on the disk before anybody gets the result that it paid for.</summary>
    [ProgramFact("strace")]
    public async Task Evaluate_DiskTakesASecondToSync_AnswersAfterIt()
    {
        const int microseconds = 1_000_000;
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        SoloRecord record = user.Record;
        await using ChildProcess strace = ChildProcess.Start(
            "/usr/bin/strace",
            ["-f", "-e", "trace=fsync,fdatasync", "-e", $"inject=fsync,fdatasync:delay_exit={microseconds}", "-p", $"{node.Process.Id}"]
        );
        await Tracing.AttachedAsync(node.Process.Id);

        long began = TimeProvider.System.GetTimestamp();
        await record.EvaluateAsync(record.NewAttempt());

        Assert.InRange(TimeProvider.System.GetElapsedTime(began).TotalMicroseconds, microseconds, double.MaxValue);
        strace.Terminate();
        await strace.WaitAsync();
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
}
