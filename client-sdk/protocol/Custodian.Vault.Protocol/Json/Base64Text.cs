using System.Buffers;
using System.Buffers.Text;

namespace Custodian.Vault.Protocol;

/// <summary>
/// Base64url without padding. Each byte string has exactly one text. The decoders of .NET and jose-jwt would also accept spaces, padding,
/// and unused bits that are not zero.
/// </summary>
internal static class Base64Text
{
    private static readonly SearchValues<char> Digits = SearchValues.Create(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
    );

    // A text can end with a group of two or three digits. Then the last digit has unused bits. In the following digits, these bits are
    // zero.
    private const string LastOfTwo = "AQgw";
    private const string LastOfThree = "AEIMQUYcgkosw048";

    internal static string Encode(ReadOnlySpan<byte> bytes) => Base64Url.EncodeToString(bytes);

    /// <summary>Decodes a text that <see cref="IsValid"/> has accepted.</summary>
    internal static byte[] Decode(ReadOnlySpan<char> text) => Base64Url.DecodeFromChars(text);

    internal static bool IsValid(ReadOnlySpan<char> text) =>
        !text.ContainsAnyExcept(Digits)
        && (text.Length % 4) switch
        {
            0 => true,
            2 => LastOfTwo.Contains(text[^1], StringComparison.Ordinal),
            3 => LastOfThree.Contains(text[^1], StringComparison.Ordinal),
            _ => false,
        };

    internal static bool TryDecode([NotNullWhen(true)] string? text, [NotNullWhen(true)] out byte[]? bytes)
    {
        bytes = text is not null && IsValid(text) ? Decode(text) : null;
        return bytes is not null;
    }
}
