using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Recovery;
using Custodian.Client.Retirement;
using WireState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Client.Enrolment;

/// <summary>
/// Replaces the record that a secret has opened (protocol.md section 14). It decides on what the nodes show now: the recovery may have
/// missed nodes, and another device may have made a record since.
/// </summary>
/// <param name="operation">Sends the calls to the nodes, for one user.</param>
/// <param name="recovered">The recovery. Its keys are not used, so the caller may dispose it meanwhile.</param>
/// <param name="owners">The owner keys that authorise the new record to replace other records.</param>
/// <param name="key">The key to store.</param>
/// <param name="presentKey">The key that was recovered.</param>
internal sealed class ChangeFlow(Operation operation, RecoverResult recovered, OwnerKeyRing owners, KeyMaterial key, SecretBytes presentKey)
{
    /// <summary>Makes the change under the new secret <paramref name="utf8"/>, or refuses it.</summary>
    /// <remarks>It throws <paramref name="weakness"/>, unless the secret stays the same.</remarks>
    internal static async Task<EnrollResult> RunAsync(
        Operation operation,
        RecoverResult recovered,
        KeyMaterial key,
        SecretBytes utf8,
        UnsupportedSecretException? weakness,
        CancellationToken cancellation
    )
    {
        // The keys are copied before the first await, so the caller may dispose the recovery as soon as it has the task.
        using OwnerKeyRing owners = recovered.Owners();
        using SecretBytes presentKey = new(recovered.PrivateKey.Span);
        key.KeptIn = recovered.Find(key.Key)?.KeptIn ?? [];
        if (weakness is not null && !await SecretComparison.HasOpenedAsync(operation, recovered, utf8, cancellation).ConfigureAwait(false))
        {
            throw weakness;
        }

        // The change waits for the recovery's Confirms, which activate the record where it was PENDING. The owner key of a PENDING record
        // cannot sign a replacement.
        await recovered.Settlement.WaitAsync(cancellation).ConfigureAwait(false);
        operation.Core.ThrowIfDisposed();
        return await new ChangeFlow(operation, recovered, owners, key, presentKey).RunAsync(utf8, cancellation).ConfigureAwait(false);
    }

    private async Task<EnrollResult> RunAsync(SecretBytes utf8, CancellationToken cancellation)
    {
        try
        {
            (RetirementFacts now, NewSecretTrial proof) = await PermitAsync(utf8, cancellation).ConfigureAwait(false);
            EnrollResult changed = await Enrolment(now).RunAsync(utf8, cancellation).ConfigureAwait(false);
            changed.ForeignAttempts = proof.ForeignAttempts;
            return changed;
        }
        catch (EnrollmentRefusedException refused) when (recovered.IsOlderRecord && refused.Nodes.Values.Contains(EnrolmentFlow.OtherOwner))
        {
            throw refused.OfReplacedRecord();
        }
    }

    /// <summary>
    /// Checks that the change would destroy no record that may hold another key, and returns the facts for the change. If such records
    /// exist, it may try the new secret at them to prove that they hold the same key. Throws if a doubt remains.
    /// </summary>
    private async Task<(RetirementFacts Now, NewSecretTrial Proof)> PermitAsync(SecretBytes utf8, CancellationToken cancellation)
    {
        using AccountQuery query = AccountQuery.Start(operation);
        AccountView shown = await query.JudgeAsync(cancellation).ConfigureAwait(false);
        RetirementFacts now = Read(await ActivateRecoveredAsync(shown, cancellation).ConfigureAwait(false), recovered.Tries);
        DateTimeOffset time = operation.Core.Options.TimeProvider.GetUtcNow();
        bool sawDepositFail = key.Options.Renewal == RenewalCause.FailedDeposit;
        if (key.Options.IsUnasked && RenewalRule.Decide(operation.Set, now, time, sawDepositFail).When != RenewalTime.Now)
        {
            throw Refused(operation, now.View);
        }

        if (RetirementRule.Decide(now) is not { IsRefused: true } verdict)
        {
            return (now, NewSecretTrial.None);
        }

        // The number of nodes is checked before the new secret is tried, so that a change that cannot succeed uses up no attempts.
        Enrolment(now).ThrowIfTooFewNodes();
        NewSecretTrial proof = verdict.Kept.All(r => MayBeProven(now, r))
            ? await NewSecretTrial.RunAsync(operation, query, verdict.Kept, utf8, IsSameKey, cancellation).ConfigureAwait(false)
            : NewSecretTrial.None;

        // If the new secret opened a record with the same key, the nodes are asked again, because its Confirm may have activated that
        // record.
        AccountView view = proof.Tries.Any(t => t.Result == TryResult.SameKey)
            ? await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false)
            : now.View;
        now = Read(view, [.. recovered.Tries, .. proof.Tries]);
        if (RetirementRule.Decide(now) is { IsRefused: true } still)
        {
            throw Explain(now, still.Kept);
        }

