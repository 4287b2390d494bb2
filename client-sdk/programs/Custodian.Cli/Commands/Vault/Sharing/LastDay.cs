using System.Globalization;
using System.Text.RegularExpressions;
using Custodian.Cli.Commands.Vault.Opening;

namespace Custodian.Cli.Commands.Vault.Sharing;

/// <summary>
/// A last day as a person types it: a date, or a time from today. The day counts to its end, in this device's time zone. Only the vault
/// knows for sure which day it is today, so <see cref="EndOf"/> needs the open vault.
/// </summary>
internal readonly partial record struct LastDay(DateOnly? Date, int Months, int Days)
{
    private const int MostDays = 36_500;
    private const int MostMonths = 1200;

    /// <summary>Every time zone differs from UTC by a multiple of this, and changes its clocks at one.</summary>
    private static readonly TimeSpan Step = TimeSpan.FromMinutes(15);

    /// <summary>No time zone is further ahead of UTC.</summary>
    private static readonly TimeSpan MostAhead = TimeSpan.FromHours(14);

    /// <summary>01/02/2027 is missing: it is in January for some people, and in February for others.</summary>
    private static readonly string[] Dates =
    [
        "yyyy-M-d",
        "yyyy/M/d",
        "yyyy.M.d",
        "d.M.yyyy",
        "d MMMM yyyy",
        "d MMM yyyy",
        "MMMM d yyyy",
        "MMM d yyyy",
    ];

    internal static Option<LastDay?> Option(string name, string description) =>
        new(name)
        {
            Description = $"{description}: a date such as 2027-01-31, or a time from today such as 30d, 4w, 6mo or 1y",
            HelpName = "DAY",
            CustomParser = OptionRules.Parser(Parse, $"{name} must be a day to come, such as 2027-01-31, 30d, 4w, 6mo or 1y"),
        };

    /// <summary>The first moment after the day that an option names; null if the option is not given.</summary>
    /// <exception cref="CommandFailedException">The day is over.</exception>
    internal static DateTimeOffset? EndOf(Option<LastDay?> option, VaultCommandContext call) =>
        call.Parsed.GetValue(option) is { } day
            ? day.End(call.Client.Now, call.Environment.Time.LocalTimeZone)
                ?? throw CommandFailedException.Usage(
                    $"{option.Name} must be a day to come, such as 2027-01-31 or 30d",
                    $"it is {Wording.Time(call.Client.Now)} now"
                )
            : null;

    /// <summary>Null if the text is no day.</summary>
    internal static LastDay? Parse(string text)
    {
        string plain = string.Concat(text.Normalize(NormalizationForm.FormKC).Select(Plain)).Trim();
        if (DateOnly.TryParseExact(plain, Dates, CultureInfo.InvariantCulture, DateTimeStyles.AllowWhiteSpaces, out DateOnly date))
        {
            return new LastDay(date, Months: 0, Days: 0);
        }

        Match span = Span().Match(plain);
        return plain.ToUpperInvariant() switch
        {
            "TODAY" => After(0, "D"),
            "TOMORROW" => After(1, "D"),
            _ when span.Success => After(int.Parse(span.Groups[1].Value, CultureInfo.InvariantCulture), span.Groups[2].Value),
            _ => null,
        };
    }

    /// <summary>The first moment after the day; null if the day is over, or too late for the calendar.</summary>
    internal DateTimeOffset? End(DateTimeOffset now, TimeZoneInfo zone)
    {
        DateOnly today = DayOf(now, zone);
        if (today.Year + (MostMonths / 12) >= DateOnly.MaxValue.Year || Date == DateOnly.MaxValue || Date < today)
        {
            return null;
        }

        // Where clocks change at midnight, that time comes twice or never. So look for the moment at which the date changes.
        DateOnly last = Date ?? today.AddMonths(Months).AddDays(Days);
        DateTimeOffset end = new DateTimeOffset(last.AddDays(1), TimeOnly.MinValue, TimeSpan.Zero) - MostAhead;
        while (DayOf(end, zone) <= last)
        {
            end += Step;
        }

        return TimeZoneInfo.ConvertTime(end, zone);
    }

    /// <summary>A bare <c>m</c> is missing: it can mean minutes or months.</summary>
    private static LastDay? After(int number, string unit)
    {
        (int Months, int Days)? span = unit.ToUpperInvariant() switch
        {
            "D" or "DAY" or "DAYS" => (0, number),
            "W" or "WEEK" or "WEEKS" => (0, 7 * number),
            "MO" or "MONTH" or "MONTHS" => (number, 0),
            "Y" or "YEAR" or "YEARS" => (12 * number, 0),
            _ => null,
        };
        return span is (<= MostMonths and var months, <= MostDays and var days) ? new LastDay(Date: null, months, days) : null;
    }

    private static DateOnly DayOf(DateTimeOffset moment, TimeZoneInfo zone) =>
        DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(moment, zone).DateTime);

    private static char Plain(char c) =>
        char.GetUnicodeCategory(c) == UnicodeCategory.DashPunctuation ? '-'
        : c == ',' ? ' '
        : c;

    [GeneratedRegex(@"^\+?0*([0-9]{1,5}) *([A-Za-z]+)$")]
    private static partial Regex Span();
}
