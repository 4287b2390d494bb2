using System.Security.Cryptography;
using Custodian.Cli.Secrets;

namespace Custodian.Cli.State.Keys;

/// <summary>
/// Tells whether a file is the key that a record holds, without the secret: HMAC-SHA-256(owner key, record_id ‖ key). It is kept beside
/// the owner key. A device that has no owner key for the record uses a random salt in its place.
/// </summary>
/// <param name="Mac">In hexadecimal digits.</param>
/// <param name="Salt">In hexadecimal digits; null if the owner key was used.</param>
internal sealed record KeyMac(string Mac, string? Salt)
{
    private const int Size = 32;

    /// <summary>Whether a key may get a MAC. Somebody who copies the state folder could test guesses against it.</summary>
    internal static bool IsSafeFor(ReadOnlySpan<byte> key) => key.Length >= Size && !PlainText.IsIn(key);

    /// <param name="ownerKey">The record's owner key; null if this device does not keep it.</param>
    internal static KeyMac Of(RecordId record, SecretBytes? ownerKey, ReadOnlySpan<byte> key)
    {
        string? salt = ownerKey is null ? RandomNumberGenerator.GetHexString(2 * Size, lowercase: true) : null;
        return new KeyMac(Compute(record, salt, ownerKey, key), salt);
    }

    /// <summary>Reads the text of <see cref="ToText"/>; null if it is damaged.</summary>
    internal static KeyMac? Parse(string text) =>
        text.TrimEnd().Split(' ') is { Length: 1 or 2 } parts
        && parts.All(part => part.Length == 2 * Size && part.All(char.IsAsciiHexDigitLower))
            ? new KeyMac(parts[0], parts.ElementAtOrDefault(1))
            : null;

    internal string ToText() => Salt is null ? $"{Mac}\n" : $"{Mac} {Salt}\n";

    /// <summary>Whether this is the MAC of a key. A MAC without a salt needs the owner key.</summary>
    internal bool Fits(RecordId record, SecretBytes? ownerKey, ReadOnlySpan<byte> key) => Mac == Compute(record, Salt, ownerKey, key);

    private static string Compute(RecordId record, string? salt, SecretBytes? ownerKey, ReadOnlySpan<byte> key)
    {
        using IncrementalHash mac = salt is null
            ? ownerKey!.WithBytes(owner => IncrementalHash.CreateHMAC(HashAlgorithmName.SHA256, owner))
            : IncrementalHash.CreateHMAC(HashAlgorithmName.SHA256, Convert.FromHexString(salt));
        mac.AppendData(record.ToArray());
        mac.AppendData(key);
        return Convert.ToHexStringLower(mac.GetHashAndReset());
    }
}
