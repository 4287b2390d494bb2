using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Retirement;

namespace Custodian.Client.Enrolment;

/// <summary>Replaces, retires and deletes records with an owner key alone, without the user's secret.</summary>
internal sealed class OwnerKeyFlow(Operation operation, SecretBytes ownerKey)
{
    internal async Task<EnrollResult> ReplaceAsync(KeyMaterial key, SecretBytes utf8, CancellationToken cancellation)
    {
        AccountView view = await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false);
        using OwnerKeyRing owners = OwnerKeyRing.Of(OwnedChoice(view), ownerKey, []);
        if (await owners.ActivateAsync(operation, view, cancellation).ConfigureAwait(false))
        {
            view = await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false);
            ChangeFlow.RequireNotPending(operation, view, OwnedChoice(view));
        }

        // The new record does not inherit the Argon2id cost. No secret has opened the present record, so somebody with a copy of the key
        // may have made it with a cost that the user's devices cannot compute. Only a lower limit of attempts is inherited, and only if a
        // threshold of nodes show the record, so that a few lying nodes cannot set it.
        HeldRecord present = view.Choice.Chosen!;
        if (present.Reports.Length >= operation.Set.Threshold)
        {
            int attempts = key.Options.MaxAttempts ?? operation.Core.Options.MaxAttemptsFor(present.Header);
            key.Options = key.Options with { MaxAttempts = attempts };
        }

        key.KeptIn = key.Options.IsSameKey ? [present.Header.RecordId] : [];
        RetirementFacts change = new RetirementFacts(key.Goal, view, present.Header).NamingTheKey();
        return await new EnrolmentFlow(operation, view, key, owners, opened: null, change)
            .RunAsync(utf8, cancellation)
            .ConfigureAwait(false);
    }

    internal async Task<RetireResult> RetireAsync(ImmutableArray<RecordId> records, CancellationToken cancellation)
    {
        AccountView view = await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false);
        RetirementFacts now = new(RetirementGoal.Removal, view, OwnedHeader(view, view.ToTry)) { GivenUp = records };
        using SigningKey owner = SigningKey.Create(ownerKey.Span);
        return await RetirementFlow.RunAsync(operation, now.ActiveAsShown(), owner, cancellation).ConfigureAwait(false);
    }

    internal async Task<DeleteResult> DeleteAsync(CancellationToken cancellation)
    {
        AccountView view = (await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false)).WithStrays();
        using OwnerKeyRing owners = OwnerKeyRing.Of(OwnedHeader(view, RecordChoice.Shown(view.Nodes)), ownerKey, []);
        return await new Removal(operation, view, owners).RunAsync(cancellation).ConfigureAwait(false);
    }

    /// <summary>The header of the account's present record. Throws if the owner key does not belong to that record.</summary>
    private Header OwnedChoice(AccountView view) => OwnedHeader(view, [AccountReading.ChosenOrThrow(operation, view)]);

    /// <summary>Finds the record that the owner key belongs to, among the given records. Throws if there is no match.</summary>
    private Header OwnedHeader(AccountView view, IReadOnlyCollection<HeldRecord> records)
    {
        if (records.Count == 0)
        {
            throw MissingRecordReason.Explain(operation.Set, view);
        }

        if (!SigningKey.TryCreate(ownerKey.Span, out SigningKey? key))
        {
            throw new OwnerKeyRejectedException(view.Outcomes);
        }

        using (key)
        {
            return records.FirstOrDefault(r => key.PublicKey.SequenceEqual(r.Header.OwnerPublicKey.Span))?.Header
                ?? throw new OwnerKeyRejectedException(view.Outcomes);
        }
    }
}
