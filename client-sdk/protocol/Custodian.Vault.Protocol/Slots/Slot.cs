namespace Custodian.Vault.Protocol;

/// <summary>What a slot holds. The vault stores these numbers.</summary>
internal enum SlotKind
{
    /// <summary>The root under one passkey (docs/spec/passkeys.md, section 2).</summary>
    Passkey = 0,

    /// <summary>An <see cref="OwnerSlot"/>.</summary>
    OwnerKey = 1,

    /// <summary>A <see cref="SheetPass"/>.</summary>
    Pass = 2,

    /// <summary>A <see cref="HybridKeySlot"/>.</summary>
    HybridKey = 3,
}

/// <summary>A small signed object beside an account's chain of Changes, as far as the vault needs to know it.</summary>
/// <param name="Id">The hash of the payload. The hash of the JWS would not do: anybody can turn an ECDSA signature into a second one.</param>
/// <param name="Change">The hash of the Change that was the last one when the slot was signed.</param>
/// <param name="Kind">What it holds.</param>
internal sealed record Slot(ObjectHash Id, ObjectHash Change, SlotKind Kind)
{
    internal const string Type = "vault-slot+jws";
    internal const string RootType = "vault-root+jwe";

    /// <summary>The longest JWS. It is ASCII, so this counts bytes and characters.</summary>
    internal const int MaxLength = 32 * 1024;

    private const int MinCredentialBytes = 16;
    private const int MaxCredentialBytes = 1023;
    private const int SaltBytes = 32;
    private const int MaxNameLength = 100;

    /// <summary>See <see cref="SheetPass.KeyHash"/>; null for the other kinds.</summary>
    internal ObjectHash? PassKey { get; private init; }

    /// <summary>Checks a slot of any kind.</summary>
    /// <exception cref="VaultFormatException">It is no slot of this account, or not signed by this key.</exception>
    internal static Slot Verify(string jws, VaultAccount account, PublicJwk owner)
    {
        if (jws.Length > MaxLength)
        {
            throw new VaultFormatException("slot", $"at most {MaxLength} bytes");
        }

        if (JoseHeader.IsSignedAs(jws, OwnerSlot.Type, Type))
        {
            ObjectHash change = OwnerSlot.Verify(jws, account, owner).Change;
            return new Slot(ObjectHash.Of(Jws.ReadUnverified(OwnerSlot.Type, jws)), change, SlotKind.OwnerKey);
        }

        if (JoseHeader.IsSignedAs(jws, SheetPass.Type, Type))
        {
            var pass = SheetPass.Verify(jws, account, owner);
            return new Slot(SheetPass.IdOf(jws), pass.Change, SlotKind.Pass) { PassKey = pass.KeyHash };
        }

        if (JoseHeader.IsSignedAs(jws, HybridKeySlot.Type, Type))
        {
            return new Slot(HybridKeySlot.IdOf(jws), HybridKeySlot.Verify(jws, account, owner).Change, SlotKind.HybridKey);
        }

        byte[] payload = Jws.Verify(Type, jws, owner);
        return Jws.Read(payload, "slot", fields =>
        {
            if (VaultAccount.Read(fields) != account)
            {
                throw fields.Wrong("sub", "the account of the access token");
            }

            CheckPasskey(fields);
            return new Slot(ObjectHash.Of(payload), fields.Hash("change"), SlotKind.Passkey);
        });
    }

    /// <summary>Checks the form of the fields that only devices use.</summary>
    private static void CheckPasskey(JsonFields fields)
    {
        if (fields.Bytes("credential").Length is < MinCredentialBytes or > MaxCredentialBytes)
        {
            throw fields.Wrong("credential", $"{MinCredentialBytes} to {MaxCredentialBytes} bytes in base64url");
        }

        fields.Bytes("salt", SaltBytes);
        fields.Text("name", MaxNameLength);
        fields.Time("time");
        if (JoseHeader.ReadEncrypted(fields.Text("root", MaxLength), RootType) != new JoseHeader(DirectJwe.Algorithm, null, null))
        {
            throw fields.Wrong("root", "encrypted under a symmetric key");
        }
    }
}
