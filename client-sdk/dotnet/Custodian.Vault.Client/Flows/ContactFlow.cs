namespace Custodian.Vault.Flows;

/// <summary>
/// The people and businesses that the user knows. The client trusts their keys only if the thumbprint is the one in the invitation.
/// </summary>
internal sealed class ContactFlow(VaultSession session)
{
    /// <summary>Adds a contact, or replaces the one of the same account after a new invitation. Either confirms them.</summary>
    internal async Task<VaultContact> AddAsync(string name, Invitation invitation, CancellationToken cancellation)
    {
        if (invitation.Account.Vault != session.Account.Vault)
        {
            throw new VaultException(VaultFailure.Refused, $"this invitation is for another vault, {invitation.Account.Vault}");
        }

        var contact = new Contact(name, invitation.Account, invitation.Signing, Counter: 0);
        InputCheck.Check(contact);
        await session
            .ChangeAsync(
                async draft =>
                {
                    Contact known = draft.Keyring.Contacts.FirstOrDefault(known => known.Account == contact.Account) ?? contact;

                    // A thief may have raised the counter, so that the contact's true keys look outdated.
                    Contact trusted = draft.Unconfirmed.Contains(known) ? known with { Counter = 0 } : known;
                    Contact invited = trusted.Invite(name, invitation.Signing);
                    AccountKeys keys = await KeysAsync(invited, cancellation).ConfigureAwait(false);
                    draft.Keep(invited.Saw(keys), isConfirmed: true);
                },
                cancellation
            )
            .ConfigureAwait(false);
        return Describe(contact);
    }

    /// <summary>Gives a contact another name. That does not confirm them.</summary>
    internal async Task<VaultContact> RenameAsync(VaultContact contact, string name, CancellationToken cancellation)
    {
        await session
            .ChangeAsync(
                draft =>
                {
                    Contact known = Find(draft.Keyring, contact);
                    Contact renamed = known with { Name = name };
                    InputCheck.Check(renamed);
                    draft.Keep(renamed, isConfirmed: !draft.Unconfirmed.Contains(known));
                },
                cancellation
            )
            .ConfigureAwait(false);
        return contact with { Name = name };
    }

    /// <summary>Removes a contact, and ends what they may read.</summary>
    internal Task RemoveAsync(VaultContact contact, CancellationToken cancellation) =>
        session.ChangeAsync(
            draft =>
            {
                VaultAccount account = Find(draft.Keyring, contact).Account;
                draft.Keyring = draft.Keyring with { Contacts = [.. draft.Keyring.Contacts.Where(known => known.Account != account)] };
                foreach (HeldGrant held in session.State.Index.Grants.Values.Where(held => held.Grant.Reader == account))
                {
                    draft.Withdraw(held.Item.Grant);
                }
            },
            cancellation
        );

    /// <summary>A contact's keys, checked.</summary>
    /// <exception cref="VaultException">The vault has no such account, or shows other keys than the invitation names.</exception>
    internal async Task<AccountKeys> KeysAsync(Contact contact, CancellationToken cancellation)
    {
        try
        {
            GetKeysResponse shown = await session.Calls.GetKeysAsync(contact.Account, cancellation).ConfigureAwait(false);
            return contact.Check(shown.Keys) with { HybridSlot = shown.HybridKey };
        }
        catch (VaultException none) when (none.Failure == VaultFailure.NotFound)
        {
            throw new VaultException(
                VaultFailure.NotFound,
                $"the vault has no account of {contact.Name}: they have deleted it, or their invitation was changed; ask them for a new one",
                none
            );
        }
        catch (VaultFormatException wrong)
        {
            throw new VaultException(
                VaultFailure.Untrustworthy,
                $"the vault shows other keys for {contact.Name} than their invitation: {wrong.Message}. They may have replaced their keys after "
                    + "a theft; ask them for a new invitation, not over the vault",
                wrong
            );
        }
    }

    /// <summary>
    /// The key for which to encrypt: the hybrid one, if the contact has published it. A bad hybrid key causes no fallback.
    /// </summary>
    /// <remarks><paramref name="keys"/> come from <see cref="KeysAsync"/>.</remarks>
    /// <exception cref="VaultException">The hybrid key is bad, or the options demand one and there is none.</exception>
    internal async Task<IPublicReadingKey> ReadingKeyAsync(Contact contact, AccountKeys keys, CancellationToken cancellation)
    {
        if (keys.HybridSlot.Length == 0)
        {
            // The user's own grants show that the reader once had a hybrid key, so a new device needs no note of its own.
            bool isDowngrade = session.State.Given.Values.Any(given => given.Grant.Reader == contact.Account && given.Grant.IsHybrid);
            bool isAllowed =
                !session.Options.RequireHybridKey
                && (!isDowngrade || await session.Options.AllowDowngrade(Describe(contact), cancellation).ConfigureAwait(false));
            return isAllowed ? keys.Reading[0] : throw VaultException.NoHybridKey();
        }

        try
        {
            return HybridKeySlot.Verify(keys.HybridSlot, keys.Account, keys.Signing).Key;
        }
        catch (VaultFormatException wrong)
        {
            throw VaultException.Of(wrong);
        }
    }

    /// <summary>Remembers a contact's keys, so that the vault cannot show older ones.</summary>
    internal static void Remember(ChangeDraft draft, AccountKeys keys) =>
        draft.Keyring = draft.Keyring with { Contacts = [.. draft.Keyring.Contacts.Select(known => known.Saw(keys))] };

    /// <exception cref="VaultException">There is no such contact.</exception>
    internal static Contact Find(Keyring keyring, VaultContact contact) =>
        keyring.Contacts.FirstOrDefault(known => (known.Account.Issuer, known.Account.Subject) == (contact.Issuer, contact.Subject))
        ?? throw new VaultException(VaultFailure.NotFound, $"{contact.Name} is no contact; add their invitation first");

    /// <summary>The contact with this account. If the user has no such contact, the name is empty.</summary>
    internal static VaultContact Describe(Keyring keyring, VaultAccount account) =>
        keyring.Contacts.FirstOrDefault(known => known.Account == account) is { } contact
            ? Describe(contact)
            : new VaultContact("", account.Issuer, account.Subject);

    internal static VaultContact Describe(Contact contact) => new(contact.Name, contact.Account.Issuer, contact.Account.Subject);
}
