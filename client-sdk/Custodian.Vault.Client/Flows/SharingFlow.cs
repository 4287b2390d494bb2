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
        Input.Check(words);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(until.ToUnixTimeMilliseconds(), session.NowMs, nameof(until));
        using Keyring keyring = session.OpenKeyring();
        Contact contact = ContactFlow.Find(keyring, reader);
        AccountKeys keys = await contacts.KeysAsync(contact, cancellation).ConfigureAwait(false);
        using AttributeKey key = await storing.FindKeyAsync(item, cancellation).ConfigureAwait(false);
        byte[] consent = words.At(session.NowMs).Write(RandomNumberGenerator.GetBytes(Consent.SaltSize));
        var grant = new Grant(
            GrantId.Draw(),
            session.Account,
            contact.Account,
            keys.Reading[0].Thumbprint,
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
                    draft.Give(grant, key, keys.Reading[0], consent);
                    ContactFlow.Remember(draft, keys);
                },
                cancellation
            )
            .ConfigureAwait(false);
        return List().Single(share => share.Id == grant.Id);
    }

    /// <summary>Every grant of the account, in force or not, newest first.</summary>
    internal IReadOnlyList<VaultShare> List()
    {
        using Keyring keyring = session.OpenKeyring();
        return [.. session.State.Given.Values.Select(given => Describe(given, keyring)).OrderByDescending(share => share.From)];
    }

    internal Task WithdrawAsync(GrantId id, CancellationToken cancellation)
    {
        GivenGrant given = session.State.Given.Values.FirstOrDefault(given => given.Grant.Id == id)
            ?? throw new VaultException(VaultFailure.NotFound, "the account has no such grant");
        return given.Withdrawn is not null
            ? Task.CompletedTask
            : session.ChangeAsync(
                draft =>
                {
                    // Another device may have been faster.
                    if (session.State.Index.Grants.ContainsKey(given.Item.Grant))
                    {
                        draft.Withdraw(given.Item.Grant);
                    }
                },
                cancellation
            );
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

    private static VaultShare Describe(GivenGrant given, Keyring keyring)
    {
        VaultConsent consent = ReadConsent(given, keyring, out string json);
        return new VaultShare(
            given.Grant.Id,
            given.Grant.Attribute,
            given.Grant.Version,
            ContactFlow.Describe(keyring, given.Grant.Reader),
            Moment.Of(given.Grant.From),
            Moment.Of(given.Grant.Until),
            given.Withdrawn is { } ms ? Moment.Of(ms) : null,
            consent
        )
        {
            SignedGrant = given.Signed,
            SignedConsent = json,
        };
    }

    /// <summary>If a consent cannot be read, the list must still show its grant and all others.</summary>
    private static VaultConsent ReadConsent(GivenGrant given, Keyring keyring, out string json)
    {
        try
        {
            return VaultConsent.Of(Consent.OpenOwn(given.Consent, keyring.ConsentKeys, given.Grant, out json));
        }
        catch (VaultFormatException)
        {
            json = "";
            return new VaultConsent(Purpose: "", Controller: "", Text: "");
        }
    }
}
