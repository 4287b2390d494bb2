using System.Text.RegularExpressions;

namespace Custodian.Testing;

/// <summary>Writes the parts that all generated pages in docs/reference have.</summary>
internal static partial class Markdown
{
    /// <summary>The first lines of a page.</summary>
    /// <param name="part">The part of the tests that writes the page.</param>
    internal static string Head(string title, string part) =>
        $"""
            # {title}

            This page is generated from the code. Do not edit it: `TESTS_RECORD=1 tests/run.sh {part} --filter ReferenceTests` writes it.

            """;

    /// <summary>Shows plain text as it is. Flags, addresses, names of settings and quoted commands become code.</summary>
    internal static string Of(string text) =>
        CodeOrMarkup().Replace(text, found => found.Groups["code"] is { Success: true } code ? Code(code.Value) : $"\\{found.Value}");

    internal static string Code(string text) => text.Contains('`') ? $"`` {text} ``" : $"`{text}`";

    [GeneratedRegex(
        """
            '(?<code>custod[^']*)'
            | (?<![\w-])(?<code>--[a-z][a-z0-9-]*)
            | (?<code>[^\s(),;'"]*?(\w[_:@]\w|://|<\w|\{\w)([^\s(),;'"]*[^\s(),;'".:])?)
            | [\\`*_<\[\]&~$] | ^[-+\#>]
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture
    )]
    private static partial Regex CodeOrMarkup();
}
