using System.Runtime.InteropServices;

namespace Custodian.Cli.Secrets;

/// <summary>
/// The text of a file as editors save it: UTF-8, or UTF-16 if it begins with the byte-order mark of that. The mark of UTF-8 stays in the
/// text: a key may have been enrolled with it, and the SDK tries both.
/// </summary>
internal static class FileText
{
    private static readonly Encoding LittleEndian = new UnicodeEncoding(bigEndian: false, byteOrderMark: false, throwOnInvalidBytes: true);
    private static readonly Encoding BigEndian = new UnicodeEncoding(bigEndian: true, byteOrderMark: false, throwOnInvalidBytes: true);

    /// <summary>How many whole line breaks the bytes hold so far.</summary>
    internal static int CountLineBreaks(ReadOnlySpan<byte> bytes) =>
        IsUtf16(bytes)
            ? MemoryMarshal.Cast<byte, ushort>(bytes).Count(MemoryMarshal.Read<ushort>(IsLittleEndian(bytes) ? "\n\0"u8 : "\0\n"u8))
            : bytes.Count((byte)'\n');

    /// <summary>The text; the bytes stay the caller's to zero.</summary>
    /// <exception cref="Reporting.CommandFailedException">The bytes are no such text, or there are none.</exception>
    internal static SecretText Decode(ReadOnlySpan<byte> bytes) =>
        SecretText.Decode(IsUtf16(bytes) ? bytes[2..] : bytes, EncodingOf(bytes));

    /// <summary>The encoding of a file that begins with these bytes. It throws on invalid bytes.</summary>
    internal static Encoding EncodingOf(ReadOnlySpan<byte> bytes) =>
        !IsUtf16(bytes) ? StrictUtf8.Encoding
        : IsLittleEndian(bytes) ? LittleEndian
        : BigEndian;

    private static bool IsUtf16(ReadOnlySpan<byte> bytes) => bytes is [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..];

    private static bool IsLittleEndian(ReadOnlySpan<byte> bytes) => bytes[0] == 0xFF;
}
