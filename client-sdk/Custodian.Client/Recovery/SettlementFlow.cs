using System.Collections.Concurrent;
using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Retirement;
using Custodian.Client.Transport;
using Custodian.Protocol.Wire;
using WireState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Client.Recovery;

/// <summary>
/// Follows a recovery (protocol.md section 14). Sends Confirm to every node that charged an attempt, also to faulty and late ones. This
/// also puts a PENDING record into effect. Then retires what <see cref="RetirementRule"/> allows. The caller cannot cancel it, because
/// attempts that are not given back stay used up; the timeouts of the calls end it. Owns the attempt.
/// </summary>
internal sealed class SettlementFlow
{
    private readonly Operation _operation;
    private readonly RecoveryAttempt _attempt;
    private readonly Dictionary<NodeId, int> _foreign;
    private readonly ConcurrentDictionary<NodeId, WireState> _confirmed = [];
    private StageProgress? _progress;

    private SettlementFlow(Operation operation, RecoveryAttempt attempt, IReadOnlyDictionary<NodeId, int> foreign) =>
        (_operation, _attempt, _foreign) = (operation, attempt, new(foreign));

    private Header Header => _attempt.Header;

    private CancellationToken Closing => _operation.Core.Closing;

    /// <summary>Settles an attempt that opened its record, and disposes the attempt in the end. Never throws.</summary>
    /// <param name="operation">The calls, for one user.</param>
    /// <param name="query">The nodes' accounts. Slow nodes may still answer.</param>
    /// <param name="attempt">The attempt.</param>
    /// <param name="foreign">Attempts that others made, as far as is known.</param>
    /// <param name="tries">The tries of the recovery, at all records.</param>
    /// <param name="isAwaited">
    /// Whether the caller's call waits for it. Then it can report its steps, and waits for slow nodes to show their records, so that older
    /// ones are retired there, too.
    /// </param>
    internal static Task<SettlementReport> RunAsync(
        Operation operation,
        AccountQuery query,
        RecoveryAttempt attempt,
        IReadOnlyDictionary<NodeId, int> foreign,
        ImmutableArray<RecordTry> tries,
        bool isAwaited
    )
    {
        SettlementFlow settlement = new(operation, attempt, foreign);
        settlement._progress = isAwaited
            ? new StageProgress(
                operation.Progress,
                CustodyStage.Confirming,
                attempt.Header.Participants.Count(p => operation.Set.TryGetNode(p.Node, out _))
            )
            : null;
        return settlement.RunAsync(async () =>
        {
            await settlement.ConfirmAllAsync(settlement.ConfirmAsync).ConfigureAwait(false);
            if (isAwaited)
            {
                // Ends soon if the session is disposed.
                await query.CompleteAsync(CancellationToken.None).ConfigureAwait(false);
            }

            return await settlement.RetireAsync(query.View(), tries).ConfigureAwait(false);
        });
    }

    /// <summary>
    /// Gives the attempts back at a record that is not the one to use, and retires nothing. Where the record is PENDING, it gets a Confirm
    /// only if <paramref name="activates"/> is set, since that puts it into effect.
    /// </summary>
    internal static Task<SettlementReport> GiveBackAsync(
        Operation operation,
        AccountQuery query,
        RecoveryAttempt attempt,
        IReadOnlyDictionary<NodeId, int> foreign,
        bool activates = false
    )
    {
        SettlementFlow settlement = new(operation, attempt, foreign);
        return settlement.RunAsync(async () =>
        {
            await settlement
                .ConfirmAllAsync(activates ? settlement.ConfirmAsync : answer => settlement.ConfirmIfSettledAsync(query, answer))
                .ConfigureAwait(false);
            return settlement.Report();
        });
    }

