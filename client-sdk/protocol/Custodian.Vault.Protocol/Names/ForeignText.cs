namespace Custodian.Vault.Protocol;

/// <summary>
/// Makes a text that somebody else wrote safe for screens, files and the names of files. It can then neither begin a line of its own, nor
/// move the cursor, nor turn the direction of the text around it.
/// </summary>
internal static class ForeignText
{
    /// <summary>Stands for each character that is left out.</summary>
    internal const char Replacement = '\uFFFD';

    /// <summary>
    /// Whether a character controls how other text is shown: a control character, a separator of lines or paragraphs, or one with Unicode's
    /// property Bidi_Control. The joiners are harmless, and Persian and emoji need them.
    /// </summary>
    internal static bool IsDeceptive(char c) =>
        char.IsControl(c) || c is '\u061C' or '\u200E' or '\u200F' or (>= '\u2028' and <= '\u202E') or (>= '\u2066' and <= '\u2069');

    /// <summary>The text on one line, without blanks at its ends.</summary>
    internal static string Line(string text) => Replace(text.Trim());

    /// <summary>A text of several lines, each with a mark before it and a line feed after it.</summary>
    internal static string Quote(string text) =>
        string.Concat(text.Trim().Split('\n').Select(line => Replace($"  | {line.Replace('\t', ' ')}".TrimEnd()) + "\n"));

    /// <summary>Writes the deceptive characters of a JSON text as escapes. The text must have no white space between its tokens.</summary>
    internal static string InJson(string json) => string.Concat(json.Select(c => IsDeceptive(c) ? $"\\u{(int)c:X4}" : c.ToString()));

    private static string Replace(string text) => string.Concat(text.Select(c => IsDeceptive(c) ? Replacement : c));
}
