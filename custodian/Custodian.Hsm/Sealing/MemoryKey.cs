using Custodian.Cryptography;

namespace Custodian.Hsm.Sealing;

/// <summary>
/// A record's OPRF key k_i (protocol.md section 6) in this process's memory, for an HSM that cannot evaluate it. The caller's random
/// generator draws it, and OpenSSL multiplies in constant time. Then the key is zeroed. Secrets here are on the stack or in
/// pinned arrays. OpenSSL clears its own key, and <see cref="FreedMemory"/> overwrites what OpenSSL frees without clearing.
/// </summary>
internal static class MemoryKey
{
    public const int Length = 32;

    /// <summary>The order n of P-256's group.</summary>
    private static readonly byte[] Order = Convert.FromHexString("FFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551");

    /// <summary>Draws a key k. Writes x(k * point), the public point k * G and k itself. The caller seals k and zeroes it.</summary>
    /// <returns>The length of k.</returns>
    /// <exception cref="HsmException">The HSM's random bytes give no key, or the point is not on the curve (class Data).</exception>
    public static int Make(
        Action<Span<byte>> random,
        ReadOnlySpan<byte> point,
        Span<byte> evaluated,
        Span<byte> publicPoint,
        Span<byte> key
    )
    {
        var k = key[..Length];
        Draw(random, k);
        Multiply(k, point, evaluated, publicPoint);
        return Length;
    }

    /// <summary>Writes x(k * point).</summary>
    /// <exception cref="HsmException">The point is not on the curve, or the key is no key (class Data).</exception>
    public static void Evaluate(ReadOnlySpan<byte> key, ReadOnlySpan<byte> point, Span<byte> evaluated) =>
        Multiply(key, point, evaluated, publicPoint: default);

    /// <summary>Whether 32 bytes are a number in 1..n-1. Takes constant time, except for the result.</summary>
    internal static bool IsScalar(ReadOnlySpan<byte> key)
    {
        var (borrow, any) = (0, 0);
        for (var i = Length - 1; i >= 0; i--)
        {
            borrow = ((key[i] - Order[i] - borrow) >> 8) & 1;
            any |= key[i];
        }
        return (borrow & (any == 0 ? 0 : 1)) == 1;
    }

    // Numbers that are not below n are drawn again, so that all keys are equally likely. This happens once in four thousand million draws.
    private static void Draw(Action<Span<byte>> random, Span<byte> key)
    {
        const int tries = 8;
        for (var i = 0; i < tries; i++)
        {
            random(key);
            if (IsScalar(key))
            {
                return;
            }
        }
        throw new HsmException(
            HsmErrorClass.Fatal,
            0,
            "C_GenerateRandom",
            "The HSM's random number generator draws no numbers that are keys."
        );
    }

    private static void Multiply(ReadOnlySpan<byte> key, ReadOnlySpan<byte> point, Span<byte> evaluated, Span<byte> publicPoint)
    {
        var d = GC.AllocateUninitializedArray<byte>(Length, pinned: true);
        key.CopyTo(d);
        try
        {
            using var own = ECDiffieHellman.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = d });
            using var other = ECDiffieHellman.Create(PublicPoint.Read(point));
            DeriveInto(own, other, evaluated);
            if (!publicPoint.IsEmpty)
            {
                PublicPoint.Write(own).CopyTo(publicPoint);
            }
        }
        catch (CryptographicException e)
        {
            // OpenSSL's message says nothing about the key. The caller's point was wrong.
            throw new HsmException(HsmErrorClass.Data, 0, "evaluate", "The point is none of the curve, or the key is none.", e);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(d);
            FreedMemory.Wipe();
        }
    }

    // The runtime returns the result in an array of its own. The garbage collector has had no reason to move it meanwhile.
    private static void DeriveInto(ECDiffieHellman own, ECDiffieHellman other, Span<byte> evaluated)
    {
        using var publicKey = other.PublicKey;
        var x = own.DeriveRawSecretAgreement(publicKey);
        x.CopyTo(evaluated);
        CryptographicOperations.ZeroMemory(x);
    }
}
