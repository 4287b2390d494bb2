using System.Collections.Immutable;

namespace Custodian.Vault;

/// <summary>
/// The parts of an account that the device knew and the vault has lost. Perhaps its operator restored an older backup, or another device of
/// the user deleted the account.
/// </summary>
/// <param name="Items">The versions that are missing, in the order of their names. Store them again from the originals.</param>
/// <param name="Contacts">The contacts that are missing. Add them again with their invitations.</param>
public sealed record VaultLoss(IReadOnlyList<VaultItem> Items, IReadOnlyList<LostContact> Contacts)
{
    /// <summary>Compares two states of an account; null if the second one has everything.</summary>
    /// <param name="before">The first state.</param>
    /// <param name="now">The second state.</param>
    /// <param name="keys">The keyring of each state is under one of these keys.</param>
    internal static VaultLoss? Find(DeviceState before, DeviceState now, byte[][] keys)
    {
        HashSet<ObjectHash> contents = [.. now.Index.Versions.Values.Select(item => item.Content)];

        // An import stores a version again under a new id, with the same card.
        HashSet<AttributeId> former = [.. before.Cards.Keys.Select(key => key.Attribute)];
        HashSet<Card> imported = [.. now.Cards.Where(card => !former.Contains(card.Key.Attribute)).Select(card => card.Value)];
        VaultItem[] items =
        [
            .. before
                .Index.Versions.Values.Where(item => !contents.Contains(item.Content))
                .Where(item => !imported.Contains(before.Cards[(item.Attribute, item.Version)]))
                .Select(item => before.Find(item.Attribute, item.Version))
                .OrderBy(item => item.Card.Name, StringComparer.CurrentCulture)
                .ThenBy(item => item.Version),
        ];
        HashSet<VaultAccount> known = [.. ContactsOf(now, keys, keyring => keyring.Contacts).Select(contact => contact.Account)];

        // An unconfirmed contact is left out: to add the invitation that a thief may have left would confirm it.
        LostContact[] contacts =
        [
            .. ContactsOf(before, keys, keyring => keyring.Contacts.Except(Confirmations.FindUnconfirmed(keyring, before.Confirmations)))
                .Where(contact => !known.Contains(contact.Account))
                .Select(contact => new LostContact(contact.Name, new Invitation(contact.Account, contact.Signing).ToString())),
        ];
        return items.Length + contacts.Length == 0 ? null : new VaultLoss(items, contacts);
    }

    private static ImmutableArray<Contact> ContactsOf(DeviceState state, byte[][] keys, Func<Keyring, IEnumerable<Contact>> choose)
    {
        if (state.Keyring.Length == 0)
        {
            return [];
        }

        using var keyring = Keyring.Open(state.Keyring, keys.First(key => Keyring.IsUnder(state.Keyring, key)));
        return [.. choose(keyring)];
    }
}

/// <summary>A contact whom the vault has lost.</summary>
/// <param name="Name">The user's name for them.</param>
/// <param name="Invitation">
/// The invitation that the user accepted last. <see cref="VaultClient.AddContactAsync"/> takes it.
/// </param>
public sealed record LostContact(string Name, string Invitation);
