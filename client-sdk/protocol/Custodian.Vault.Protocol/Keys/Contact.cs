using System.Collections.Immutable;

namespace Custodian.Vault.Protocol;

/// <summary>
/// Another account, as its owner's invitation describes it. Invitations never come from the vault. Because of the thumbprint, the vault
/// cannot present its own keys as those of the contact.
/// </summary>
/// <param name="Name">The name that the keyring's owner gave to the contact.</param>
/// <param name="Account">The account.</param>
/// <param name="Signing">Thumbprint of its signing key.</param>
/// <param name="Counter">The highest counter seen in its <see cref="AccountKeys"/>; 0 before the first.</param>
internal sealed record Contact(string Name, VaultAccount Account, ObjectHash Signing, long Counter)
{
    private const int MaxKeys = 100;

    /// <summary>
    /// The signing keys that the account had, newest first. Each was checked against the thumbprint in the invitation of its time. They
    /// verify older signatures of the contact, even if the vault later shows other keys.
    /// </summary>
    internal ImmutableArray<PublicJwk> Keys { get; init; } = [];

    /// <summary>The key with the thumbprint <see cref="Signing"/>; null before this device has seen it.</summary>
    internal PublicJwk? SigningKey => Keys.FirstOrDefault(key => key.Thumbprint == Signing);

    /// <summary>Returns the contact with these checked keys remembered. From then on, the vault cannot show older ones.</summary>
    internal Contact Saw(AccountKeys keys) =>
        keys.Account != Account || keys.Signing.Thumbprint != Signing
            ? this
            : this with
            {
                Counter = Math.Max(Counter, keys.Counter),
                Keys = SigningKey is null ? [keys.Signing, .. Keys.Take(MaxKeys - 1)] : Keys,
            };

    /// <summary>Returns the contact with a new invitation. The counter begins again only if the signing key is another one.</summary>
    internal Contact Invite(string name, ObjectHash signing) =>
        this with
        {
            Name = name,
            Signing = signing,
            Counter = signing == Signing ? Counter : 0,
        };

    /// <summary>Checks keys that the vault gave for this contact.</summary>
    /// <exception cref="VaultFormatException">
    /// The keys belong to another account, have another signing key, or are older than those seen before.
    /// </exception>
    internal AccountKeys Check(string jws)
    {
        var keys = AccountKeys.Verify(jws);
        if (keys.Account != Account || keys.Signing.Thumbprint != Signing)
        {
            throw new VaultFormatException("keys.signing", "the key in the contact's invitation");
        }

        return keys.Counter >= Counter ? keys : throw new VaultFormatException("keys.counter", $"at least {Counter}, as seen before");
    }

    internal void Write(Utf8JsonWriter json)
    {
        json.WriteString("name", Name);
        Account.Write(json);
        json.WriteHash("signing", Signing);
        json.WriteNumber("counter", Counter);
        if (!Keys.IsEmpty)
        {
            json.WriteList("keys", Keys, key => key.Write(json));
        }
    }

    internal static Contact Read(JsonFields fields) =>
        new(fields.Text("name", Card.MaxNameLength), VaultAccount.Read(fields), fields.Hash("signing"), fields.Number("counter", 0))
        {
            Keys = fields.OptionalList("keys", MaxKeys, PublicJwk.ReadPoint),
        };
}
