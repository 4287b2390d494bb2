using Org.BouncyCastle.Crypto.Digests;
using Org.BouncyCastle.Crypto.Kems;
using Org.BouncyCastle.Crypto.Parameters;
using Org.BouncyCastle.Math.EC.Rfc7748;

namespace Custodian.Vault.Protocol;

/// <summary>
/// A private key of the KEM MLKEM768-X25519, also called X-Wing (hybrid.md, section 2). Its secrets hold while ML-KEM or X25519 holds.
/// BouncyCastle has both parts, and this class joins them. Dispose zeroes the key, except for BouncyCastle's own copy of its ML-KEM part.
/// </summary>
internal sealed class XWing : IDisposable
{
    internal const int SecretSize = 32;
    internal const int PublicKeySize = 1184 + PointSize;
    internal const int EncapsulationSize = 1088 + PointSize;

    private const int PointSize = X25519.PointSize;
    private const int LatticeSeedSize = 64;

    private readonly byte[] _expanded = Pinned.Bytes(LatticeSeedSize + X25519.ScalarSize);
    private readonly MLKemPrivateKeyParameters _lattice;

    /// <summary>SHAKE256(seed) gives the seed of ML-KEM, and then the scalar of X25519.</summary>
    internal XWing(ReadOnlySpan<byte> seed)
    {
        var shake = new ShakeDigest(256);
        shake.BlockUpdate(seed);
        shake.OutputFinal(_expanded);
        byte[] latticeSeed = Pinned.Copy(_expanded.AsSpan(..LatticeSeedSize));
        _lattice = MLKemPrivateKeyParameters.FromSeed(Lattice, latticeSeed);
        CryptographicOperations.ZeroMemory(latticeSeed);
        _lattice.GetPublicKeyEncoded().CopyTo(PublicKey, 0);
        X25519.GeneratePublicKey(Scalar, PublicKey.AsSpan(^PointSize..));
    }

    internal byte[] PublicKey { get; } = new byte[PublicKeySize];

    private static MLKemParameters Lattice => MLKemParameters.ml_kem_768;

    private ReadOnlySpan<byte> Scalar => _expanded.AsSpan(LatticeSeedSize..);

    /// <summary>Draws a secret for the owner of a public key.</summary>
    /// <returns>The encapsulation; null if the key fails the check of FIPS 203, or has a point of small order.</returns>
    internal static byte[]? Encapsulate(byte[] publicKey, Span<byte> secret)
    {
        var lattice = new MLKemEncapsulator(Lattice);
        try
        {
            lattice.Init(MLKemPublicKeyParameters.FromEncoding(Lattice, publicKey[..^PointSize]));
        }
        catch (ArgumentException)
        {
            return null;
        }

        using var scalar = new StackSecret(stackalloc byte[X25519.ScalarSize]);
        using var both = new StackSecret(stackalloc byte[2 * SecretSize]);
        byte[] encapsulation = new byte[EncapsulationSize];
        RandomNumberGenerator.Fill(scalar.Span);
        lattice.Encapsulate(encapsulation.AsSpan(..^PointSize), both.Span[..SecretSize]);
        X25519.GeneratePublicKey(scalar.Span, encapsulation.AsSpan(^PointSize..));
        bool isValid = X25519.CalculateAgreement(scalar.Span, publicKey.AsSpan(^PointSize..), both.Span[SecretSize..]);
        Combine(both.Span, encapsulation, publicKey, secret);
        return isValid ? encapsulation : null;
    }

    /// <summary>A changed encapsulation gives another secret. Returns false if it has a point of small order.</summary>
    internal bool TryDecapsulate(ReadOnlySpan<byte> encapsulation, Span<byte> secret)
    {
        using var both = new StackSecret(stackalloc byte[2 * SecretSize]);
        var lattice = new MLKemDecapsulator(Lattice);
        lattice.Init(_lattice);
        lattice.Decapsulate(encapsulation[..^PointSize], both.Span[..SecretSize]);
        bool isValid = X25519.CalculateAgreement(Scalar, encapsulation[^PointSize..], both.Span[SecretSize..]);
        Combine(both.Span, encapsulation, PublicKey, secret);
        return isValid;
    }

    public void Dispose() => CryptographicOperations.ZeroMemory(_expanded);

    /// <summary>secret = SHA3-256(ML-KEM's secret || X25519's secret || the sender's point || the reader's point || label)</summary>
    private static void Combine(ReadOnlySpan<byte> both, ReadOnlySpan<byte> encapsulation, ReadOnlySpan<byte> publicKey, Span<byte> secret)
    {
        var hash = new Sha3Digest(256);
        hash.BlockUpdate(both);
        hash.BlockUpdate(encapsulation[^PointSize..]);
        hash.BlockUpdate(publicKey[^PointSize..]);
        hash.BlockUpdate(@"\.//^\"u8);
        hash.DoFinal(secret);
    }
}
