namespace Custodian.Platform;

/// <summary>Guesses which name a person meant, for the command lines of both sides.</summary>
/// <remarks>
/// System.CommandLine only prints its guesses, and allows three mistakes in a word of any length, so it offers <c>rm</c> for <c>x</c>.
/// </remarks>
internal static class Misspelling
{
    /// <summary>
    /// Says in one line what is wrong with a command line. If a known name is near an unknown word, it only asks whether that was meant:
    /// most other mistakes follow from this one.
    /// </summary>
    /// <param name="mistakes">The parser's messages.</param>
    /// <param name="unknown">Words of the command line that are no command or option.</param>
    /// <param name="names">The commands and options that there are.</param>
    internal static string Explain(IEnumerable<string> mistakes, IReadOnlyCollection<string> unknown, IReadOnlyCollection<string> names) =>
        Question(unknown, names) ?? string.Join("; ", mistakes);

    /// <summary>The word after an unknown option is probably its value.</summary>
    private static string? Question(IReadOnlyCollection<string> unknown, IReadOnlyCollection<string> names)
    {
        string[] questions =
        [
            .. from word in unknown.Where((word, i) => i == 0 || IsOption(word) || !IsOption(unknown.ElementAt(i - 1)))
            let name = Nearest(word, names)
            where name is not null
            select $"'{word}' is not known, did you mean '{name}'?",
        ];
        return questions.Length == 0 ? null : string.Join(" ", questions);
    }

    /// <summary>The name that is nearest to what was typed; null if none is near: about one mistake in three letters.</summary>
    private static string? Nearest(string typed, IEnumerable<string> names) =>
        names
            .Select(name => (Name: name, Mistakes: Distance(typed.ToLowerInvariant(), name)))
            .Where(n => n.Mistakes <= Math.Max(1, Letters(n.Name) / 3))
            .OrderBy(n => n.Mistakes)
            .ThenBy(n => n.Name, StringComparer.Ordinal)
            .Select(n => n.Name)
            .FirstOrDefault();

    private static bool IsOption(string word) => word.StartsWith('-');

    private static int Letters(string name) => name.Count(char.IsLetter);

    /// <summary>How many letters were left out, added, replaced or exchanged with their neighbour (Damerau-Levenshtein).</summary>
    private static int Distance(string typed, string name)
    {
        int[,] mistakes = new int[typed.Length + 1, name.Length + 1];
        for (int i = 0; i <= typed.Length; i++)
        {
            for (int j = 0; j <= name.Length; j++)
            {
                mistakes[i, j] = i == 0 || j == 0 ? i + j : Fewest(mistakes, typed, name, i, j);
            }
        }

        return mistakes[typed.Length, name.Length];
    }

    private static int Fewest(int[,] mistakes, string typed, string name, int i, int j)
    {
        int replaced = mistakes[i - 1, j - 1] + (typed[i - 1] == name[j - 1] ? 0 : 1);
        int fewest = Math.Min(replaced, Math.Min(mistakes[i - 1, j], mistakes[i, j - 1]) + 1);
        bool exchanged = i > 1 && j > 1 && typed[i - 1] == name[j - 2] && typed[i - 2] == name[j - 1];
        return exchanged ? Math.Min(fewest, mistakes[i - 2, j - 2] + 1) : fewest;
    }
}
