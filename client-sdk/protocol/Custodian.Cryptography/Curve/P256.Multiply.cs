using System.Runtime.CompilerServices;

namespace Custodian.Cryptography;

/// <content>
/// Multiplication by a secret scalar, and keys of the runtime. iOS and Android import a private key only together with its public point.
/// So the runtime cannot multiply there, and <see cref="ScalarMultiplication"/> does it on every system.
/// </content>
internal static partial class P256
{
    // G of SP 800-186 section 3.2.1.3, uncompressed.
    private static readonly byte[] Generator = Convert.FromHexString(
        "04"
            + "6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296"
            + "4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5"
    );

    /// <summary>x(scalar * lift_x(x)). Constant time in the scalar.</summary>
    /// <exception cref="ArgumentException">
    /// The scalar is not in 1..q-1, <paramref name="x32"/> is not one that <see cref="TryLiftX"/> accepts, or the destination is not 32
    /// bytes.
    /// </exception>
    internal static void MultiplyX(ReadOnlySpan<byte> scalar32, ReadOnlySpan<byte> x32, Span<byte> resultX32)
    {
        Span<byte> point = stackalloc byte[PointSize];
        if (!TryLiftX(x32, point))
        {
            throw new ArgumentException("not the x-coordinate of a point", nameof(x32));
        }

        MultiplyPointX(scalar32, point, resultX32);
        CryptographicOperations.ZeroMemory(point);
    }

    /// <summary>x(scalar * point) for an uncompressed point, which may be secret too. Constant time in both.</summary>
    /// <exception cref="ArgumentException">The scalar is not in 1..q-1, or a length is wrong.</exception>
    /// <exception cref="CryptographicException">The point is not on the curve.</exception>
    internal static void MultiplyPointX(ReadOnlySpan<byte> scalar32, ReadOnlySpan<byte> point65, Span<byte> resultX32)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(resultX32.Length, WordSize, nameof(resultX32));
        Span<byte> product = stackalloc byte[PointSize];
        Multiply(scalar32, point65, product);
        product.Slice(1, WordSize).CopyTo(resultX32);
        CryptographicOperations.ZeroMemory(product);
        StackMemory.Scrub();
    }

    /// <summary>
    /// Imports a private scalar with its public point as a key of the runtime. The caller must dispose the key, and then overwrite the
    /// copies that the runtime leaves in memory (<see cref="FreedMemory"/>).
    /// </summary>
    /// <param name="create">The runtime's import, such as <see cref="ECDsa.Create(ECParameters)"/>.</param>
    /// <exception cref="ArgumentException">The scalar is not in 1..q-1.</exception>
    internal static TKey ImportPrivate<TKey>(ReadOnlySpan<byte> scalar32, Func<ECParameters, TKey> create)
    {
        Span<byte> point = stackalloc byte[PointSize];
        Multiply(scalar32, Generator, point);
        StackMemory.Scrub();
        return ImportPair(scalar32, point, create);
    }

    /// <summary>As <see cref="ImportPrivate"/>, for a key whose public point is known.</summary>
    /// <exception cref="CryptographicException">The runtime finds that the point is not that of the scalar.</exception>
    internal static TKey ImportPair<TKey>(ReadOnlySpan<byte> scalar32, ReadOnlySpan<byte> point65, Func<ECParameters, TKey> create)
    {
        ThrowUnlessScalar(scalar32);
        byte[] d = Pinned.Copy(scalar32);
        try
        {
            return create(PublicParameters(point65) with { D = d });
        }
        finally
        {
            CryptographicOperations.ZeroMemory(d);
        }
    }

    /// <summary>A public point as a key of the runtime that verifies; the caller disposes it.</summary>
    /// <exception cref="ArgumentException">Not 65 bytes that begin with 4.</exception>
    /// <exception cref="CryptographicException">The point is not on the curve.</exception>
    internal static ECDsa ImportPublic(ReadOnlySpan<byte> point65) => ECDsa.Create(PublicParameters(point65));

    /// <summary>Writes a key's public point, SEC1 compressed.</summary>
    internal static void ExportPublic(ECDsa key, Span<byte> sec1)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(sec1.Length, CompressedSize, nameof(sec1));
        ECPoint point = key.ExportParameters(includePrivateParameters: false).Q;
        sec1[0] = (byte)(EvenPrefix | (point.Y![^1] & 1));
        point.X!.CopyTo(sec1[1..]);
    }

    private static ECParameters PublicParameters(ReadOnlySpan<byte> point65)
    {
        ThrowUnlessUncompressed(point65);
        ECPoint point = new() { X = point65.Slice(1, WordSize).ToArray(), Y = point65[(1 + WordSize)..].ToArray() };
        return new ECParameters { Curve = ECCurve.NamedCurves.nistP256, Q = point };
    }

    /// <summary>
    /// The caller scrubs the stack. A point off the curve may have a small order, and its multiple would betray the scalar.
    /// </summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Multiply(ReadOnlySpan<byte> scalar32, ReadOnlySpan<byte> point65, Span<byte> product65)
    {
        ThrowUnlessScalar(scalar32);
        ThrowUnlessUncompressed(point65);
        var point = ProjectivePoint.ReadUncompressed(point65, out ulong isOnCurve);
        if (isOnCurve == 0)
        {
            throw new CryptographicException("the point is not on the curve");
        }

        ScalarMultiplication.Write(scalar32, point, product65);
    }
}
