namespace Custodian.Client.Secrets;

/// <summary>Notices that the keyboard did not type what its keys say. People cannot see it, because a secret is hidden.</summary>
internal static class KeyboardMistakes
{
    /// <summary>Describes what looks wrong, as the end of a sentence that begins with "what you gave"; null if nothing does.</summary>
    internal static string? Find(ReadOnlySpan<char> text)
    {
        (int capitals, int small, int foreign) = (0, 0, 0);
        foreach (char c in text)
        {
            capitals += char.IsUpper(c) ? 1 : 0;
            small += char.IsLower(c) ? 1 : 0;
            foreign += IsOfAnotherLayout(c) ? 1 : 0;
        }

        return foreign > 0 ? "has letters that are not Latin: check the keyboard layout"
            : capitals > small + 1 ? "is mostly in capitals: check Caps Lock"
            : null;
    }

    /// <summary>Letters from Greek to Georgian. Their keyboards also have a Latin layout, and one key changes between the two.</summary>
    private static bool IsOfAnotherLayout(char c) => c is >= '\u0370' and <= '\u10FF' && char.IsLetter(c);
}
