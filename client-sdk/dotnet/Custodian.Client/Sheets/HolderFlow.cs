using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Recovery;
using Custodian.Client.Transport;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Sheets;

/// <summary>Checks, claims or opens a sheet by its code (sheets.md section 7).</summary>
/// <param name="login">The calls with the holder's login, under the sheet's name. The holder may have none.</param>
/// <param name="keys">The keys of the code.</param>
internal sealed class HolderFlow(Operation login, SheetKeys keys)
{
    private static readonly NodeOutcome s_unknown = NodeOutcome.NotAsked("does not know the sheet");

    private readonly Operation _byToken = login.ByClaimKey(keys.Claim);

    private CustodianClientOptions Options => login.Core.Options;

    internal async Task<SheetStanding> CheckAsync(CancellationToken cancellation) =>
        FindOrThrow(await DescribeAsync(needsAll: false, cancellation).ConfigureAwait(false));

    /// <summary>A crash in here leaves the wait running at some nodes. The next claim starts it at the others.</summary>
    internal async Task<SheetStanding> ClaimAsync(CancellationToken cancellation)
    {
        HolderView view = await DescribeAsync(needsAll: true, cancellation).ConfigureAwait(false);
        SheetStanding sheet = FindOrThrow(view);
        ImmutableArray<NodeId> idle = sheet.ToClaim;
        var replies = await Task.WhenAll(idle.Select(node => _byToken.ClaimAsync(node, sheet.Header.RecordId, cancellation)))
            .ConfigureAwait(false);
        sheet = FindOrThrow(idle.Zip(replies).Aggregate(view, (before, claim) => AfterClaim(before, claim.First, claim.Second)));
        int claimed = sheet.NodesThatShow(state => state is SheetState.Waiting or SheetState.Open).Count();
        return sheet.State switch
        {
            SheetState.Stopped => throw new SheetStoppedException(sheet.Nodes),
            SheetState.Idle => throw HolderView.ExplainShortage(sheet.Header.Threshold, claimed, sheet.Nodes),
            _ => sheet,
        };
    }

    internal async Task<OpenedSheet> OpenAsync(CancellationToken cancellation)
    {
        SheetStanding sheet = await CheckAsync(cancellation).ConfigureAwait(false);
        if (!sheet.CanOpen)
        {
            throw HolderView.ExplainClosed(sheet);
        }

        Header header = sheet.Header;
        Operation calls = sheet.OpensByLogin ? login.AlsoSigningWith(keys.Claim) : _byToken.Under(header.SetId, header.AccountId);
        using SecretBytes stretched = await RecoveryFlow.StretchAsync(calls, keys.Secret, header.Kdf, cancellation).ConfigureAwait(false);
        using RecoveryAttempt attempt = RecoveryAttempt.StartAt(calls, new HeldRecord(header, []), stretched, sheet.Willing);
        bool isFound = await attempt.FindAsync(cancellation).ConfigureAwait(false);
        if (isFound)
        {
            await AwaitLateNodesAsync(attempt, cancellation).ConfigureAwait(false);
        }

        var outcomes = sheet.Nodes.ToImmutableDictionary().SetItems(sheet.Willing.Select(n => KeyValuePair.Create(n, attempt.Outcomes[n])));
        return isFound ? Read(sheet, attempt, outcomes) : throw ExplainFailure(sheet, attempt.Good, outcomes);
    }

    private static SheetStanding FindOrThrow(HolderView view) => view.Find() ?? throw view.ExplainAbsence();

    private static HolderView AfterClaim(HolderView view, NodeId node, Reply<Wire.SheetStatus> reply) =>
        reply switch
        {
            { Value.State: Wire.SheetState.Waiting or Wire.SheetState.Open } => view.With(node, reply.Value),

            // The owner has stopped the sheet since the Describe.
            { Outcome.Refusal.Reason: RefusalReason.WrongState } => view.With(node, new() { State = Wire.SheetState.Stopped }),
            _ => view with
            {
                Outcomes = view.Outcomes.SetItem(node, reply.IsAnswer ? NodeOutcome.Faulty("it did not start the wait") : reply.Outcome),
            },
        };

