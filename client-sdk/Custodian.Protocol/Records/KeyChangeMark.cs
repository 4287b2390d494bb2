namespace Custodian.Protocol;

/// <summary>
/// The second half of a new record's salt (protocol.md section 5). It is random, unless the record replaces another one and may hold
/// another private key: then it is a MAC under the replaced record's owner key. Whoever opens the older record has that key, and learns
/// that the newer record must not be removed. To everybody else the salt looks random.
/// </summary>
internal static class KeyChangeMark
{
    private const int Size = Limits.NewSaltSize / 2;

    /// <summary>The salt of a record that replaces none, or keeps the private key.</summary>
    internal static byte[] UnmarkedSalt() => RandomNumberGenerator.GetBytes(Limits.NewSaltSize);

    /// <summary>The salt of a record that replaces another one and may hold another private key.</summary>
    /// <param name="record">The new record.</param>
    /// <param name="replacedOwner">The private owner key of the replaced one.</param>
    internal static byte[] MarkedSalt(RecordId record, ReadOnlySpan<byte> replacedOwner) =>
        MarkedSalt(record, RandomNumberGenerator.GetBytes(Size), replacedOwner);

    /// <summary>The same salt for the same random half, 16 bytes.</summary>
    internal static byte[] MarkedSalt(RecordId record, ReadOnlySpan<byte> random, ReadOnlySpan<byte> replacedOwner)
    {
        byte[] mac = HMACSHA256.HashData(replacedOwner, [.. "custodian/v1 other key"u8, .. record.ToArray(), .. random]);
        return [.. random, .. mac.AsSpan(0, Size)];
    }

    /// <summary>Whether a record replaced an older one, and may hold another private key.</summary>
    /// <param name="newer">The record.</param>
    /// <param name="olderOwner">The private owner key of the older one.</param>
    internal static bool IsIn(Header newer, ReadOnlySpan<byte> olderOwner)
    {
        ReadOnlySpan<byte> salt = newer.Kdf.Salt.AsSpan();
        return salt.Length == Limits.NewSaltSize
            && CryptographicOperations.FixedTimeEquals(salt, MarkedSalt(newer.RecordId, salt[..Size], olderOwner));
    }
}
