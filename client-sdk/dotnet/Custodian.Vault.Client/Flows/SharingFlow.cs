namespace Custodian.Vault.Flows;

/// <summary>The owner's side of consent: gives grants, and ends them.</summary>
internal sealed class SharingFlow(VaultSession session, ContactFlow contacts, StoringFlow storing)
{
    internal async Task<VaultShare> ShareAsync(
        VaultItem item,
        VaultContact reader,
        VaultConsent words,
        DateTimeOffset until,
        CancellationToken cancellation
    )
    {
        InputCheck.Check(words);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(until.ToUnixTimeMilliseconds(), session.NowMs, nameof(until));
        using Keyring keyring = session.OpenKeyring();
        Contact contact = ContactFlow.Find(keyring, reader);
        AccountKeys keys = await contacts.KeysAsync(contact, cancellation).ConfigureAwait(false);
        IPublicReadingKey reading = await contacts.ReadingKeyAsync(contact, keys, cancellation).ConfigureAwait(false);
        using ItemKey key = await storing.FindKeyAsync(item, cancellation).ConfigureAwait(false);
        byte[] consent = words.At(session.NowMs).Write(RandomNumberGenerator.GetBytes(Consent.SaltSize));
        var grant = new Grant(
            GrantId.Draw(),
            session.Account,
            contact.Account,
            reading.Thumbprint,
            item.Id,
            item.Version,
            session.State.Index.Versions[(item.Id, item.Version)].Manifest,
            session.NowMs,
            until.ToUnixTimeMilliseconds(),
            ObjectHash.Of(consent)
        );
        await session
            .ChangeAsync(
                draft =>
                {
                    RequireReader(draft, reader, keys);
                    draft.Give(grant, key, reading, consent);
                    ContactFlow.Remember(draft, keys);
                },
                cancellation
            )
            .ConfigureAwait(false);
        return Open(given => given.Id == grant.Id).Single().Share;
    }

    /// <summary>Every grant of the account, in force or not, newest first.</summary>
    internal IReadOnlyList<VaultShare> List() => [.. Open(_ => true).Select(grant => grant.Share).OrderByDescending(share => share.From)];

    /// <summary>The user's answers to all requests, newest first.</summary>
    internal IReadOnlyList<GivenAnswer> ListAnswers() => OpenedGrant.Group(Open(_ => true));

    /// <summary>The user's answers to one request, newest first.</summary>
    internal IReadOnlyList<GivenAnswer> ListAnswers(SignedRequest request) =>
        OpenedGrant.Group(Open(grant => grant.Reader == request.Request.Asker).Where(grant => grant.Answer?.Request.Id == request.Id));

    /// <summary>Ends a grant, and the reader's other valid grants of the same version.</summary>
    internal Task WithdrawAsync(GrantId id, CancellationToken cancellation)
    {
        Grant named = Find(id);
        return WithdrawAsync(grant => grant.Id == id || (GivesSameAccess(grant, named) && grant.Until > session.NowMs), cancellation);
    }

    internal Task WithdrawOnlyAsync(GrantId id, CancellationToken cancellation)
    {
        Grant named = Find(id);
        return WithdrawAsync(grant => grant.Id == named.Id, cancellation);
    }

    /// <summary>It does not look for a newer state first, because the user can confirm only a pause that this device has shown.</summary>
    internal Task ConfirmAsync(CancellationToken cancellation) =>
        session.Received.State.Paused ? session.ChangeAsync(draft => draft.ConfirmsGrants = true, cancellation) : Task.CompletedTask;

    private static bool GivesSameAccess(Grant one, Grant other) =>
        (one.Attribute, one.Version, one.Reader) == (other.Attribute, other.Version, other.Reader);

    private Grant Find(GrantId id) =>
        session.State.Given.Values.FirstOrDefault(given => given.Grant.Id == id)?.Grant
        ?? throw new VaultException(VaultFailure.NotFound, "the account has no such grant");

    private async Task WithdrawAsync(Func<Grant, bool> isMeant, CancellationToken cancellation)
    {
        ObjectHash[] Meant() => [.. session.State.Index.Grants.Where(held => isMeant(held.Value.Grant)).Select(held => held.Key)];

        // A Change notices by itself whether another device has just given such a grant. Without a Change, the device has to ask.
        if (Meant().Length == 0)
        {
            await session.SynchroniseAsync(cancellation).ConfigureAwait(false);
        }

        if (Meant().Length > 0)
        {
            await session.ChangeAsync(draft => Array.ForEach(Meant(), draft.Withdraw), cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Checks the reader against the newest state. While the user read the consent, another device may have removed the contact, taken a
    /// new invitation of theirs, or replaced the account's keys.
    /// </summary>
    private void RequireReader(ChangeDraft draft, VaultContact reader, AccountKeys keys)
    {
        Contact contact = ContactFlow.Find(draft.Keyring, reader);
        if (contact.Signing != keys.Signing.Thumbprint)
        {
            throw new VaultException(VaultFailure.Outdated, $"nothing is shared: another device has just taken new keys of {contact.Name}");
        }

        if (!session.Options.AllowUnconfirmedContacts && draft.Unconfirmed.Contains(contact))
        {
            throw new VaultException(
                VaultFailure.Unconfirmed,
                $"nothing is shared: {contact.Name} is not confirmed since your keys were replaced; add their invitation again"
            );
        }
    }

    private OpenedGrant[] Open(Func<Grant, bool> isWanted)
    {
        using Keyring keyring = session.OpenKeyring();
        DeviceState state = session.State;
        return
        [
            .. state
                .Given.Values.Where(given => isWanted(given.Grant))
                .Select(given => OpenedGrant.Of(given, ContactFlow.Describe(keyring, given.Grant.Reader), state.ReplyLog, keyring))
                .Select(opened => opened with { Share = opened.Share with { IsPaused = IsPaused(opened.Share) } }),
        ];
    }

    private bool IsPaused(VaultShare share) =>
        session.Received.State.Paused && share.Withdrawn is null && share.Until.ToUnixTimeMilliseconds() > session.NowMs;
}
