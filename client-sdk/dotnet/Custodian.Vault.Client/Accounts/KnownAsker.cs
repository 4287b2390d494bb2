namespace Custodian.Vault.Accounts;

/// <summary>What a keyring knows of the business behind a request.</summary>
/// <param name="Contact">The contact that the keyring has after an answer.</param>
/// <param name="Warnings">The doubts that the user must confirm before that.</param>
internal sealed record KnownAsker(Contact Contact, RequestWarnings Warnings)
{
    /// <summary>Compares a domain's invitation with the user's contacts.</summary>
    /// <param name="domain">The domain.</param>
    /// <param name="invitation">The domain's contact file.</param>
    /// <param name="contacts">All contacts.</param>
    /// <param name="unconfirmed">The contacts that a thief may have added or changed.</param>
    internal static KnownAsker Of(string domain, Invitation invitation, IReadOnlyList<Contact> contacts, IReadOnlyList<Contact> unconfirmed)
    {
        if (contacts.FirstOrDefault(contact => contact.Account == invitation.Account) is not { } known)
        {
            // Whoever takes over a website can name another account as easily as another key.
            bool isNameTaken = contacts.Any(contact => string.Equals(contact.Name.Trim(), domain, StringComparison.OrdinalIgnoreCase));
            var added = new Contact(domain, invitation.Account, invitation.Signing, Counter: 0);
            return new KnownAsker(added, isNameTaken ? RequestWarnings.OtherKey : RequestWarnings.None);
        }

        RequestWarnings warnings =
            (known.Signing == invitation.Signing ? RequestWarnings.None : RequestWarnings.OtherKey)
            | (unconfirmed.Contains(known) ? RequestWarnings.UnconfirmedContact : RequestWarnings.None);

        // Only the domain vouches for a contact in doubt, so it loses the user's name for it. A thief may also have raised its counter.
        Contact kept = warnings == RequestWarnings.None ? known : known.Invite(domain, invitation.Signing) with { Counter = 0 };
        return new KnownAsker(kept, warnings);
    }
}
