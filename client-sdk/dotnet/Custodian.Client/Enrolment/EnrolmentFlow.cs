using System.Security.Cryptography;
using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Recovery;
using Custodian.Client.Retirement;
using Custodian.Client.Transport;
using Custodian.Protocol.Wire;
using WireState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Client.Enrolment;

/// <summary>
/// Enrols a key; this is also the second half of a change (protocol.md section 14). At every moment the old or the new secret recovers.
/// Until the first Activate, a failure is undone, and the former record stays. After it, the flow only goes forward, even if the caller
/// cancels. If it crashes, the next recovery finishes the change.
/// </summary>
internal sealed class EnrolmentFlow
{
    private readonly Operation _operation;
    private readonly AccountView _view;
    private readonly KeyMaterial _key;
    private readonly OwnerKeyRing _owners;
    private readonly Header? _opened;
    private readonly RetirementFacts? _change;
    private readonly OutcomeTable _outcomes = new();
    private readonly ImmutableArray<NodeId> _nodes;
    private readonly CustodianClientOptions _options;
    private readonly Deposits _deposits;

    /// <param name="operation">Sends the calls to the nodes, for one user.</param>
    /// <param name="view">The account as the nodes show it.</param>
    /// <param name="key">The key to store, and the options of this call.</param>
    /// <param name="owners">The owner keys that authorise the new record to replace other records.</param>
    /// <param name="opened">
    /// The replaced record, if a secret has opened it. With default options, the new record inherits a lower limit of attempts or a higher
    /// Argon2id cost from it.
    /// </param>
    /// <param name="change">The facts on which <see cref="RetirementRule"/> has allowed the change; null for a first enrolment.</param>
    internal EnrolmentFlow(
        Operation operation,
        AccountView view,
        KeyMaterial key,
        OwnerKeyRing owners,
        Header? opened,
        RetirementFacts? change
    )
    {
        _operation = operation;
        _view = view;
        _key = key;
        _owners = owners;
        _opened = opened;
        _change = change;
        _options = operation.Core.Options;
        _deposits = new Deposits(operation, view, owners, _outcomes);
        _nodes = [.. operation.Set.Participants.Select(n => n.Id)];
        foreach (NodeId node in _nodes)
        {
            // A Deposit destroys the node's PENDING record, which may be in effect at nodes that a false set hides.
            bool keepsPending = view.IsSetUnconfirmed && view.At(node)?.InState(WireState.Pending) is not null;
            _outcomes.Set(
                node,
                HasUnknownOwner(node) ? OtherOwner
                    : keepsPending ? PendingHold.Unconfirmed
                    : view.Outcomes[node]
            );
        }
    }

    /// <summary>The outcome of a node that holds a record under an unknown owner key.</summary>
    internal static NodeOutcome OtherOwner { get; } =
        NodeOutcome.NotAsked("holds an earlier enrolment whose owner key is not known, so it takes no other");

    /// <summary>Whether enough nodes have answered and can store the new record.</summary>
    internal bool HasEnoughNodes => _nodes.Count(IsUsable) >= Needed;

    /// <summary>
    /// Whether so many nodes hold records with unknown owner keys, and so refuse a new record, that the enrolment fails even if every node
    /// answers.
    /// </summary>
    internal bool IsKeptOut => _nodes.Count(node => !HasUnknownOwner(node)) < Needed;

    private int Needed => NodesNeeded(_operation.Core, _key.Options.IsUnasked);

    private AccountLink? Account => _operation.Core.Account;

    /// <summary>How many present nodes must store a new record.</summary>
    internal static int NodesNeeded(ClientCore core, bool isUnasked = false)
    {
        (int present, bool isPartial) = (core.Set.Participants.Length, core.Options.AllowPartialEnrolment);
        return isUnasked ? present
            : core.IsOfAccount && !isPartial ? Majority.ToRetire(present, core.Set.Threshold)
            : Majority.ToActivate(present, core.Set.Threshold, isPartial);
    }

