namespace Custodian.Vault.Protocol;

/// <summary>The key with which others encrypt for an account, so that a quantum computer cannot read it later (hybrid.md).</summary>
internal sealed class HybridPublicKey : IPublicReadingKey
{
    /// <summary>A thumbprint begins with so many zero bytes. So a grant shows which kind of key it was for.</summary>
    private const int Zeros = 8;

    internal HybridPublicKey(byte[] bytes)
    {
        _ = ObjectHash.TryRead([.. new byte[Zeros], .. SHA256.HashData(bytes)[..^Zeros]], out ObjectHash thumbprint);
        (Bytes, Thumbprint) = (bytes, thumbprint);
    }

    public ObjectHash Thumbprint { get; }

    internal byte[] Bytes { get; }

    internal static bool IsThumbprintOfOne(ObjectHash thumbprint) => !thumbprint.ToArray().AsSpan(..Zeros).ContainsAnyExcept((byte)0);

    /// <summary>Reads a key, and tries it. So encrypting for it cannot fail later.</summary>
    /// <exception cref="VaultFormatException">It has the wrong length, or is invalid.</exception>
    internal static HybridPublicKey Read(JsonFields fields, string name)
    {
        byte[] bytes = fields.Bytes(name, XWing.PublicKeySize);
        bool isValid = XWing.Encapsulate(bytes, stackalloc byte[XWing.SecretSize]) is not null;
        return isValid ? new HybridPublicKey(bytes) : throw fields.Wrong(name, "a valid public key of MLKEM768-X25519");
    }

    public string Seal(string type, byte[] payload, ObjectHash? grant) => HybridJwe.Seal(type, payload, this, grant);
}
