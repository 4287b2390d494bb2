using System.Globalization;

namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>
/// Writes JSON as JavaScript's <c>JSON.stringify</c> does, so that <c>npm run site</c> gives the same bytes. The writer of .NET escapes
/// more characters, whatever its options.
/// </summary>
internal static class JsonText
{
    /// <summary>The text of a file for people to read: two blanks a level, and a line end.</summary>
    internal static string Indented(JsonNode node) => Of(node, "\n") + "\n";

    /// <summary>The text without blanks.</summary>
    internal static string Compact(JsonNode? node) => Of(node, "");

    /// <param name="line">The start of a new line at this depth; empty for a text without blanks.</param>
    private static string Of(JsonNode? node, string line)
    {
        (string inner, string colon) = line.Length == 0 ? ("", ":") : (line + "  ", ": ");
        return node switch
        {
            JsonObject fields => Join(
                '{',
                fields.OrderBy(field => Rank(field.Key)).Select(field => Quoted(field.Key) + colon + Of(field.Value, inner)),
                '}'
            ),
            JsonArray items => Join('[', items.Select(item => Of(item, inner)), ']'),
            JsonValue value when value.TryGetValue(out string? text) => Quoted(text),
            _ => node?.ToJsonString() ?? "null",
        };

        string Join(char open, IEnumerable<string> parts, char close) =>
            string.Join("," + inner, parts) is { Length: > 0 } all ? $"{open}{inner}{all}{line}{close}" : $"{open}{close}";
    }

    /// <summary>JavaScript puts the names that are numbers first. A node may have such a name.</summary>
    private static uint Rank(string name) =>
        uint.TryParse(name, CultureInfo.InvariantCulture, out uint number) && name == number.ToString(CultureInfo.InvariantCulture)
            ? number
            : uint.MaxValue;

    private static string Quoted(string text) => $"\"{string.Concat(text.Select(Escaped))}\"";

    private static string Escaped(char letter) =>
        "\"\\\b\f\n\r\t".IndexOf(letter, StringComparison.Ordinal) is >= 0 and var known ? $"\\{"\"\\bfnrt"[known]}"
        : letter < ' ' ? $"\\u{(int)letter:x4}"
        : letter.ToString();
}
