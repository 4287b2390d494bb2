namespace Custodian.Vault.Protocol;

/// <summary>A private key as JWK. Pinned, and zeroed on dispose. Its text is never copied into a string.</summary>
internal sealed class PrivateJwk : IDisposable
{
    // One prime, exponent or coefficient of an RSA key of 4096 bits.
    private const int MaxPrimeSize = PublicJwk.MaxRsaBits / 16;

    private readonly byte[] _json;

    private PrivateJwk(PublicJwk publicKey, byte[] json) => (Public, _json) = (publicKey, json);

    internal PublicJwk Public { get; }

    /// <summary>A new P-256 key.</summary>
    internal static PrivateJwk GeneratePoint()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        byte[] secret = key.ExportParameters(includePrivateParameters: true).D!;
        try
        {
            return OfPoint(PublicJwk.Of(key), secret);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(secret);
            FreedMemory.Wipe();
        }
    }

    /// <summary>A new key with which others encrypt for the account.</summary>
    /// <param name="rsaBits">The length of an RSA key, 2048 to 4096; 0 for P-256.</param>
    internal static PrivateJwk GenerateReading(int rsaBits) => rsaBits == 0 ? GeneratePoint() : GenerateRsa(rsaBits);

    /// <summary>A new RSA key. This can take seconds.</summary>
    /// <param name="bits">2048 to 4096.</param>
    internal static PrivateJwk GenerateRsa(int bits)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(bits, PublicJwk.MinRsaBits);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(bits, PublicJwk.MaxRsaBits);
        using var key = RSA.Create(bits);
        RSAParameters secret = key.ExportParameters(includePrivateParameters: true);
        var publicKey = PublicJwk.Of(key);
        try
        {
            return new PrivateJwk(
                publicKey,
                JsonText.Write(json =>
                {
                    publicKey.Write(json);
                    json.WriteSecret("d", secret.D);
                    json.WriteSecret("p", secret.P);
                    json.WriteSecret("q", secret.Q);
                    json.WriteSecret("dp", secret.DP);
                    json.WriteSecret("dq", secret.DQ);
                    json.WriteSecret("qi", secret.InverseQ);
                })
            );
        }
        finally
        {
            Zero(secret);
            FreedMemory.Wipe();
        }
    }

    internal static PrivateJwk Read(JsonFields fields)
    {
        var publicKey = PublicJwk.Read(fields);
        RSAParameters parameters = ReadSecrets(fields, publicKey.IsRsa);
        Zero(parameters);
        return new PrivateJwk(publicKey, fields.RawText());
    }

    /// <summary>A copy that is disposed separately.</summary>
    internal PrivateJwk Copy() => new(Public, Pinned.Copy(_json));

    /// <summary>Writes the key as the next value.</summary>
    internal void Write(Utf8JsonWriter json) => json.WriteRawValue(_json, skipInputValidation: true);

    /// <summary>Opens the key as a .NET key for signing. The caller disposes it.</summary>
    /// <exception cref="CryptographicException">It is no P-256 key.</exception>
    internal ECDsa OpenForSigning() => Open(d => P256.ImportPrivate(d));

    /// <summary>Opens the key as a .NET key for decryption. The caller disposes it.</summary>
    /// <exception cref="CryptographicException">The numbers of the key contradict each other.</exception>
    internal AsymmetricAlgorithm OpenForDecryption() => Public.IsRsa ? OpenRsa() : Open(d => ImportAgreement(d));

    public void Dispose() => CryptographicOperations.ZeroMemory(_json);

    /// <summary>Does not contain the key.</summary>
    public override string ToString() => "[private key]";

    private static PrivateJwk OfPoint(PublicJwk publicKey, byte[] scalar) =>
        new(
            publicKey,
            JsonText.Write(json =>
            {
                publicKey.Write(json);
                json.WriteSecret("d", scalar);
            })
        );

    private static ECDiffieHellman ImportAgreement(byte[] scalar) =>
        ECDiffieHellman.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = scalar });

    private T Open<T>(Func<byte[], T> import)
    {
        RSAParameters secrets = ReadOwnSecrets();
        try
        {
            return import(secrets.D!);
        }
        finally
        {
            Zero(secrets);
            FreedMemory.Wipe();
        }
    }

    private RSA OpenRsa()
    {
        RSAParameters secrets = ReadOwnSecrets();
        try
        {
            return RSA.Create(Public.Complete(secrets));
        }
        finally
        {
            Zero(secrets);
            FreedMemory.Wipe();
        }
    }

    private RSAParameters ReadOwnSecrets() => JsonFields.Read(_json, "key", fields =>
        {
            PublicJwk.Read(fields);
            return ReadSecrets(fields, Public.IsRsa);
        });

    private static RSAParameters ReadSecrets(JsonFields fields, bool isRsa) =>
        isRsa
            ? new RSAParameters
            {
                D = fields.Secret("d", 2 * MaxPrimeSize / 2, 2 * MaxPrimeSize),
                P = fields.Secret("p", MaxPrimeSize / 2, MaxPrimeSize),
                Q = fields.Secret("q", MaxPrimeSize / 2, MaxPrimeSize),
                DP = fields.Secret("dp", MaxPrimeSize / 2, MaxPrimeSize),
                DQ = fields.Secret("dq", MaxPrimeSize / 2, MaxPrimeSize),
                InverseQ = fields.Secret("qi", MaxPrimeSize / 2, MaxPrimeSize),
            }
            : new RSAParameters { D = fields.Secret("d", P256.WordSize, P256.WordSize) };

    private static void Zero(RSAParameters secrets)
    {
        foreach (byte[]? part in (byte[]?[])[secrets.D, secrets.P, secrets.Q, secrets.DP, secrets.DQ, secrets.InverseQ])
        {
            CryptographicOperations.ZeroMemory(part);
        }
    }
}
