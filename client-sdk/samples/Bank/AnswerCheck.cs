using System.Globalization;
using System.Text;

namespace ExampleBank;

/// <summary>Decides whether the staff can use an answer. A customer can pick any item for any question.</summary>
public static class AnswerCheck
{
    /// <summary>The app's date field gives the first format. The others are typed by hand, and cannot be misread.</summary>
    private static readonly string[] DateFormats = ["yyyy-MM-dd", "d.M.yyyy", "d MMMM yyyy"];

    /// <summary>Why the bank refuses this content, in words for the customer; null if it accepts the content.</summary>
    public static string? FindProblem(string kind, byte[] content, DateOnly today) =>
        kind switch
        {
            "passport" => Contents.ExtensionOf(content) is null ? "This is no JPEG, PNG, WebP or PDF file." : null,
            "birthdate" => FindProblemOfBirth(Contents.TextOf(content), today),
            _ => IsReadableText(content) ? null : "This is no text that we can read. Please type it in.",
        };

    private static string? FindProblemOfBirth(string text, DateOnly today)
    {
        if (!DateOnly.TryParseExact(text, DateFormats, CultureInfo.InvariantCulture, DateTimeStyles.None, out DateOnly birth))
        {
            return "This is no date. Please type it in, for example as 1990-04-17.";
        }

        return birth > today ? "This date is in the future."
            : birth.Year < 1900 ? "This date is too long ago."
            : null;
    }

    /// <summary>Bytes that are no text decode to the replacement character.</summary>
    private static bool IsReadableText(byte[] content)
    {
        Rune[] text = [.. Contents.TextOf(content).EnumerateRunes()];
        return Contents.ExtensionOf(content) is null && text.Any(Rune.IsLetter) && !text.Contains(Rune.ReplacementChar);
    }
}
