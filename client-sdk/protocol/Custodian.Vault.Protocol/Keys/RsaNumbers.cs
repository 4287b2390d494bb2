namespace Custodian.Vault.Protocol;

/// <summary>The private numbers of an RSA key in a JWK (RFC 7518, section 6.3.2).</summary>
/// <remarks>
/// The RFC forbids leading zeros, and browsers refuse them. .NET wants each number at its full length: that of the modulus for <c>d</c>,
/// and half of it for the others. Stored keyrings have keys in both forms, so both are read, and a stored key is never written again.
/// New keys have only numbers that are the same in both forms.
/// </remarks>
internal static class RsaNumbers
{
    private const int MaxSize = PublicJwk.MaxRsaBits / 8;

    /// <summary>Whether no number begins with a zero byte. This holds for more than nine of ten keys.</summary>
    internal static bool HaveFullLength(RSAParameters key) => SecretsOf(key).All(number => number is [not 0, ..]);

    internal static void Write(Utf8JsonWriter json, RSAParameters key)
    {
        json.WriteSecret("d", key.D);
        json.WriteSecret("p", key.P);
        json.WriteSecret("q", key.Q);
        json.WriteSecret("dp", key.DP);
        json.WriteSecret("dq", key.DQ);
        json.WriteSecret("qi", key.InverseQ);
    }

    /// <summary>Reads the numbers, with or without leading zeros.</summary>
    /// <param name="size">The length of the modulus, in bytes.</param>
    /// <returns>The numbers at their full length, in pinned arrays that the caller zeroes.</returns>
    internal static RSAParameters Read(JsonFields fields, int size)
    {
        int half = (size + 1) / 2;
        return new RSAParameters
        {
            D = Pad(fields.Secret("d", 1, MaxSize), size),
            P = OfHalf("p"),
            Q = OfHalf("q"),
            DP = OfHalf("dp"),
            DQ = OfHalf("dq"),
            InverseQ = OfHalf("qi"),
        };

        byte[] OfHalf(string name) => Pad(fields.Secret(name, 1, MaxSize / 2), half);
    }

    internal static void Zero(RSAParameters key)
    {
        foreach (byte[]? number in SecretsOf(key))
        {
            CryptographicOperations.ZeroMemory(number);
        }
    }

    private static byte[]?[] SecretsOf(RSAParameters key) => [key.D, key.P, key.Q, key.DP, key.DQ, key.InverseQ];

    private static byte[] Pad(byte[] number, int size)
    {
        byte[] padded = Pinned.Bytes(Math.Max(size, number.Length));
        number.CopyTo(padded, padded.Length - number.Length);
        CryptographicOperations.ZeroMemory(number);
        return padded;
    }
}
