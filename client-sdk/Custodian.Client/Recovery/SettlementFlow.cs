using System.Collections.Concurrent;
using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Transport;
using Custodian.Protocol.Wire;
using WireState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Client.Recovery;

/// <summary>
/// Follows a recovery (protocol.md section 14). Sends Confirm to every node that charged an attempt, also to faulty and late ones. This
/// also puts a PENDING record into effect. Then sends Retire for the records that it replaced. The caller cannot cancel it, because
/// attempts that are not given back stay used up; the timeouts of the calls end it. Owns the attempt.
/// </summary>
internal sealed class SettlementFlow
{
    private readonly Operation _operation;
    private readonly RecoveryAttempt _attempt;
    private readonly Dictionary<NodeId, int> _foreign;
    private readonly ConcurrentDictionary<NodeId, WireState> _confirmed = [];
    private readonly ConcurrentBag<(NodeId Node, RecordId Record)> _retired = [];
    private AccountView _view;
    private ImmutableArray<Header> _spared = [];
    private StageProgress? _progress;

    private SettlementFlow(Operation operation, AccountView view, RecoveryAttempt attempt, IReadOnlyDictionary<NodeId, int> foreign) =>
        (_operation, _view, _attempt, _foreign) = (operation, view, attempt, new(foreign));

    private Header Header => _attempt.Header;

    private CancellationToken Closing => _operation.Core.Closing;

    /// <summary>Settles an attempt that opened its record, and disposes the attempt in the end. Never throws.</summary>
    /// <param name="operation">The calls, for one user.</param>
    /// <param name="query">The nodes' accounts. Slow nodes may still answer.</param>
    /// <param name="attempt">The attempt.</param>
    /// <param name="foreign">Attempts that others made, as far as is known.</param>
    /// <param name="findSpared">Finds the records that are not retired.</param>
    /// <param name="isAwaited">
    /// Whether the caller's call waits for it. Then it can report its steps, and waits for slow nodes to show their records, so that older
    /// ones are retired there, too.
    /// </param>
    internal static Task<SettlementReport> RunAsync(
        Operation operation,
        AccountQuery query,
        RecoveryAttempt attempt,
        IReadOnlyDictionary<NodeId, int> foreign,
        Func<AccountView, ImmutableArray<Header>> findSpared,
        bool isAwaited
    )
    {
        SettlementFlow settlement = new(operation, query.View(), attempt, foreign);
        settlement._progress = isAwaited
            ? new StageProgress(operation.Progress, CustodyStage.Confirming, attempt.Header.Participants.Length)
            : null;
        return settlement.RunAsync(async () =>
        {
            await settlement.ConfirmAllAsync(settlement.ConfirmAsync).ConfigureAwait(false);
            if (isAwaited)
            {
                // Ends soon if the session is disposed.
                await query.CompleteAsync(CancellationToken.None).ConfigureAwait(false);
            }

            settlement._view = query.View();
            settlement._spared = findSpared(settlement._view);
            await settlement.RetireAsync().ConfigureAwait(false);
        });
    }

    /// <summary>
    /// Gives the attempts back at a record that is not the one to use. It is not put into effect where it is PENDING, and retires nothing.
    /// </summary>
    internal static Task<SettlementReport> GiveBackAsync(
        Operation operation,
        AccountQuery query,
        RecoveryAttempt attempt,
        IReadOnlyDictionary<NodeId, int> foreign
    )
    {
        SettlementFlow settlement = new(operation, query.View(), attempt, foreign);
        return settlement.RunAsync(() => settlement.ConfirmAllAsync(answer => settlement.ConfirmIfSettledAsync(query, answer)));
    }

    private async Task<SettlementReport> RunAsync(Func<Task> steps)
    {
        // The caller has the key by now and goes on while this runs.
        await Task.Yield();
        using (_attempt)
        {
            await steps().ConfigureAwait(false);
            return Report();
        }
    }

    /// <summary>
    /// Confirms if the node shows the record in effect, or replaced. Then a Confirm leaves its state as it is. A node that is slow to show
    /// its records delays only its own Confirm.
    /// </summary>
    private async Task ConfirmIfSettledAsync(AccountQuery query, NodeAnswer answer)
    {
        await query.CompleteAtAsync(answer.Node).ConfigureAwait(false);
        if (query.View().At(answer.Node)?.Live.Any(s => s.State != WireState.Pending && s.Header.IsSameAs(Header)) == true)
        {
            await ConfirmAsync(answer).ConfigureAwait(false);
        }
    }

    private async Task ConfirmAllAsync(Func<NodeAnswer, Task> confirm)
    {
        List<Task> confirms = [.. _attempt.Answers.Select(confirm)];
        await foreach (NodeAnswer answer in _attempt.LateAsync().ConfigureAwait(false))
        {
            ForeignCount.Update(_foreign, _operation.Core, _attempt, answer.Node);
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
    private Task RetireAsync()
    {
        ImmutableArray<NodeId> active = [.. _confirmed.Where(c => c.Value == WireState.Active).Select(c => c.Key)];
        bool isEarly =
            active.Length < Majority.ToRetire(Header.Participants.Length, Header.Threshold)
            || Header.Participants.Any(p => MayHoldTheOldAlone(p.Node));
        return isEarly
            ? Task.CompletedTask
            : Task.WhenAll(from node in active from older in Replaced(node) select RetireAsync(node, older));
    }

    /// <summary>
    /// Whether a node may have only an older record. A change that dies among its Deposits leaves such nodes. The older record then
    /// recovers with any t nodes, and this one with fewer sets of nodes, so the older one must stay.
    /// </summary>
    private bool MayHoldTheOldAlone(NodeId node) =>
        !_confirmed.ContainsKey(node)
        && (
            _view.At(node) is not { } shown
            || (shown.Live.Any(s => s.State != WireState.Pending) && !shown.Live.Any(s => s.Header.IsSameAs(Header)))
        );

    /// <summary>
    /// The records that were ACTIVE or SUPERSEDED beside this record, without the spared ones. They are SUPERSEDED now that this record is
    /// in effect.
    /// </summary>
    private IEnumerable<Header> Replaced(NodeId node) =>
        (_view.At(node)?.Live ?? [])
            .Where(s => s.State != WireState.Pending && s.Record != Header.RecordId && !_spared.Any(s.Header.IsSameAs))
            .Select(s => s.Header);

    private bool StillHoldsOld(NodeId node) =>
        Replaced(node).Any(h => h.Generation < Header.Generation && !_retired.Contains((node, h.RecordId)));

    private async Task RetireAsync(NodeId node, Header older)
    {
        Reply<RetireResponse> reply = await _operation.RetireAsync(node, older, _attempt.Keys!.Owner, Closing).ConfigureAwait(false);
        if (reply.IsAnswer)
        {
            _retired.Add((node, older.RecordId));
        }
        else
        {
            _attempt.Outcomes.Set(node, reply.Outcome);
        }
    }

    private static bool IsGone(NodeOutcome outcome) =>
        outcome.Refusal?.Reason is RefusalReason.RecordDestroyed or RefusalReason.RecordNotFound;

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
            Retired = [.. _retired.Select(r => r.Node).Distinct().Order()],
            StillHoldingOld = [.. _view.Nodes.Select(v => v.Node).Where(StillHoldsOld).Order()],
            IsHeld = outcomes.Values.Count(o => !IsGone(o)) >= Header.Threshold,
            ForeignAttempts = _foreign,
            Nodes = outcomes,
        };
    }
}
