namespace Custodian.Vault.Protocol;

/// <summary>An account's hybrid key. It is derived for each use, so the keyring needs no field for it (hybrid.md, section 2).</summary>
/// <param name="own">
/// The keyring's <see cref="Keyring.Own"/>, or a former one. The keyring must not be disposed before this key is used.
/// </param>
/// <param name="vault">The vault's name.</param>
internal sealed class HybridPrivateKey(byte[] own, VaultId vault) : IPrivateReadingKey
{
    internal HybridPublicKey DerivePublic()
    {
        using XWing key = Derive();
        return new HybridPublicKey(key.PublicKey);
    }

    public byte[]? TryOpen(string type, string jwe, JoseHeader header)
    {
        using XWing? key = header.Algorithm == HybridJwe.Algorithm ? Derive() : null;
        return key is not null && new HybridPublicKey(key.PublicKey).Thumbprint == header.Recipient ? HybridJwe.Open(type, jwe, key) : null;
    }

    private XWing Derive()
    {
        using var seed = new StackSecret(stackalloc byte[XWing.SecretSize]);
        byte[] info = new LengthPrefixed("custodian/vault/v1 hybrid key").Lp(vault.Value).ToArray();
        HKDF.DeriveKey(HashAlgorithmName.SHA256, own, seed.Span, salt: default, info);
        return new XWing(seed.Span);
    }
}
