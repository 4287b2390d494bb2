using System.Collections.Immutable;

namespace Custodian.Vault.Protocol;

/// <summary>
/// All keys and secrets of an account, encrypted under a key that is derived from the root. The secrets are pinned, and zeroed on
/// dispose.
/// </summary>
/// <param name="Counter">The counter of the Change that brought it.</param>
/// <param name="Own">The symmetric key that wraps the owner's item keys, 32 bytes.</param>
/// <param name="Signing">The key that signs for the account.</param>
/// <param name="Reading">The keys that decrypt objects from others, newest first. Former keys stay, for earlier grants.</param>
/// <param name="Contacts">The people and businesses that the owner knows.</param>
/// <param name="State">The hash over the account's content after that Change: <see cref="AccountState.Hash"/>.</param>
internal sealed record Keyring(
    long Counter,
    byte[] Own,
    PrivateJwk Signing,
    ImmutableArray<PrivateJwk> Reading,
    ImmutableArray<Contact> Contacts,
    ObjectHash State
) : IDisposable
{
    /// <summary>Former values of <see cref="Own"/>, newest first. Only consents from before a theft are encrypted under them.</summary>
    internal ImmutableArray<byte[]> FormerOwn { get; init; } = [];

    /// <summary>
    /// The former signing key, if it signed the Change that brought this keyring and with it the present signing key; else null.
    /// </summary>
    internal PublicJwk? FormerSigning { get; init; }

    /// <summary>The key that signed the Change that brought this keyring.</summary>
    internal PublicJwk ChangeSigning => FormerSigning ?? Signing.Public;

    /// <summary>The keys under which the owner's copies of consents can be encrypted.</summary>
    internal IEnumerable<byte[]> ConsentKeys => FormerOwn.Prepend(Own);

    /// <summary>All keys that decrypt objects from others: classical and hybrid, present and former.</summary>
    internal IEnumerable<IPrivateReadingKey> ReadingKeys(VaultId vault) =>
        [.. Reading, .. ConsentKeys.Select(own => new HybridPrivateKey(own, vault))];

    /// <summary>The largest keyring, in bytes of its padded JSON.</summary>
    internal const int MaxSize = 1 << 20;

    /// <summary>The shortest root, in bytes. The secret must be random: somebody could guess a passphrase offline.</summary>
    internal const int MinRootSize = 32;

    /// <summary>The most contacts that the format allows. Fewer fit into <see cref="MaxSize"/>.</summary>
    internal const int MaxContacts = 10_000;

    private const string Type = "vault-keyring+jwe";

    /// <summary>Derives the key of the keyring from the root.</summary>
    /// <returns>A pinned array, which the caller zeroes.</returns>
    internal static byte[] DeriveKey(ReadOnlySpan<byte> root, VaultId vault)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(root.Length, MinRootSize, nameof(root));
        byte[] key = Pinned.Bytes(ItemKey.Size);
        byte[] info = new LengthPrefixed("custodian/vault/v1 keyring").Lp(vault.Value).ToArray();
        HKDF.DeriveKey(HashAlgorithmName.SHA256, root, key, salt: default, info);
        return key;
    }

    /// <summary>Encrypts the keyring.</summary>
    /// <param name="key">From <see cref="DeriveKey"/>.</param>
    /// <exception cref="VaultFormatException">It has too many contacts to fit.</exception>
    internal string Seal(byte[] key)
    {
        byte[] keyring = JsonText.Write(json =>
        {
            json.WriteNumber("v", 1);
            json.WriteNumber("counter", Counter);
            json.WriteSecret("own", Own);
            if (!FormerOwn.IsEmpty)
            {
                json.WriteList("former", FormerOwn, own => json.WriteSecret("own", own));
            }

            json.WritePropertyName("signing");
            Signing.Write(json);
            if (FormerSigning is { } former)
            {
                json.WriteObject("former_signing", former.Write);
            }

            json.WriteStartArray("reading");
            foreach (PrivateJwk reading in Reading)
            {
                reading.Write(json);
            }

            json.WriteEndArray();
            json.WriteList("contacts", Contacts, contact => contact.Write(json));
            json.WriteHash("state", State);
        });
        return PaddedText.PaddedLength(keyring.Length) <= MaxSize
            ? PaddedText.Seal(keyring, padded => Jwe.Seal(Type, padded, key))
            : throw new VaultFormatException("keyring", $"at most {MaxSize} bytes");
    }

    /// <summary>Decrypts a keyring.</summary>
    /// <exception cref="VaultFormatException">The keyring was encrypted under another root, or was changed.</exception>
    internal static Keyring Open(string jwe, byte[] key) => PaddedText.Read(Jwe.Open(Type, jwe, key), "keyring", Read);

    /// <summary>Whether a keyring is encrypted under this key.</summary>
    internal static bool IsUnder(string jwe, byte[] key) => Jwe.IsUnder(Type, jwe, key);

    public void Dispose()
    {
        foreach (byte[] own in ConsentKeys)
        {
            CryptographicOperations.ZeroMemory(own);
        }

        Signing.Dispose();
        foreach (PrivateJwk reading in Reading)
        {
            reading.Dispose();
        }
    }

    /// <summary>Does not contain the keys.</summary>
    public override string ToString() => "[keyring]";

    private static Keyring Read(JsonFields fields)
    {
        fields.Version();
        return new Keyring(
            fields.Number("counter", 1),
            ReadOwn(fields),
            fields.Object("signing", PrivateJwk.Read),
            fields.List("reading", AccountKeys.MaxReadingKeys, PrivateJwk.Read),
            fields.List("contacts", MaxContacts, Contact.Read),
            fields.Hash("state")
        )
        {
            FormerOwn = fields.OptionalList("former", AccountKeys.MaxReadingKeys, ReadOwn),
            FormerSigning = fields.OptionalObject("former_signing", PublicJwk.ReadPoint),
        };
    }

    private static byte[] ReadOwn(JsonFields fields) => fields.Secret("own", ItemKey.Size, ItemKey.Size);
}