    /// <exception cref="CustodyException"><see cref="HasEnoughNodes"/> is false, or the set file is out of date.</exception>
    internal void ThrowIfTooFewNodes()
    {
        if (
            ChangeRule.Hindrance(_operation.Set, _view, Needed) is { } hindrance
            && (_operation.Core.IsOfAccount || hindrance is OutdatedSetException)
        )
        {
            throw hindrance;
        }

        ThrowIfTooFew(_nodes.Count(IsUsable));
    }

    /// <summary>Makes and stores the record, and puts it into effect.</summary>
    /// <exception cref="CustodyException">The enrolment failed. The former record is still there.</exception>
    /// <exception cref="OperationCanceledException">Cancelled before the first Activate. The former record is still there.</exception>
    internal async Task<EnrollResult> RunAsync(SecretBytes utf8, CancellationToken cancellation)
    {
        HeaderFields plan = Plan();
        ImmutableArray<PreparedNode> prepared = await PrepareAsync(plan, utf8, cancellation).ConfigureAwait(false);
        try
        {
            using NewRecord record = MakeRecord(plan);
            ReportFormerSecret(_owners.Replaced?.Participants.Select(p => p.Node) ?? []);
            if (_change is not null)
            {
                Account?.NoteSuccessor(_change.Present.RecordId, plan.RecordId);
            }

            _key.Options.BeforeDeposit?.Invoke(plan.RecordId);

            // The task is tracked, so that the client's DisposeAsync waits for a change that has begun to store its record.
            EnrollResult result = await _operation.Core.Track(StoreAsync(record, prepared, cancellation)).ConfigureAwait(false);
            ReportFormerSecret(result.StillHoldingOld);
            return result;
        }
        finally
        {
            Dispose(prepared);
        }
    }

    private async Task<EnrollResult> StoreAsync(NewRecord record, ImmutableArray<PreparedNode> prepared, CancellationToken cancellation)
    {
        ImmutableArray<NodeId> took = await DepositAsync(record, prepared, cancellation).ConfigureAwait(false);
        ImmutableArray<NodeId> asked = [.. prepared.Select(p => p.Node).Where(n => took.Contains(n) || _deposits.MayHold(n))];
        ImmutableArray<NodeId> active = await ActivateAsync(record, asked).ConfigureAwait(false);
        ThrowIfDisplaced([.. asked.Where(n => active.Contains(n) || _deposits.MayHold(n))]);
        ImmutableArray<NodeId> stored = [.. asked.Where(n => took.Contains(n) || active.Contains(n))];
        Header header = record.Header;
        Account?.NoteMissedNodes?.Invoke(header.RecordId, _nodes.RemoveRange(stored));
        ClientLog.Enrolled(_operation.Core.Log, header.RecordId.ToString(), header.Generation, stored.Length, active.Length);
        ImmutableArray<NodeId> mayHold = [.. asked.Where(n => stored.Contains(n) || _deposits.MayHold(n))];
        ImmutableArray<NodeId> left = await new ReplacedRecordCleanup(_operation, _view, _owners, _outcomes)
            .RunAsync(record, _change, mayHold, active)
            .ConfigureAwait(false);
        return new EnrollResult(new SecretBytes(record.Keys.OwnerPrivateKey))
        {
            Record = RecordSummary.Of(header),
            Stored = stored,
            Active = active,
            StillHoldingOld = left,
            Nodes = _outcomes.Snapshot(),
        };
    }

    private void ReportFormerSecret(IEnumerable<NodeId> nodes)
    {
        if (_change is { Goal: RetirementGoal.Change })
        {
            Account?.NoteFormerSecret?.Invoke(_change.Present.RecordId, _key.Options.Renewal is null ? nodes : []);
        }
    }

    private HeaderFields Plan() =>
        new()
        {
            SetId = _operation.Set.Id,
            AccountId = _operation.Account,
            RecordId = RecordId.Draw(),
            Generation = _view.Generation.Next,
            Threshold = _operation.Set.Threshold,
            MaxAttempts = _key.Options.MaxAttempts ?? _options.MaxAttemptsFor(_opened),
            Participants = [.. _nodes.Select((node, i) => new HeaderParticipant(node, (byte)(i + 1)))],
            Kdf = _options.StretchingFor(_opened).WithSalt(RandomNumberGenerator.GetBytes(Limits.NewSaltSize)),
            CreatedUnixMs = _options.TimeProvider.GetUtcNow().ToUnixTimeMilliseconds(),
        };