    private async Task<SettlementReport> RunAsync(Func<Task<SettlementReport>> steps)
    {
        // The caller has the key by now and goes on while this runs.
        await Task.Yield();
        using (_attempt)
        {
            return await steps().ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Confirms if the node shows the record in effect, or replaced. Then a Confirm leaves its state as it is. A node that is slow to show
    /// its records delays only its own Confirm.
    /// </summary>
    private async Task ConfirmIfSettledAsync(AccountQuery query, NodeAnswer answer)
    {
        await query.CompleteAtAsync(answer.Node).ConfigureAwait(false);
        NodeView? shown = query.View().At(answer.Node);
        bool isSettled = shown is not null && shown.Live.Any(s => s.State != WireState.Pending && s.Header.IsSameAs(Header));
        if (isSettled)
        {
            await ConfirmAsync(answer).ConfigureAwait(false);
        }
    }

    private async Task ConfirmAllAsync(Func<NodeAnswer, Task> confirm)
    {
        List<Task> confirms = [.. _attempt.Answers.Select(confirm)];
        await foreach (NodeAnswer answer in _attempt.LateAsync().ConfigureAwait(false))
        {
            ForeignAttemptCount.Update(_foreign, _operation.Core, _attempt, answer.Node);
            confirms.Add(confirm(answer));
        }

        await Task.WhenAll(confirms).ConfigureAwait(false);
    }

    private async Task ConfirmAsync(NodeAnswer answer)
    {
        if (answer.Sequence is { } sequence)
        {
            int ended = _operation.Core.Ledger.Ended(Header.RecordId, answer.Node);
            Reply<ConfirmResponse> reply = await _operation
                .ConfirmAsync(answer.Node, Header, _attempt.Keys!.Confirm, answer.Attempt, sequence, Closing)
                .ConfigureAwait(false);
            _attempt.Outcomes.Set(answer.Node, reply.IsAnswer ? Check(answer.Node, reply.Value, ended) : reply.Outcome);
        }

        _progress?.Done(answer.Node, _attempt.Outcomes[answer.Node]);
    }

    private NodeOutcome Check(NodeId node, ConfirmResponse response, int ended)
    {
        if (response.State is not (WireState.Active or WireState.Superseded))
        {
            return Faulty(node, "it confirmed a record and does not have it in effect");
        }

        if (response.AttemptsRemaining > Header.MaxAttempts)
        {
            return Faulty(node, "it shows more attempts left than the record allows");
        }

        _confirmed[node] = response.State;
        _operation.Core.Ledger.Clear(Header.RecordId, node, ended);
        return NodeOutcome.Answered;
    }

    private NodeOutcome Faulty(NodeId node, string why)
    {
        ClientLog.NodeFaulty(_operation.Core.Log, node.Value, why);
        return NodeOutcome.Faulty(why);
    }

    /// <summary>A crash before this leaves what was replaced; the next recovery or change removes it.</summary>
    private async Task<SettlementReport> RetireAsync(AccountView view, ImmutableArray<RecordTry> tries)
    {
        RetirementFacts now = new(RetirementGoal.Recovery, view, Header)
        {
            Tries = tries,
            Active = [.. _confirmed.Where(c => c.Value == WireState.Active).Select(c => c.Key)],
        };
        Verdict verdict = RetirementRule.Decide(now);
        var retired = await Task.WhenAll(now.Active.Select(node => RetireAsync(node, verdict))).ConfigureAwait(false);
        ImmutableArray<DestructiveCall> done = [.. retired.SelectMany(calls => calls)];
        IEnumerable<NodeId> holdingOld =
            from record in now.Others
            where record.Header.Generation < Header.Generation && !verdict.Kept.Any(record.IsSameAs)
            from report in record.Reports
            where report.State != WireState.Pending && !done.Any(c => c.Destroys(report))
            select report.Node;
        Renewal renewal = RenewalRule.Decide(_operation.Set, now.After(done), _operation.Core.Options.TimeProvider.GetUtcNow());
        bool lacksSlowNodes = view.Outcomes.ContainsValue(NodeOutcome.Unanswered);
        return Report() with
        {
            IsInEffect = now.IsInEffect,
            IsRenewalDue = renewal.When == RenewalTime.Now,
            MayRenewalBeDue = renewal.When == RenewalTime.Now || (renewal.When == RenewalTime.Later && lacksSlowNodes),
            Retired = [.. done.Select(c => c.Node).Distinct().Order()],
            StillHoldingOld = [.. holdingOld.Distinct().Order()],
            Leftovers = Leftovers.After(now, done),
        };
    }

    private async Task<ImmutableArray<DestructiveCall>> RetireAsync(NodeId node, Verdict verdict)
    {
        Destruction sent = await Destruction
            .RunAsync(_operation, verdict.At(node), _ => _attempt.Keys!.Owner, Closing)
            .ConfigureAwait(false);
        if (sent.Outcome.Condition != NodeCondition.Answered)
        {
            _attempt.Outcomes.Set(node, sent.Outcome);
        }

        return sent.Done;
    }

    private static bool IsGone(NodeOutcome outcome) =>
        outcome == NodeOutcome.Gone || outcome.Refusal?.Reason is RefusalReason.RecordDestroyed or RefusalReason.RecordNotFound;

    private SettlementReport Report()
    {
        ImmutableDictionary<NodeId, NodeOutcome> outcomes = Header.Participants.ToImmutableDictionary(
            p => p.Node,
            p => _attempt.Outcomes[p.Node]
        );
        return new SettlementReport
        {
            Confirmed = [.. _confirmed.Keys.Order()],
            Faulty = [.. outcomes.Where(o => o.Value.Condition == NodeCondition.Faulty).Select(o => o.Key).Order()],
            Retired = [],
            IsHeld = outcomes.Values.Count(o => !IsGone(o)) >= Header.Threshold,
            ForeignAttempts = _foreign,
            Nodes = outcomes,
        };
    }
}
