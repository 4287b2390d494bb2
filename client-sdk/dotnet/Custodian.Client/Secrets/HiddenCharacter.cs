using System.Globalization;
using System.Text;

namespace Custodian.Client.Secrets;

/// <summary>Names characters that cannot be seen or typed. They get into a secret by copying, by an arrow key, or from a file.</summary>
internal static class HiddenCharacter
{
    /// <summary>The first such character in words, such as <c>a zero width space (U+200B)</c>; null if there is none.</summary>
    internal static string? Find(ReadOnlySpan<char> text)
    {
        while (!text.IsEmpty)
        {
            _ = Rune.DecodeFromUtf16(text, out Rune rune, out int length);
            if (Name(rune) is { } name)
            {
                return string.Create(CultureInfo.InvariantCulture, $"{name} (U+{rune.Value:X4})");
            }

            text = text[length..];
        }

        return null;
    }

    private static string? Name(Rune rune) =>
        rune.Value switch
        {
            '\t' => "a tab",
            0x1B => "an escape character, which arrow keys send",
            0x00AD => "a soft hyphen",
            0x200B => "a zero width space",
            0x200C => "a zero width non-joiner",
            0x200D => "a zero width joiner, which some emoji have",
            0x2060 => "a word joiner",
            0xFEFF => "a byte-order mark",
            0x061C or 0x200E or 0x200F or (>= 0x202A and <= 0x202E) or (>= 0x2066 and <= 0x2069) => "a mark of writing direction",
            (>= 0x180B and <= 0x180F) or (>= 0xFE00 and <= 0xFE0F) or (>= 0xE0100 and <= 0xE01EF) =>
                "a variation selector, which some emoji have",
            0x115F or 0x1160 or 0x3164 or 0xFFA0 => "a Hangul filler",
            0x2800 => "an empty Braille pattern",
            0xFFFD => "a replacement for a character that was lost",
            0x034F or 0x17B4 or 0x17B5 => "an invisible character",
            _ => NameOfCategory(Rune.GetUnicodeCategory(rune)),
        };

    private static string? NameOfCategory(UnicodeCategory category) =>
        category switch
        {
            UnicodeCategory.Control => "a control character",
            UnicodeCategory.Format => "an invisible character",
            UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator => "a line separator",
            UnicodeCategory.PrivateUse => "a character that only some devices have",
            _ => null,
        };
}