    private async Task<ImmutableArray<PreparedNode>> PrepareAsync(HeaderFields plan, SecretBytes utf8, CancellationToken cancellation)
    {
        ThrowIfTooFewNodes();
        _ = new StageProgress(_operation.Progress, CustodyStage.Stretching);
        using SecretBytes stretched = await RecoveryFlow.StretchAsync(_operation, utf8, plan.Kdf, cancellation).ConfigureAwait(false);
        StageProgress stage = new(_operation.Progress, CustodyStage.Preparing, _nodes.Length);
        var replies = await Task.WhenAll(_nodes.Where(IsUsable).Select(n => PrepareAsync(plan.RecordId, n, stretched, stage, cancellation)))
            .ConfigureAwait(false);
        ImmutableArray<PreparedNode> prepared = [.. replies.Where(r => r.IsAnswer).Select(r => r.Value!)];
        if (prepared.Length < Needed || cancellation.IsCancellationRequested)
        {
            Dispose(prepared);
            cancellation.ThrowIfCancellationRequested();
            ThrowIfTooFew(prepared.Length);
        }

        return prepared;
    }

    private async Task<Reply<PreparedNode>> PrepareAsync(
        RecordId record,
        NodeId node,
        SecretBytes stretched,
        StageProgress stage,
        CancellationToken cancellation
    )
    {
        Reply<PreparedNode> reply = await PreparedNode
            .TryPrepareAsync(_operation, record, node, stretched, cancellation)
            .ConfigureAwait(false);
        if (!cancellation.IsCancellationRequested)
        {
            _outcomes.Set(node, reply.Outcome);
            stage.Done(node, reply.Outcome);
        }

        return reply;
    }

    private NewRecord MakeRecord(HeaderFields plan)
    {
        byte[] payload = _key.Serialise(_owners.ToCarry(_view, _operation.Set));
        try
        {
            return NewRecord.Create(plan, payload);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(payload);
        }
    }