    private static CustodyException ExplainFailure(SheetStanding sheet, int good, ImmutableDictionary<NodeId, NodeOutcome> outcomes)
    {
        int t = sheet.Header.Threshold;
        NodeOutcome[] asked = [.. sheet.Willing.Select(node => outcomes[node])];
        bool IsEnough(Func<NodeOutcome, bool> cause) => asked.Count(outcome => !cause(outcome)) < t;

        // Good answers that do not fit together come from a node that lies, or from a sheet that was made wrongly.
        return good >= Majority.ToBlameTheSecret(t) ? new DamagedRecordException(outcomes)
            : good >= t ? new TooFewNodesException(good + 1, good, outcomes)
            : IsEnough(outcome => outcome.Refusal?.Reason == RefusalReason.RecordDestroyed) ? new SheetDeletedException(outcomes)
            : IsEnough(outcome => outcome.Refusal?.Reason == RefusalReason.WrongState) ? new SheetStoppedException(outcomes)
            : sheet.OpensByLogin && IsEnough(MissingRecordReason.IsTokenTrouble)
                ? new TokenRejectedException("too few nodes take the access tokens", outcomes)
            : HolderView.ExplainShortage(t, good, outcomes);
    }

    private OpenedSheet Read(SheetStanding sheet, RecoveryAttempt attempt, IReadOnlyDictionary<NodeId, NodeOutcome> outcomes)
    {
        using OpenedRecord opened = new(attempt);
        return
            opened.Payload is { } payload && AccountId.Derive(sheet.Header.SetId, payload.Issuer, payload.Subject) == sheet.Header.AccountId
            ? new OpenedSheet(sheet, payload, keys.Pass(payload.Secret), outcomes)
            : throw new DamagedRecordException(outcomes);
    }

    /// <summary>Gives the other nodes a moment, so that each of them tells the owner, and one that lies is named.</summary>
    private async Task AwaitLateNodesAsync(RecoveryAttempt attempt, CancellationToken cancellation)
    {
        using CancellationTokenSource grace = new(Options.SlowNodeGrace, Options.TimeProvider);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(grace.Token, cancellation);
        using CancellationTokenRegistration cutting = either.Token.Register(attempt.CancelCalls);
        await attempt.LateAsync().CountAsync(CancellationToken.None).ConfigureAwait(false);
    }

    /// <summary>Sends Describe to all nodes. Unless all are needed, slow nodes get only a moment once the sheet can be opened.</summary>
    private async Task<HolderView> DescribeAsync(bool needsAll, CancellationToken cancellation)
    {
        await login.NameUserAsync(cancellation).ConfigureAwait(false);
        using CancellationTokenSource grace = new(Timeout.InfiniteTimeSpan, Options.TimeProvider);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(grace.Token, cancellation);
        HolderView view = new(login.Set, [], [], login.LoginAccount);
        bool isEnough = false;
        await foreach (
            var call in Task.WhenEach(login.Set.Nodes.Select(node => DescribeAsync(node.Id, either.Token))).ConfigureAwait(false)
        )
        {
            var (node, shown, outcome) = await call.ConfigureAwait(false);
            view = view with
            {
                Answers = shown is { } known ? view.Answers.Add(node, known) : view.Answers,
                Outcomes = view.Outcomes.Add(node, outcome),
            };
            if (!needsAll && !isEnough && view.Find()?.CanOpen == true)
            {
                isEnough = true;
                grace.CancelAfter(Options.SlowNodeGrace);
            }
        }

        cancellation.ThrowIfCancellationRequested();
        return view;
    }

    private async Task<(NodeId Node, ImmutableArray<ShownSheet>? Shown, NodeOutcome Outcome)> DescribeAsync(
        NodeId node,
        CancellationToken cancellation
    )
    {
        try
        {
            Reply<Wire.DescribeResponse> reply = await _byToken.DescribeAsync(node, cancellation).ConfigureAwait(false);
            if (!reply.IsAnswer)
            {
                // A node names a time or the audience only to a key that it knows.
                bool isUnknown = reply.Outcome.Refusal is { Reason: RefusalReason.TokenRejected, ServerTime: null, Field: not "aud" };
                return isUnknown ? (node, ImmutableArray<ShownSheet>.Empty, s_unknown) : (node, null, reply.Outcome);
            }

            var (shown, why) = SheetAnswerCheck.ReadForHolder(reply.Value, node, login.Set, keys.Claim);
            if (why is not null)
            {
                ClientLog.AnswerUnused(login.Core.Log, node.Value, why);
            }

            return (node, shown, why is null ? NodeOutcome.Answered : NodeOutcome.Faulty(why));
        }
        catch (OperationCanceledException)
        {
            return (node, null, NodeOutcome.Unanswered);
        }
    }
}
