namespace Custodian.Vault.Protocol;

/// <summary>
/// The key of one version of one item (<c>dek</c>): 32 random bytes, new for each version. It encrypts nothing itself: other keys are
/// derived from it. Pinned, and zeroed on dispose.
/// </summary>
internal sealed class ItemKey : IDisposable
{
    internal const int Size = 32;

    private const string WrappedType = "vault-key+jwe";

    private readonly byte[] _key;

    private ItemKey(byte[] key) => _key = key;

    /// <summary>The commitment in the manifest. No other key has the same one.</summary>
    internal ObjectHash Commitment =>
        ObjectHash.TryRead(Expand("custodian/vault/v1 commitment"u8), out ObjectHash hash) ? hash : throw new InvalidOperationException();

    internal static ItemKey Draw()
    {
        byte[] key = Pinned.Bytes(Size);
        RandomNumberGenerator.Fill(key);
        return new ItemKey(key);
    }

    /// <summary>Takes a copy of the 32 bytes.</summary>
    internal static ItemKey Of(ReadOnlySpan<byte> key)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(key.Length, Size);
        return new ItemKey(Pinned.Copy(key));
    }

    /// <summary>Reads the field <c>dek</c>.</summary>
    internal static ItemKey Read(JsonFields fields) => new(fields.Secret("dek", Size, Size));

    /// <summary>Writes the field <c>dek</c>. The caller must encrypt the text.</summary>
    internal void Write(Utf8JsonWriter json) => json.WriteSecret("dek", _key);

    /// <summary>Wraps the key under the owner's symmetric key.</summary>
    internal string WrapForOwner(byte[] own) => Wrap(payload => Jwe.Seal(WrappedType, payload, own));

    /// <summary>Wraps the key for the reader of a grant.</summary>
    internal string WrapForReader(IPublicReadingKey reader, ObjectHash grant) =>
        Wrap(payload => Jwe.SealFor(WrappedType, payload, reader, grant));

    /// <summary>Unwraps one of the owner's own keys.</summary>
    /// <param name="jwe">The wrapped key.</param>
    /// <param name="own">The owner's symmetric key.</param>
    /// <param name="manifest">The manifest of the version that the key is for.</param>
    /// <exception cref="VaultFormatException">It is the key of another item or version.</exception>
    internal static ItemKey UnwrapOwn(string jwe, byte[] own, Manifest manifest) => Read(Jwe.Open(WrappedType, jwe, own), manifest);

    /// <summary>Unwraps the key of a grant.</summary>
    /// <param name="jwe">The wrapped key.</param>
    /// <param name="keys">The reader's keys, present and former.</param>
    /// <param name="grant">The hash of the grant.</param>
    /// <param name="manifest">The manifest that the grant names.</param>
    /// <exception cref="VaultFormatException">It is the key of another grant, item or version.</exception>
    internal static ItemKey UnwrapGranted(string jwe, IEnumerable<IPrivateReadingKey> keys, ObjectHash grant, Manifest manifest) =>
        Read(Jwe.OpenFor(WrappedType, jwe, keys, grant), manifest);

    /// <summary>The key of one ciphertext of the item's content.</summary>
    /// <param name="salt">The salt in the ciphertext's header, 32 bytes.</param>
    /// <param name="vault">The vault.</param>
    /// <param name="itemId">The item.</param>
    /// <returns>A pinned array, which the caller zeroes.</returns>
    internal byte[] ContentKey(ReadOnlySpan<byte> salt, VaultId vault, AttributeId itemId)
    {
        byte[] info = new LengthPrefixed("custodian/vault/v1 content").Lp(vault.Value).Raw(itemId.ToArray()).ToArray();
        byte[] key = Pinned.Bytes(Size);
        HKDF.DeriveKey(HashAlgorithmName.SHA256, _key, key, salt, info);
        return key;
    }

    /// <summary>The key of the item's card.</summary>
    /// <returns>A pinned array, which the caller zeroes.</returns>
    internal byte[] CardKey() => Expand("custodian/vault/v1 card"u8);

    public void Dispose() => CryptographicOperations.ZeroMemory(_key);

    /// <summary>Does not contain the key.</summary>
    public override string ToString() => "[attribute key]";

    private static ItemKey Read(byte[] payload, Manifest manifest)
    {
        try
        {
            ItemKey key = JsonFields.Read(payload, WrappedType, Read);
            if (key.Commitment == manifest.Commitment)
            {
                return key;
            }

            key.Dispose();
            throw new VaultFormatException(WrappedType, "the key that the attribute's manifest commits to");
        }
        finally
        {
            CryptographicOperations.ZeroMemory(payload);
        }
    }

    private string Wrap(Func<byte[], string> seal)
    {
        byte[] payload = JsonText.Write(Write);
        try
        {
            return seal(payload);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(payload);
        }
    }

    private byte[] Expand(ReadOnlySpan<byte> label)
    {
        byte[] output = Pinned.Bytes(Size);
        HKDF.Expand(HashAlgorithmName.SHA256, _key, output, label);
        return output;
    }
}