        return (now, proof);
    }

    /// <summary>
    /// Activates the recovered record at nodes where it is still PENDING because a Confirm was lost. The new record's Deposit would destroy
    /// it there. If the change then failed, too few nodes could be left with the recovered record.
    /// </summary>
    private async Task<AccountView> ActivateRecoveredAsync(AccountView view, CancellationToken cancellation)
    {
        if (!await owners.ActivateAsync(operation, view, cancellation).ConfigureAwait(false))
        {
            return view;
        }

        AccountView now = await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false);
        RequireNotPending(operation, now, recovered.Header);
        return now;
    }

    /// <summary>Refuses a change while a node has the present record as PENDING, because the next Deposit would destroy it there.</summary>
    internal static void RequireNotPending(Operation operation, AccountView view, Header present)
    {
        if (view.Nodes.Any(n => n.InState(WireState.Pending) is { } pending && pending.Header.IsSameAs(present)))
        {
            throw Refused(operation, view);
        }
    }

    private static EnrollmentRefusedException Refused(Operation operation, AccountView view) =>
        new(EnrolmentFlow.NodesNeeded(operation.Core), stored: 0, retryAfter: null, view.Outcomes);

    private EnrolmentFlow Enrolment(RetirementFacts now) => new(operation, now.View, key, owners, recovered.Header, now);

    /// <exception cref="CustodyException">The recovered record is not held any more.</exception>
    private RetirementFacts Read(AccountView view, ImmutableArray<RecordTry> tries)
    {
        _ = AccountReading.ChosenOrThrow(operation, view);
        if (!view.ToTry.Any(r => r.Header.IsSameAs(recovered.Header)))
        {
            throw new OwnerKeyRejectedException(view.Outcomes);
        }

        RetirementFacts now = new(key.Goal, view, recovered.Header) { Tries = tries };
        return now with { GivenUp = [.. now.Others.Where(r => IsGivenUp(view, r)).Select(r => r.Header.RecordId)] };
    }

    /// <summary>
    /// Whether the caller has agreed to destroy a record. That consent never covers a record that another device made after the recovery.
    /// </summary>
    private bool IsGivenUp(AccountView view, HeldRecord record) =>
        key.Options.RemoveOtherRecords ? !IsNewSinceRecovery(view, record) : key.GivenUp.Contains(record.Header.RecordId);

    private bool IsNewSinceRecovery(AccountView view, HeldRecord record) =>
        record.Header.Generation > recovered.Header.Generation && view.IsCredible(record) && !recovered.Held.Any(record.Header.IsSameAs);

    /// <summary>
    /// Whether the new secret may be tried at a record, to prove that it holds the same key. It is never tried at a record that a few lying
    /// nodes could have invented: they would learn whether their guess of the secret was right.
    /// </summary>
    private bool MayBeProven(RetirementFacts now, HeldRecord record) =>
        record.CanBeTried
        && now.View.IsCredible(record)
        && (RetirementRule.HasAttemptsToSpare(record) || operation.Core.Options.TryOlderRecords)
        && !now.IsKnownAs(TryResult.OtherKey, record.Header)
        && !now.IsKnownAs(TryResult.Unreadable, record.Header);

    private bool IsSameKey(EnvelopePayload payload) => presentKey.FixedTimeEquals(payload.Secret) || key.Is(payload.Secret);

    private CustodyException Explain(RetirementFacts now, ImmutableArray<HeldRecord> kept)
    {
        ImmutableArray<LeftoverRecord> leftovers = Leftovers.Kept(now);
        CustodyException? untried = (leftovers.Any(l => l.IsNewer) ? recovered.NewerRecordError : null)
            ?? (leftovers.Any(l => !l.IsNewer) ? recovered.OlderRecordError : null);
        return leftovers.Any(l => l.Reason == LeftoverReason.Unreadable) ? new DamagedRecordException(now.View.Outcomes)
            : kept.Any(r => IsNewSinceRecovery(now.View, r)) ? new OwnerKeyRejectedException(now.View.Outcomes)
            : untried ?? new SeveralKeysException(1 + recovered.OtherKeys.Length, leftovers, now.View.Outcomes);
    }
}
