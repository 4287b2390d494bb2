using System.Collections.Concurrent;
using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Retirement;
using Custodian.Client.Transport;
using Custodian.Protocol.Wire;
using WireState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Client.Recovery;

/// <summary>
/// Finishes a recovery after the key is found (protocol.md section 14). It sends Confirm to every node that counted the attempt, also to
/// faulty and late nodes. Confirm resets the attempt counter, and activates a PENDING record. It then retires the records that
/// <see cref="RetirementRule"/> allows. The caller cannot cancel it, because an unconfirmed attempt stays used up; the calls' timeouts end
/// it. It disposes the attempt.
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

    /// <summary>
    /// After an attempt has opened its record, resets the attempt counters and destroys replaced records. Disposes the attempt in the end.
    /// Never throws.
    /// </summary>
    /// <param name="operation">Sends the calls to the nodes, for one user.</param>
    /// <param name="query">The nodes' answers to Describe. Slow nodes may still add theirs.</param>
    /// <param name="attempt">The attempt.</param>
    /// <param name="foreign">Attempts that others made, as far as is known.</param>
    /// <param name="tries">The tries of the recovery, at all records.</param>
    /// <param name="isAwaited">
    /// Whether the caller waits for this method. It then reports progress, and waits for slow nodes' answers to Describe, so that it
    /// retires older records there too.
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
                // This wait needs no cancellation token, because disposing the recovery session cancels the calls.
                await query.CompleteAsync(CancellationToken.None).ConfigureAwait(false);
            }

            return await settlement.RetireAsync(query.View(), tries).ConfigureAwait(false);
        });
    }

    /// <summary>
    /// Resets the attempt counters of a record that opened but is not the recovery's main record, and retires nothing. A Confirm activates
    /// a PENDING record, so nodes where it is PENDING get a Confirm only if <paramref name="activates"/> is set.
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
        // Yielding lets the caller return the key at once, while the nodes' attempt counters are reset in the background.
        await Task.Yield();
        using (_attempt)
        {
            return await steps().ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Sends Confirm only if the node shows the record as ACTIVE or SUPERSEDED, where a Confirm does not change its state. A node that is
    /// slow to answer Describe delays only its own Confirm.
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

    /// <summary>
    /// Retires the replaced records, and builds the report. A crash before this step leaves those records, and the next recovery or change
    /// removes them.
    /// </summary>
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
