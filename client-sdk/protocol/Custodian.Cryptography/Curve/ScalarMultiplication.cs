using System.Runtime.CompilerServices;

namespace Custodian.Cryptography;

/// <summary>
/// A secret scalar times a secret point, in windows of four bits. Every scalar takes the same additions, and every window reads the whole
/// table of multiples. The addition is complete, so a digit 0 and the point at infinity need no case of their own.
/// </summary>
internal static class ScalarMultiplication
{
    private const int Digits = 16;

    /// <summary>Writes scalar * point, uncompressed. Constant time. The caller scrubs the stack.</summary>
    /// <param name="scalar32">Big-endian.</param>
    [MethodImpl(MethodImplOptions.NoInlining)]
    internal static void Write(ReadOnlySpan<byte> scalar32, in ProjectivePoint point, Span<byte> product65)
    {
        Span<ProjectivePoint> multiples = stackalloc ProjectivePoint[Digits];
        multiples[0] = ProjectivePoint.Infinity;
        for (int i = 1; i < Digits; i++)
        {
            multiples[i] = multiples[i - 1] + point;
        }

        ProjectivePoint sum = ProjectivePoint.Infinity;
        foreach (byte digits in scalar32)
        {
            sum = AppendByte(sum, digits, multiples);
        }

        sum.WriteUncompressed(product65);
    }

    private static ProjectivePoint AppendByte(in ProjectivePoint sum, ulong digits, ReadOnlySpan<ProjectivePoint> multiples) =>
        (sum.Times16() + Choose(digits >> 4, multiples)).Times16() + Choose(digits & 15, multiples);

    /// <summary>An index would tell the digit to the processor's cache.</summary>
    private static ProjectivePoint Choose(ulong digit, ReadOnlySpan<ProjectivePoint> multiples)
    {
        ProjectivePoint chosen = default;
        for (int i = 0; i < Digits; i++)
        {
            chosen = ProjectivePoint.Select(Limb.IsZero(digit ^ (ulong)i), multiples[i], chosen);
        }

        return chosen;
    }
}
