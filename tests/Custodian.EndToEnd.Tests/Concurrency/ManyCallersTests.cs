using System.Collections.Concurrent;
using Custodian.Protocol.Wire;
using Xunit.Abstractions;

namespace Custodian.EndToEnd.Tests.Concurrency;

/// <summary>
/// Sixty-four callers use one record. Each sends its own attempt until it is answered or finally refused, while the node is killed several
/// times. Without a Confirm, exactly max_attempts of them may get an evaluation.
/// </summary>
public sealed class ManyCallersTests(ITestOutputHelper output)
{
    private const int Callers = 64;
    private const int Max = 20;
    private const int Kills = 2;
    private const int MostRuns = 20;

    [Fact]
    public async Task Evaluate_SixtyFourCallersAndAKilledNode_GivesExactlyMaxAttemptsEvaluations()
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        using RawCaller first = Caller(realm, node);
        using SoloRecord record = await SoloRecord.EnrolAsync(first, realm.SetId, node.NodeId, realm.Issuer.Name, "many", maxAttempts: Max);
        int resent = 0;

        // A kill may come after all calls were answered. So the loop goes on until a kill interrupted some calls.
        for (int run = 0; run < Effort.Times(1, 10) || (resent == 0 && run < MostRuns); run++)
        {
            resent += await RunAsync(realm, node, record);
        }

        Assert.True(resent > 0, "no kill ever found a call under way");
    }

    /// <summary>
    /// Runs the callers without a Confirm. Then confirms, so that the next run can begin. Returns how many calls were sent again.
    /// </summary>
    private async Task<int> RunAsync(Realm realm, NodeProcess node, SoloRecord record)
    {
        using var crowd = new Crowd(record, () => Caller(realm, node));
        Task callers = crowd.RunAsync();
        for (int kill = 1; kill <= Kills; kill++)
        {
            await crowd.AnsweredAsync(Math.Min(Max, crowd.Answered.Count + 1));
            await node.KillAsync();
            await node.StartAsync();
            crowd.NodeIsBack();
        }

        await callers;
        output.WriteLine($"{crowd.Answered.Count} of {Callers} were answered, {crowd.Resent} calls that a kill had ended were sent again");
        Assert.Equal(Max, crowd.Answered.Count);
        Assert.Equal(Callers - Max, crowd.Refused);

        await node.KillAsync();
        await node.StartAsync();
        using RawCaller caller = Caller(realm, node);
        SoloRecord after = record.Through(caller);
        Assert.Equal((uint)Max, (await after.StatusAsync()).AttemptsUsed);
        Assert.Equal("ATTEMPTS_EXHAUSTED", (await WireRefusal.OfAsync(after.EvaluateAsync(after.NewAttempt()))).Reason);
        List<(SoloRecord.Attempt Attempt, ulong Sequence)> charged = [];
        foreach ((SoloRecord.Attempt attempt, ByteString evaluated) in crowd.Answered)
        {
            EvaluateResponse again = await after.EvaluateAsync(attempt);
            Assert.Equal(evaluated, again.Evaluated);
            charged.Add((attempt, again.Sequence));
        }

        (SoloRecord.Attempt last, ulong sequence) = charged.MaxBy(each => each.Sequence);
        Assert.Equal((uint)Max, (await after.ConfirmAsync(last, sequence)).AttemptsRemaining);
        return crowd.Resent;
    }

    private static RawCaller Caller(Realm realm, NodeProcess node) =>
        new(node.Address, realm.CaFile, () => realm.Issuer.TokenFor(node.NodeId, "many"));

    /// <summary>The callers, and the outcomes of their attempts.</summary>
    private sealed class Crowd(SoloRecord record, Func<RawCaller> newCaller) : IDisposable
    {
        private readonly ConcurrentBag<RawCaller> _former = [];
        private readonly ConcurrentDictionary<int, TaskCompletionSource> _milestones = [];
        private TaskCompletionSource _back = NewSignal();
        private RawCaller _caller = newCaller();
        private int _resent;
        private int _refused;

        internal ConcurrentDictionary<SoloRecord.Attempt, ByteString> Answered { get; } = [];

        internal int Resent => _resent;

        internal int Refused => _refused;

        internal Task RunAsync() => Task.WhenAll(Enumerable.Range(0, Callers).Select(_ => Task.Run(CallAsync)));

        /// <summary>Completes when this many callers were answered.</summary>
        internal Task AnsweredAsync(int count)
        {
            Task reached = _milestones.GetOrAdd(count, _ => NewSignal()).Task;
            Announce();
            return reached;
        }

        /// <summary>Wakes the callers that have found the node gone.</summary>
        internal void NodeIsBack()
        {
            _former.Add(Interlocked.Exchange(ref _caller, newCaller()));
            Interlocked.Exchange(ref _back, NewSignal()).SetResult();
        }

        public void Dispose()
        {
            _caller.Dispose();
            foreach (RawCaller caller in _former)
            {
                caller.Dispose();
            }
        }

        private async Task CallAsync()
        {
            SoloRecord.Attempt attempt = record.NewAttempt();
            while (true)
            {
                Task back = Volatile.Read(ref _back).Task;
                StatusCode outcome = await TryAsync(record.Through(Volatile.Read(ref _caller)), attempt);
                if (outcome is StatusCode.OK or StatusCode.FailedPrecondition)
                {
                    return;
                }

                if (outcome == StatusCode.Unavailable)
                {
                    // If a connection breaks late, the node may already be back, and no further signal comes. So the wait is limited.
                    await Task.WhenAny(back, Task.Delay(TimeSpan.FromSeconds(2), TimeProvider.System));
                    Interlocked.Increment(ref _resent);
                }
            }
        }

        private async Task<StatusCode> TryAsync(SoloRecord through, SoloRecord.Attempt attempt)
        {
            try
            {
                Answered[attempt] = (await through.EvaluateAsync(attempt)).Evaluated;
                Announce();
                return StatusCode.OK;
            }
            catch (RpcException refused) when (refused.StatusCode == StatusCode.FailedPrecondition)
            {
                Assert.Equal("ATTEMPTS_EXHAUSTED", WireRefusal.Of(refused).Reason);
                Interlocked.Increment(ref _refused);
                return refused.StatusCode;
            }
            catch (RpcException busy) when (busy.StatusCode is StatusCode.ResourceExhausted)
            {
                await Task.Delay(WireRefusal.Of(busy).RetryAfter ?? TimeSpan.Zero, TimeProvider.System);
                return busy.StatusCode;
            }
            catch (RpcException)
            {
                return StatusCode.Unavailable;
            }
        }

        private void Announce()
        {
            foreach ((int at, TaskCompletionSource milestone) in _milestones)
            {
                if (at <= Answered.Count)
                {
                    milestone.TrySetResult();
                }
            }
        }

        private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
