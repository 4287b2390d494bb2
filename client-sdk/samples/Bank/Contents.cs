using System.Globalization;
using System.Text;

namespace ExampleBank;

/// <summary>
/// Reads what customers sent. A stranger chose its bytes, its media type and its file name. So the site shows only plain text, and hands
/// out all else as a download with a name of its own.
/// </summary>
public static class Contents
{
    public const string Ended = "The bank may no longer read this.";

    private const int LongestText = 500;
    private const int LongestFile = 20 << 20;

    public static bool IsText(ReleasedItem item) => item.Kind is not "passport";

    public static async Task<byte[]> ReadContentAsync(this BusinessClient vault, ReleasedItem item, CancellationToken cancellation)
    {
        using var content = new MemoryStream();
        await vault.ReadAsync(item, content, IsText(item) ? LongestText : LongestFile, cancellation);
        return content.ToArray();
    }

    /// <summary>The content on one line, without characters that could turn or hide the text around it.</summary>
    public static string TextOf(byte[] content)
    {
        using var reader = new StreamReader(new MemoryStream(content), Encoding.UTF8, detectEncodingFromByteOrderMarks: true);
        IEnumerable<string> lines = reader
            .ReadToEnd()
            .Split('\n')
            .Select(line => string.Concat(line.Select(c => IsInvisible(c) ? ' ' : c)));
        return string.Join(", ", lines.Select(line => line.Trim()).Where(line => line.Length > 0));
    }

    /// <summary>The extension by the first bytes; null for an unknown format. No browser or system would run such a file.</summary>
    public static string? ExtensionOf(ReadOnlySpan<byte> content) =>
        content switch
        {
            [0xFF, 0xD8, 0xFF, ..] => "jpg",
            [0x89, (byte)'P', (byte)'N', (byte)'G', ..] => "png",
            { Length: >= 12 } when content.StartsWith("RIFF"u8) && content[8..].StartsWith("WEBP"u8) => "webp",
            _ => content.StartsWith("%PDF-"u8) ? "pdf" : null,
        };

    /// <summary>Why this item cannot be read; null if the failure is not about the item.</summary>
    public static string? Explain(VaultException failure, ReleasedItem item) =>
        failure.Failure switch
        {
            VaultFailure.GrantEnded or VaultFailure.NotFound => Ended,
            VaultFailure.TooLarge when IsText(item) => "This is too large. We need a short text here, and no file.",
            VaultFailure.TooLarge => $"This is too large. We accept up to {LongestFile >> 20} MB.",
            VaultFailure.Untrustworthy => "This is damaged.",
            _ => null,
        };

    /// <summary>Persian names need the two joiners.</summary>
    private static bool IsInvisible(char c) =>
        c is not ('\u200C' or '\u200D')
        && char.GetUnicodeCategory(c)
            is UnicodeCategory.Control
                or UnicodeCategory.Format
                or UnicodeCategory.LineSeparator
                or UnicodeCategory.ParagraphSeparator;
}
