using System.Globalization;
using System.Text.Json;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Reporting;

/// <summary>Brings texts from elsewhere into the form of this program's messages: lower case, no full stop, one line.</summary>
internal static class Wording
{
    /// <summary>An exception's message in that form.</summary>
    internal static string Of(Exception error) =>
        Of(
            error is ArgumentException { ParamName: { } parameter }
                ? error.Message.Replace($" (Parameter '{parameter}')", "", StringComparison.Ordinal)
                : error.Message
        );

    /// <summary>
    /// Why a file cannot be used, to follow its name. The exception's own message may name a file that the person has never heard of.
    /// </summary>
    internal static string OfFile(Exception error) =>
        error switch
        {
            FileNotFoundException => "there is no such file",
            DirectoryNotFoundException => "there is no such folder",
            UnauthorizedAccessException => "permission denied, or it is a folder",
            ArgumentException => "this is not a valid file name",
            TooLargeException => error.Message,
            DiskSyncException failed => $"the disk failed to store it ({failed.Reason})",
            JsonException { LineNumber: { } line } => $"it is not complete JSON: see line {line + 1}",
            _ => Of(error.Message.Split(" : '")[0]),
        };

    /// <summary>A sentence in that form. A first word in capitals, such as <c>JSON</c>, stays.</summary>
    internal static string Of(string sentence)
    {
        string line = string.Join(
            ' ',
            sentence.Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
        );
        string bare = line.EndsWith('.') && !line.EndsWith("..", StringComparison.Ordinal) ? line[..^1] : line;
        bool ordinaryWord = bare.Length > 1 && char.IsUpper(bare[0]) && !char.IsUpper(bare[1]);
        return ordinaryWord ? char.ToLowerInvariant(bare[0]) + bare[1..] : bare;
    }

    /// <summary>
    /// A text that can neither move the cursor, nor change colours or the direction of writing: some of it, such as a node's refusal, comes
    /// from others. Line breaks and tabs stay.
    /// </summary>
    internal static string Printable(string text) =>
        string.Concat(
            text.Replace("\r\n", "\n", StringComparison.Ordinal)
                .Select(c => ForeignText.IsDeceptive(c) && c is not ('\n' or '\t') ? ForeignText.Replacement : c)
        );

    /// <summary>
    /// A name or purpose that somebody else wrote, on one line: it can neither begin a line of its own nor turn the direction of the
    /// others.
    /// </summary>
    internal static string Line(string text) => ForeignText.Line(text);

    /// <summary>A file's name or an address as one word of a command that people paste into a shell.</summary>
    internal static string Argument(string text)
    {
        bool isWindows = OperatingSystem.IsWindows();
        string word = text.StartsWith('-') && text != "-" ? $".{Path.DirectorySeparatorChar}{text}" : text;
        return word.All(c => char.IsLetterOrDigit(c) || "._-+:/".Contains(c) || (isWindows && c == '\\')) ? word
            : isWindows ? $"\"{word}\""
            : $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";
    }

    /// <summary>A number with its noun: <c>1 attempt</c>, <c>2 attempts</c>.</summary>
    internal static string Count(long number, string noun) =>
        string.Create(CultureInfo.InvariantCulture, $"{number} {noun}{(number == 1 ? "" : "s")}");

    /// <summary>The attempts left, and those that follow them at custodians that have restored a backup.</summary>
    internal static string AttemptsLeft(int left, int later) =>
        later == 0
            ? $"{Count(left, "attempt")} left"
            : $"{Count(left + later, "attempt")} left (a custodian has restored a backup, so a wrong secret can cost a day)";

    /// <summary>A waiting time, rounded up, in its two largest units: <c>1 h 30 min</c>.</summary>
    internal static string Duration(TimeSpan time)
    {
        long seconds = Math.Max(0, (long)Math.Ceiling(time.TotalSeconds));
        (long days, long hours, long minutes) = (seconds / 86400, seconds / 3600 % 24, seconds / 60 % 60);
        return (days, hours, minutes) switch
        {
            (> 0, _, _) => Pair(days, Plural(days, "day"), hours, "h"),
            (_, > 0, _) => Pair(hours, "h", minutes, "min"),
            (_, _, > 0) => Pair(minutes, "min", seconds % 60, "s"),
            _ => $"{seconds} s",
        };
    }

    /// <summary>A time for people, in this device's time zone.</summary>
    internal static string Time(DateTimeOffset time) => time.ToLocalTime().ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);

    /// <summary>A time for scripts.</summary>
    internal static string Iso(DateTimeOffset time) =>
        time.ToUniversalTime().ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    /// <summary>When a wait is over: <c>in 1 h 30 min (at 14:05)</c>, in this device's time zone.</summary>
    /// <param name="wait">How long it takes.</param>
    /// <param name="now">The time; null if it is not known: then only the wait is named.</param>
    internal static string When(TimeSpan wait, DateTimeOffset? now)
    {
        if (now is not { } present)
        {
            return $"in {Duration(wait)}";
        }

        DateTimeOffset until = (present + wait).ToLocalTime();
        string date = until.Date == present.ToLocalTime().Date ? "" : "yyyy-MM-dd ";
        string time = wait < TimeSpan.FromHours(1) ? "HH:mm:ss" : "HH:mm";
        return $"in {Duration(wait)} (at {until.ToString(date + time, CultureInfo.InvariantCulture)})";
    }

    /// <summary>Whether a person's answer means yes: <c>y</c> or <c>yes</c>, in any letter case.</summary>
    internal static bool IsYes(string answer) => answer.ToUpperInvariant() is "Y" or "YES";

    private static string Plural(long number, string unit) => number == 1 ? unit : unit + "s";

    private static string Pair(long large, string largeUnit, long small, string smallUnit) =>
        small == 0 ? $"{large} {largeUnit}" : $"{large} {largeUnit} {small} {smallUnit}";
}
