using System.Collections.Frozen;
using System.Globalization;
using System.Reflection;
using System.Text;
using Custodian.Client.Stretching;

namespace Custodian.Client.Secrets;

/// <summary>Finds secrets that a guesser tries first. Letter case does not count.</summary>
internal static class EasyGuess
{
    /// <summary>The fewest characters that a new secret should have.</summary>
    internal const int ShortestLength = 6;

    private const string Resource = "common-secrets.txt";

    // Rows of keyboards, and their keys from top to bottom.
    private static readonly string[] Rows =
    [
        "12345678901234567890",
        "qwertyuiopasdfghjklzxcvbnm",
        "qwertzuiopasdfghjklyxcvbnm",
        "azertyuiopqsdfghjklmwxcvbn",
        "йцукенгшщзхъфывапролджэячсмитьбю",
        "1qaz2wsx3edc4rfv5tgb6yhn7ujm8ik9ol0p",
        "1q2w3e4r5t6y7u8i9o0p",
    ];

    private static readonly string[] Lines = [.. Rows, .. Rows.Select(r => new string([.. r.Reverse()]))];

    private static readonly Lazy<FrozenSet<string>> CommonSecrets = new(LoadCommon);

    /// <summary>Why the secret is easy to guess; <see cref="SecretProblem.None"/> if it is not known to be.</summary>
    internal static SecretProblem Find(SecretBytes utf8)
    {
        char[] room = GC.AllocateArray<char>(utf8.Length, pinned: true);
        try
        {
            Span<char> text = room.AsSpan(0, Encoding.UTF8.GetChars(utf8.Span, room));
            foreach (ref char character in text)
            {
                character = char.ToLowerInvariant(character);
            }

            return Find(text);
        }
        finally
        {
            Nfkc.Zero(room);
        }
    }

    private static SecretProblem Find(ReadOnlySpan<char> text) =>
        !HasCharacters(text, ShortestLength) ? SecretProblem.TooShort
        : IsSequence(text) ? SecretProblem.Sequence
        : CommonSecrets.Value.GetAlternateLookup<ReadOnlySpan<char>>().Contains(text) ? SecretProblem.Common
        : SecretProblem.None;

    /// <summary>Whether the text has as many characters as people see.</summary>
    private static bool HasCharacters(ReadOnlySpan<char> text, int number)
    {
        while (number > 0 && !text.IsEmpty)
        {
            text = text[StringInfo.GetNextTextElementLength(text)..];
            number--;
        }

        return number == 0;
    }

    /// <summary>
    /// Whether the text is a piece of a sequence, or repeats one: <c>abcdef</c>, <c>987654</c>, <c>qweqwe</c>, <c>111111</c>.
    /// </summary>
    private static bool IsSequence(ReadOnlySpan<char> text)
    {
        ReadOnlySpan<char> repeated = text[..Period(text)];
        return IsRun(repeated, 1) || IsRun(repeated, -1) || IsInALine(repeated);
    }

    /// <summary>After how many characters the text repeats itself; its length if it does not do so at least once in full.</summary>
    private static int Period(ReadOnlySpan<char> text)
    {
        int period = 1;
        while (period <= text.Length / 2 && !text[period..].SequenceEqual(text[..^period]))
        {
            period++;
        }

        return period <= text.Length / 2 ? period : text.Length;
    }

    private static bool IsRun(ReadOnlySpan<char> text, int step)
    {
        for (int i = 1; i < text.Length; i++)
        {
            if (text[i] - text[i - 1] != step)
            {
                return false;
            }
        }

        return true;
    }

    private static bool IsInALine(ReadOnlySpan<char> text)
    {
        foreach (string line in Lines)
        {
            if (line.AsSpan().IndexOf(text) >= 0)
            {
                return true;
            }
        }

        return false;
    }

    private static FrozenSet<string> LoadCommon()
    {
        using Stream stream = Assembly.GetExecutingAssembly().GetManifestResourceStream(Resource)!;
        using StreamReader reader = new(stream);
        return reader
            .ReadToEnd()
            .Split('\n')
            .Where(line => !line.StartsWith('#'))
            .SelectMany(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .ToFrozenSet(StringComparer.Ordinal);
    }
}
