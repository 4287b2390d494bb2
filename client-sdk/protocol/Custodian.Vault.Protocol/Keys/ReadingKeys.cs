namespace Custodian.Vault.Protocol;

/// <summary>A key for which others encrypt: a <see cref="PublicJwk"/>, or a <see cref="HybridPublicKey"/>.</summary>
internal interface IPublicReadingKey
{
    /// <summary>The <c>kid</c> of its JWEs, and the <c>reader.key</c> of its grants.</summary>
    ObjectHash Thumbprint { get; }

    /// <summary>See <see cref="Jwe.SealFor"/>.</summary>
    string Seal(string type, byte[] payload, ObjectHash? grant);
}

/// <summary>The private half of an <see cref="IPublicReadingKey"/>.</summary>
internal interface IPrivateReadingKey
{
    /// <summary>See <see cref="Jwe.OpenFor"/>. Returns null if the header names another key.</summary>
    byte[]? TryOpen(string type, string jwe, JoseHeader header);
}
