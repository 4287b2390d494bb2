using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;
using System.Text.Unicode;

namespace Custodian.Client;

/// <summary>A sheet's label, such as "For Erik" (sheets.md section 3). It travels encrypted, as the salt in the sheet's header.</summary>
public static class SheetLabels
{
    /// <summary>In bytes of UTF-8.</summary>
    internal const int Longest = 48;

    private const int TagSize = 16;

    /// <summary>Gives a label as a sheet keeps it: with single spaces between its words.</summary>
    /// <param name="typed">The text that the person has typed.</param>
    /// <param name="label">The label; empty if the text is blank.</param>
    /// <returns>False if it has more than 48 bytes in UTF-8, a control character, or a character that turns the text around.</returns>
    public static bool TryNormalize(string typed, [NotNullWhen(true)] out string? label)
    {
        ArgumentNullException.ThrowIfNull(typed);
        string words = string.Join(' ', typed.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        bool fits = Utf8.FromUtf16(words, stackalloc byte[Longest], out _, out _, replaceInvalidSequences: false) == OperationStatus.Done;
        label = fits && !words.Any(IsForbidden) ? words : null;
        return label is not null;
    }

    /// <summary>The salt of a sheet with a label from <see cref="TryNormalize"/>.</summary>
    internal static byte[] SaltWith(string label, ReadOnlySpan<byte> key, RecordId record)
    {
        using SecretBytes keys = KeysOf(key, record);
        byte[] encrypted = Xor(keys, Encoding.UTF8.GetBytes(label.PadRight(Longest, '\0')));
        return [.. encrypted, .. TagOf(keys, encrypted)];
    }

    /// <summary>Null if the sheet has no label, or holds another key.</summary>
    internal static string? Read(ReadOnlySpan<byte> salt, ReadOnlySpan<byte> key, RecordId record)
    {
        using SecretBytes keys = KeysOf(key, record);
        if (salt.Length != Longest + TagSize || !CryptographicOperations.FixedTimeEquals(salt[Longest..], TagOf(keys, salt[..Longest])))
        {
            return null;
        }

        byte[] padded = Xor(keys, salt);
        string text = Encoding.UTF8.GetString(padded).TrimEnd('\0');
        return text.Length > 0 && Utf8.IsValid(padded) && TryNormalize(text, out string? label) && label == text ? label : null;
    }

    private static bool IsForbidden(char c) => char.IsControl(c) || c is (>= '\u202A' and <= '\u202E') or (>= '\u2066' and <= '\u2069');

    /// <summary>The stream, and then the MAC's key. Each sheet has a random record_id, so no stream is used twice.</summary>
    private static SecretBytes KeysOf(ReadOnlySpan<byte> key, RecordId record)
    {
        SecretBytes keys = SecretBytes.Allocate(Longest + Limits.WordSize);
        HKDF.DeriveKey(HashAlgorithmName.SHA256, key, keys.Span, record.ToArray(), "custodian/v1 sheet label"u8);
        return keys;
    }

    private static byte[] Xor(SecretBytes keys, ReadOnlySpan<byte> text) =>
        [.. text[..Longest].ToArray().Select((one, at) => (byte)(one ^ keys.Span[at]))];

    private static byte[] TagOf(SecretBytes keys, ReadOnlySpan<byte> encrypted) =>
        HMACSHA256.HashData(keys.Span[Longest..], encrypted)[..TagSize];
}
