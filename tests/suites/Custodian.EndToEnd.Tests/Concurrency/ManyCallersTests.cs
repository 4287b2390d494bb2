using System.Collections.Concurrent;
using Custodian.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Concurrency;

/// <summary>
/// Sixty-four callers use one record. Each sends its own attempt until it is answered or finally refused, while the node is killed.
/// Without a Confirm, exactly max_attempts of them may get an evaluation.
/// </summary>
[Trait("Stage", "endtoend-attacks")]
public sealed class ManyCallersTests(ITestOutputHelper output)
{
    private const int Callers = 64;
    private const int Max = 20;

    [Fact]
    public async Task Evaluate_SixtyFourCallersAndAKilledNode_GivesExactlyMaxAttemptsEvaluations()
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        using RawCaller first = Caller(realm, node);
        using SoloRecord record = await SoloRecord.EnrolAsync(first, realm.SetId, node.NodeId, realm.Issuer.Name, "many", maxAttempts: Max);
        foreach (int _ in Effort.Rounds(1, 10))
        {
            await RunAsync(realm, node, record);
        }
    }

    /// <summary>Runs the callers without a Confirm. Then confirms, so that the next run can begin.</summary>
    private async Task RunAsync(Realm realm, NodeProcess node, SoloRecord record)
    {
        await using var line = FaultProxy.Start(node);
        using RawCaller direct = Caller(realm, node);
        using RawCaller proxied = new(line.Address, realm.CaFile, () => realm.Issuer.TokenFor(node.NodeId, "many"));
        using var crowd = new Crowd(record, proxied, () => Caller(realm, node));
        await record.Through(proxied).StatusAsync();

        // The line holds all answers back. So the first kill always falls between a charge and its answer.
        Task callers;
        using (line.With(new LineFaults { StallsReplies = true }))
        {
            callers = crowd.RunAsync();
            await Eventually.HoldsAsync(async () => (await record.Through(direct).StatusAsync()).AttemptsUsed > 0);
            await node.KillAsync();
            line.Reset();
        }

        Assert.Empty(crowd.Answered);
        await node.StartAsync();
        crowd.NodeIsBack();
        if (Effort.IsLong)
        {
            // This kill falls wherever the calls happen to be.
            await Eventually.HoldsAsync(() => !crowd.Answered.IsEmpty);
            await node.KillAsync();
            await node.StartAsync();
            crowd.NodeIsBack();
        }

        await callers.WaitAsync(Patience.Limit, TimeProvider.System);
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
    }

    private static RawCaller Caller(Realm realm, NodeProcess node) =>
        new(node.Address, realm.CaFile, () => realm.Issuer.TokenFor(node.NodeId, "many"));

    /// <summary>The callers, and the outcomes of their attempts.</summary>
    private sealed class Crowd(SoloRecord record, RawCaller first, Func<RawCaller> newCaller) : IDisposable
    {
        private readonly List<RawCaller> _made = [];
        private TaskCompletionSource _back = NewSignal();
        private RawCaller _caller = first;
        private int _resent;
        private int _refused;

        internal ConcurrentDictionary<SoloRecord.Attempt, ByteString> Answered { get; } = [];

        internal int Resent => _resent;

        internal int Refused => _refused;

        internal Task RunAsync() => Task.WhenAll(Enumerable.Range(0, Callers).Select(_ => Task.Run(CallAsync)));

        /// <summary>Wakes the callers that have found the node gone.</summary>
        internal void NodeIsBack()
        {
            _made.Add(newCaller());
            Volatile.Write(ref _caller, _made[^1]);
            Interlocked.Exchange(ref _back, NewSignal()).SetResult();
        }

        public void Dispose() => _made.ForEach(caller => caller.Dispose());

        private async Task CallAsync()
        {
            SoloRecord.Attempt attempt = record.NewAttempt();
            while (true)
            {
                // The signal is read before the caller. So if a kill ends this call, the signal follows, or has come already.
                Task back = Volatile.Read(ref _back).Task;
                StatusCode outcome = await TryAsync(record.Through(Volatile.Read(ref _caller)), attempt);
                if (outcome is StatusCode.OK or StatusCode.FailedPrecondition)
                {
                    return;
                }

                if (outcome == StatusCode.Unavailable)
                {
                    await back;
                    Interlocked.Increment(ref _resent);
                }
            }
        }

        private async Task<StatusCode> TryAsync(SoloRecord through, SoloRecord.Attempt attempt)
        {
            try
            {
                Answered[attempt] = (await through.EvaluateAsync(attempt)).Evaluated;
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

        private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
