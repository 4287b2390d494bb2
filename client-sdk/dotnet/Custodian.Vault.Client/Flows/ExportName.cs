using System.Buffers;
using System.Globalization;
using System.Text;

namespace Custodian.Vault.Flows;

/// <summary>
/// Makes the name of an exported file from a person's text. The name is valid on every system, because people copy such folders from one
/// system to another.
/// </summary>
internal static class ExportName
{
    /// <summary>With this, the whole path usually stays below the 260 characters of Windows.</summary>
    internal const int MostCharacters = 100;

    /// <summary>Linux and macOS count the bytes of UTF-8.</summary>
    private const int MostBytes = 255;

    private const int LongestExtension = 16;
    internal const int LongestDirectory = 60;
    internal const int LongestDirectoryPath = 120;

    private static readonly SearchValues<char> Reserved = SearchValues.Create("/\\:*?\"<>|");
    private static readonly string[] Devices = ["CON", "PRN", "AUX", "NUL", "CONIN$", "CONOUT$"];
    private static readonly string[] Ports = ["COM", "LPT"];

    /// <summary>A name such as <c>Passport 7fJq… v2.jpg</c>. If it is too long, the text loses its end.</summary>
    /// <param name="text">Any text.</param>
    /// <param name="id">Tells the file from all others. It is never cut.</param>
    /// <param name="extension">With its dot. It is left out if it is a part of a sentence, as in <c>Dr. Example</c>.</param>
    internal static string Of(string text, string id, string? extension)
    {
        bool isExtension = extension is { Length: > 1 and <= LongestExtension } && !extension.Any(char.IsWhiteSpace);
        string end = $" {id}{(isExtension ? Plain(extension!) : "")}";
        string beginning = Harmless(Plain(text).TrimStart(' ', '.'));
        return (Cut(beginning, MostCharacters - end.Length, MostBytes - Encoding.UTF8.GetByteCount(end)) + end).TrimStart();
    }

    /// <summary>The end of a file's name, from its last dot.</summary>
    internal static string? ExtensionOf(string? file) => file?.LastIndexOf('.') is >= 0 and int dot ? file[dot..] : null;

    /// <summary>The directories of a folder, the highest first. Those that would make the path too long are left out.</summary>
    internal static IEnumerable<string> OfFolder(string path)
    {
        int length = -1;
        return path.Split('/', StringSplitOptions.RemoveEmptyEntries)
            .Select(OfDirectory)
            .TakeWhile(name => (length += 1 + name.Length) <= LongestDirectoryPath);
    }

    internal static string OfDirectory(string text) => Fitted(text, "", LongestDirectory);

    /// <summary>A name without an id. Its <paramref name="end"/> is ASCII, and is never cut.</summary>
    internal static string Fitted(string text, string end, int characters)
    {
        string name = Cut(Harmless(Plain(text).TrimStart(' ', '.')), characters - end.Length, MostBytes - end.Length).TrimEnd(' ', '.');
        return (name.Length == 0 || IsDevice(name.ToUpperInvariant()) ? $"_{name}" : name) + end;
    }

    private static string Plain(string text) => string.Concat(text.EnumerateRunes().Select(rune => IsPlain(rune) ? $"{rune}" : "_"));

    /// <summary>
    /// Whether a character neither leaves the folder, nor begins a line, nor turns the direction of writing. The two joiners stay, because
    /// Persian and Indian scripts need them.
    /// </summary>
    private static bool IsPlain(Rune rune) =>
        Rune.GetUnicodeCategory(rune) switch
        {
            UnicodeCategory.Control or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator => false,
            UnicodeCategory.OtherNotAssigned => false,
            UnicodeCategory.Format => rune.Value is 0x200C or 0x200D,
            _ => !(rune.IsAscii && Reserved.Contains((char)rune.Value)),
        };

    /// <summary>Programs take a name that begins with a hyphen for an option. Windows takes <c>CON.anything</c> for a device.</summary>
    private static string Harmless(string text) =>
        text.StartsWith('-') || (text.Split('.') is [var stem, _, ..] && IsDevice(stem.TrimEnd().ToUpperInvariant())) ? $"_{text}" : text;

    private static bool IsDevice(string stem) =>
        Devices.Contains(stem) || (stem.Length == 4 && Ports.Contains(stem[..3]) && char.IsNumber(stem[3]));

    /// <summary>The longest beginning that fits. It does not end between a letter and its accents.</summary>
    private static string Cut(string text, int characters, int bytes)
    {
        int length = 0;
        while (length < text.Length)
        {
            int next = length + StringInfo.GetNextTextElementLength(text.AsSpan(length));
            if (next > characters || Encoding.UTF8.GetByteCount(text.AsSpan(0, next)) > bytes)
            {
                break;
            }

            length = next;
        }

        return text[..length];
    }
}
