namespace Custodian.Client.Secrets;

/// <summary>
/// Signs that phones and word processors replace while a person types. People hardly see the difference, but it makes another secret.
/// </summary>
/// <param name="Name">The name that people use for them.</param>
/// <param name="Plain">The sign that a keyboard types.</param>
/// <param name="Replacements">The signs that a phone may type instead.</param>
internal sealed record LookAlikeCharacters(string Name, string Plain, string Replacements)
{
    internal static readonly LookAlikeCharacters[] All =
    [
        new("an apostrophe", "'", "’‘ʼ"),
        new("a quotation mark", "\"", "“”„«»"),
        new("a dash", "-", "–—‐‑−"),
    ];

    /// <summary>Whether the text has one of them, in any form.</summary>
    internal bool AreIn(ReadOnlySpan<char> text) => text.ContainsAny(Plain) || text.ContainsAny(Replacements);
}
