namespace Custodian.Vault.Protocol;

/// <summary>
/// The owner key of the custodians' present record, encrypted under the root that this record holds (docs/spec/new-key.md, section 7).
/// With it, somebody who has the root can choose a new secret.
/// </summary>
/// <param name="Account">The account that keeps the slot.</param>
/// <param name="Change">The hash of the Change that was the last one when the slot was signed.</param>
/// <param name="Set">The record's set, with any <c>.again-N</c>.</param>
/// <param name="Record">The record that the owner key belongs to.</param>
/// <param name="Key">The owner key as a JWE.</param>
internal sealed record OwnerSlot(VaultAccount Account, ObjectHash Change, SetId Set, RecordId Record, string Key)
{
    internal const string Type = "vault-owner-slot+jws";
    internal const string KeyType = "vault-owner-key+jwe";

    /// <summary>The longest JWS. It is ASCII, so this counts bytes and characters.</summary>
    internal const int MaxLength = 4 * 1024;

    /// <summary>The length of an owner key in bytes.</summary>
    internal const int KeySize = 32;

    /// <summary>Encrypts an owner key under the root. The caller zeroes both.</summary>
    internal static OwnerSlot Seal(
        VaultAccount account,
        ObjectHash change,
        SetId set,
        RecordId record,
        ReadOnlySpan<byte> root,
        ReadOnlySpan<byte> ownerKey
    )
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(ownerKey.Length, KeySize, nameof(ownerKey));
        byte[] key = DeriveKey(root, account, set, record);
        try
        {
            return new OwnerSlot(account, change, set, record, DirectJwe.Seal(KeyType, ownerKey, key));
        }
        finally
        {
            CryptographicOperations.ZeroMemory(key);
        }
    }

    /// <summary>Checks the signature and the form. The caller must compare <see cref="Set"/> and <see cref="Record"/>.</summary>
    /// <exception cref="VaultFormatException">It is no owner slot of this account, or not signed by this key.</exception>
    internal static OwnerSlot Verify(string jws, VaultAccount account, PublicJwk owner)
    {
        byte[] payload =
            jws.Length <= MaxLength ? Jws.Verify(Type, jws, owner) : throw new VaultFormatException("slot", $"at most {MaxLength} bytes");
        return Jws.Read(payload, "slot", fields =>
            VaultAccount.Read(fields) == account ? Read(fields, account) : throw fields.Wrong("sub", "the account of the access token")
        );
    }

    /// <summary>Derives the key that encrypts the owner key.</summary>
    /// <returns>A pinned array, which the caller zeroes.</returns>
    internal static byte[] DeriveKey(ReadOnlySpan<byte> root, VaultAccount account, SetId set, RecordId record)
    {
        byte[] key = Pinned.Bytes(KeySize);
        byte[] info = new LengthPrefixed("custodian/vault/v1 owner key")
            .Lp(account.Vault.Value)
            .Lp(account.Issuer)
            .Lp(account.Subject)
            .Lp(set.Value)
            .ToArray();
        HKDF.DeriveKey(HashAlgorithmName.SHA256, root, key, record.ToArray(), info);
        return key;
    }

    /// <summary>The JWS for PutSlot.</summary>
    internal string Sign(PrivateJwk signing) => Jws.Sign(Type, signing, json =>
        {
            Account.Write(json);
            json.WriteHash("change", Change);
            json.WriteString("set", Set.Value);
            json.WriteString("record", Base64Text.Encode(Record.ToArray()));
            json.WriteString("key", Key);
        });

    /// <summary>Decrypts the owner key.</summary>
    /// <returns>32 pinned bytes, which the caller zeroes; null if the slot holds no owner key under this root.</returns>
    internal byte[]? Open(ReadOnlySpan<byte> root)
    {
        byte[] key = DeriveKey(root, Account, Set, Record);
        byte[]? opened = DirectJwe.Open(Key, key);
        CryptographicOperations.ZeroMemory(key);
        if (opened is { Length: KeySize })
        {
            return opened;
        }

        CryptographicOperations.ZeroMemory(opened);
        return null;
    }

    private static OwnerSlot Read(JsonFields fields, VaultAccount account)
    {
        ObjectHash change = fields.Hash("change");
        SetId set = SetId.TryParse(fields.Text("set", DnsLikeName.MaxLength), out SetId name)
            ? name
            : throw fields.Wrong("set", DnsLikeName.Form);
        var record = RecordId.Read(fields.Bytes("record", RecordId.Size));
        string key = fields.Text("key", MaxLength);
        return JoseHeader.ReadEncrypted(key, KeyType) == new JoseHeader(DirectJwe.Algorithm, null, null)
            ? new OwnerSlot(account, change, set, record, key)
            : throw fields.Wrong("key", "encrypted under a symmetric key");
    }
}
