using System.Collections.Immutable;

namespace Custodian.Vault.Protocol;

/// <summary>
/// The contacts that the owner has confirmed since the account's keys were last replaced. Before that, a thief may have added a contact,
/// or changed the name or key of one.
/// </summary>
/// <remarks>
/// The keyring itself shows that keys were replaced, so the vault cannot hide that. The list only makes exceptions. A vault that withholds
/// it, or shows an older one, confirms nobody whom the owner has not confirmed. It counts only under the present <c>own</c>, which the
/// thief never had.
/// </remarks>
internal static class Confirmations
{
    private const string Type = "vault-confirmations+jwe";

    /// <summary>The contacts with whom nothing may be shared yet.</summary>
    /// <param name="keyring">The newest keyring.</param>
    /// <param name="jwe">The list; empty if there is none.</param>
    internal static ImmutableArray<Contact> FindUnconfirmed(Keyring keyring, string jwe)
    {
        if (!AreNeeded(keyring))
        {
            return [];
        }

        HashSet<ObjectHash> marks = [.. Open(jwe, keyring) ?? []];
        return [.. keyring.Contacts.Where(contact => !marks.Contains(MarkOf(contact)))];
    }

    /// <summary>Whether the account's keys were ever replaced.</summary>
    internal static bool AreNeeded(Keyring keyring) => !keyring.FormerOwn.IsEmpty;

    /// <summary>Whether the owner of this keyring wrote the list, and has not replaced the keys since.</summary>
    internal static bool Count(string jwe, Keyring keyring) => Open(jwe, keyring) is not null;

    /// <summary>Encrypts a list with exactly these contacts.</summary>
    internal static string Seal(IEnumerable<Contact> confirmed, Keyring keyring) =>
        PaddedText.Seal(
            JsonText.Write(json =>
            {
                json.WriteNumber("v", 1);
                json.WriteList("contacts", confirmed, contact => json.WriteHash("mark", MarkOf(contact)));
            }),
            padded => Jwe.Seal(Type, padded, keyring.Own)
        );

    /// <summary>The name counts too: a thief could exchange the names of two contacts.</summary>
    private static ObjectHash MarkOf(Contact contact) =>
        ObjectHash.Of(
            new LengthPrefixed("custodian/vault/v1 confirmed")
                .Lp(contact.Name)
                .Lp(contact.Account.Issuer)
                .Lp(contact.Account.Subject)
                .Lp(contact.Signing.ToArray())
                .ToArray()
        );

    private static ImmutableArray<ObjectHash>? Open(string jwe, Keyring keyring)
    {
        try
        {
            return PaddedText.Read(Jwe.Open(Type, jwe, keyring.Own), "confirmations", fields =>
            {
                fields.Version();
                return fields.List("contacts", Keyring.MaxContacts, contact => contact.Hash("mark"));
            });
        }
        catch (VaultFormatException)
        {
            return null;
        }
    }
}
