namespace Custodian.Cryptography;

/// <summary>
/// Shamir's secret sharing over GF(2^8), each byte on its own (protocol.md section 4). Indexes are public, 1 to 255 and distinct. The
/// shares follow each other in one span, in the order of their indexes. Each is as long as the secret. No branch and no address depends on
/// a byte of the secret, of a share or of a coefficient. An argument outside its form causes an <see cref="ArgumentException"/>.
/// </summary>
internal static class Shamir
{
    /// <summary>Splits the secret, so that any <paramref name="threshold"/> shares give it back and fewer say nothing.</summary>
    internal static void Split(ReadOnlySpan<byte> secret, int threshold, ReadOnlySpan<byte> indexes, Span<byte> shares)
    {
        CheckThreshold(threshold, indexes);
        byte[] coefficients = Pinned.Bytes(secret.Length * (threshold - 1));
        try
        {
            RandomNumberGenerator.Fill(coefficients);
            Split(secret, threshold, coefficients, indexes, shares);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(coefficients);
        }
    }

    /// <summary>Splits with given coefficients: for each byte of the secret, those of x^1 to x^(threshold-1).</summary>
    internal static void Split(
        ReadOnlySpan<byte> secret,
        int threshold,
        ReadOnlySpan<byte> coefficients,
        ReadOnlySpan<byte> indexes,
        Span<byte> shares
    )
    {
        CheckThreshold(threshold, indexes);
        CheckShares(indexes, shares, secret);
        int degree = threshold - 1;
        ArgumentOutOfRangeException.ThrowIfNotEqual(coefficients.Length, secret.Length * degree, nameof(coefficients));
        for (int i = 0; i < indexes.Length; i++)
        {
            for (int at = 0; at < secret.Length; at++)
            {
                shares[(i * secret.Length) + at] = Evaluate(secret[at], coefficients.Slice(at * degree, degree), indexes[i]);
            }
        }
    }

    /// <summary>Recovers the secret from as many shares as its threshold. A false share gives another value, and no error.</summary>
    internal static void Combine(ReadOnlySpan<byte> indexes, ReadOnlySpan<byte> shares, Span<byte> secret) =>
        Interpolate(indexes, shares, 0, secret);

    /// <summary>The value at <paramref name="x"/> of the polynomial through these shares: the share that this index must have.</summary>
    internal static void Interpolate(ReadOnlySpan<byte> indexes, ReadOnlySpan<byte> shares, byte x, Span<byte> value)
    {
        CheckShares(indexes, shares, value);
        value.Clear();
        for (int i = 0; i < indexes.Length; i++)
        {
            byte weight = LagrangeWeight(indexes, indexes[i], x);
            for (int at = 0; at < value.Length; at++)
            {
                value[at] ^= Gf256.Multiply(shares[(i * value.Length) + at], weight);
            }
        }
    }

    /// <summary>constant + c_1 x + c_2 x^2 + ..., by Horner's rule.</summary>
    private static byte Evaluate(byte constant, ReadOnlySpan<byte> coefficients, byte x)
    {
        byte sum = 0;
        for (int i = coefficients.Length - 1; i >= 0; i--)
        {
            sum ^= coefficients[i];
            sum = Gf256.Multiply(sum, x);
        }

        sum ^= constant;
        return sum;
    }

    /// <summary>The product of (x - other) / (index - other) over the other indexes.</summary>
    private static byte LagrangeWeight(ReadOnlySpan<byte> indexes, byte index, byte x)
    {
        byte numerator = 1;
        byte denominator = 1;
        foreach (byte other in indexes)
        {
            if (other != index)
            {
                numerator = Gf256.Multiply(numerator, (byte)(x ^ other));
                denominator = Gf256.Multiply(denominator, (byte)(index ^ other));
            }
        }

        return Gf256.Multiply(numerator, Gf256.Invert(denominator));
    }

    private static void CheckThreshold(int threshold, ReadOnlySpan<byte> indexes)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(threshold, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(threshold, indexes.Length);
    }

    private static void CheckShares(ReadOnlySpan<byte> indexes, ReadOnlySpan<byte> shares, ReadOnlySpan<byte> secret)
    {
        if (shares.IsEmpty || shares.Length != indexes.Length * secret.Length || shares.Overlaps(secret))
        {
            throw new ArgumentException("each index needs a share of the secret's length, in memory of its own", nameof(shares));
        }

        for (int i = 0; i < indexes.Length; i++)
        {
            // The share with the index 0 would be the secret.
            if (indexes[i] == 0 || indexes[..i].Contains(indexes[i]))
            {
                throw new ArgumentException("indexes are 1 to 255 and distinct", nameof(indexes));
            }
        }
    }
}