    /// <summary>
    /// Stores the record at enough nodes, or deletes it again everywhere. A crash here leaves the old record as it was. It also leaves
    /// PENDING records, which block the next enrolment for a minute.
    /// </summary>
    private async Task<ImmutableArray<NodeId>> DepositAsync(
        NewRecord record,
        ImmutableArray<PreparedNode> prepared,
        CancellationToken cancellation
    )
    {
        try
        {
            ImmutableArray<NodeId> stored = await _deposits.StoreAsync(record, prepared, Needed, cancellation).ConfigureAwait(false);
            if (stored.Length >= Needed && _owners.Replaced is { } replaced)
            {
                await RequireNotDeletedAsync(replaced, record.Header, cancellation).ConfigureAwait(false);
            }

            // This is the last point at which the caller can cancel. After it, the new record is activated even if the caller cancels.
            cancellation.ThrowIfCancellationRequested();
            ThrowIfTooFew(stored.Length);
            await KeepOwnerKeyAsync(record).ConfigureAwait(false);
            return stored;
        }
        catch
        {
            await _deposits.UndoAsync(record, prepared).ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>
    /// Throws unless a threshold of nodes still have the replaced record. An empty node accepts any Deposit, so the change would otherwise
    /// undo a deletion that another device has made meanwhile. A crash before the withdrawal leaves the key in the PENDING record.
    /// </summary>
    private async Task RequireNotDeletedAsync(Header replaced, Header next, CancellationToken cancellation)
    {
        NodeId[] holders = [.. _view.Nodes.Where(node => node.Live.Any(s => s.Header.IsSameAs(replaced))).Select(node => node.Node)];
        using AccountQuery query = AccountQuery.StartAt(_operation, holders);
        await query.CompleteAsync(cancellation).ConfigureAwait(false);
        AccountView now = query.View();
        int keeping = now.Nodes.Count(node => ChangeRule.RulesOutDeletion(node, replaced, next));
        if (keeping >= replaced.Threshold)
        {
            return;
        }

        var outcomes = _outcomes.Snapshot().SetItems(now.Outcomes.IntersectBy(holders, at => at.Key));
        bool mayBeKept = keeping + holders.Count(now.IsSilent) >= replaced.Threshold;
        bool hasSuccessor = now.Choice.Chosen is { IsActiveSomewhere: true };
        throw mayBeKept ? new EnrollmentRefusedException(Needed, keeping, retryAfter: null, outcomes)
        : hasSuccessor ? new OwnerKeyRejectedException(outcomes)
        : new RecordNotFoundException([], outcomes);
    }

    /// <summary>
    /// Hands the new owner key to the app before the record is activated. A crash before this step leaves the new record PENDING, and the
    /// old record in effect. After a later crash, the app has the owner key that it needs if the next recovery activates the new record.
    /// </summary>
    private async ValueTask KeepOwnerKeyAsync(NewRecord record)
    {
        if (_options.KeepOwnerKey is { } keep)
        {
            using SecretBytes key = new(record.Keys.OwnerPrivateKey);
            await keep(new NewOwnerKey(_operation.Account, record.Header.RecordId, key)).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Sends Activate, also to nodes whose answer to the Deposit was lost, because they may have stored the record. A crash here leaves the
    /// record ACTIVE at some nodes and PENDING at others. It can be recovered in both states, and the next Confirm activates it.
    /// </summary>
    private async Task<ImmutableArray<NodeId>> ActivateAsync(NewRecord record, ImmutableArray<NodeId> asked)
    {
        StageProgress stage = new(_operation.Progress, CustodyStage.Activating, asked.Length);
        bool[] took = await Task.WhenAll(asked.Select(n => ActivateAsync(record, n, stage))).ConfigureAwait(false);
        return [.. asked.Where((_, i) => took[i])];
    }

    private async Task<bool> ActivateAsync(NewRecord record, NodeId node, StageProgress stage)
    {
        Reply<ActivateResponse> reply = await _operation
            .ActivateAsync(node, record.Header, record.Keys.Owner, _operation.Core.Closing)
            .ConfigureAwait(false);
        NodeOutcome outcome =
            !reply.IsAnswer || reply.Value.State == WireState.Active
                ? reply.Outcome
                : NodeOutcome.Faulty("it activated a record and does not have it in effect");
        _outcomes.Set(node, outcome);
        stage.Done(node, outcome);
        return IsUsable(node);
    }

    /// <summary>
    /// Whether a node would refuse the new record, because it holds ACTIVE or SUPERSEDED records and the client has none of their owner
    /// keys.
    /// </summary>
    private bool HasUnknownOwner(NodeId node) =>
        _view.At(node) is { } view && view.Live.Any(s => s.State != WireState.Pending) && _owners.For(view) is null;

    private bool IsUsable(NodeId node) => _outcomes[node].Condition == NodeCondition.Answered;

    private void ThrowIfTooFew(int done)
    {
        if (done >= Needed)
        {
            return;
        }

        var outcomes = _outcomes.Snapshot();
        bool tokens = outcomes.Values.Count(MissingRecordReason.IsTokenTrouble) >= Needed - done;
        throw tokens
            ? new TokenRejectedException("too few nodes take the access tokens", outcomes)
            : new EnrollmentRefusedException(Needed, done, PendingHold.WaitFor(Needed - done, outcomes.Values), outcomes)
            {
                IsEnoughForPartialEnrolment = done >= Majority.ToActivate(_nodes.Length, _operation.Set.Threshold, allowPartial: true),
            };
    }

    /// <summary>
    /// Throws if fewer than a threshold of nodes still hold the new record, so that it cannot be recovered. That happens if another
    /// device's record displaces it between Deposit and Activate. The former records are not destroyed.
    /// </summary>
    private void ThrowIfDisplaced(ImmutableArray<NodeId> left)
    {
        if (left.Length < _operation.Set.Threshold)
        {
            throw new EnrollmentRefusedException(Needed, left.Length, null, _outcomes.Snapshot());
        }
    }

    private static void Dispose(ImmutableArray<PreparedNode> prepared)
    {
        foreach (PreparedNode node in prepared)
        {
            node.Dispose();
        }
    }
}
