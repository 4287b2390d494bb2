using System.Globalization;

namespace Custodian.Cli.Commands.Vault;

/// <summary>
/// An option that takes a last day: a date, or a number of days from now. The day counts to its end, in this device's time zone.
/// </summary>
internal static class LastDay
{
    private const int Longest = 36_500;

    internal static Option<DateTimeOffset?> Option(string name, string description, CommandEnvironment environment) =>
        new(name)
        {
            Description = $"{description}, such as 2027-01-31, or 30d for 30 days from now",
            HelpName = "DAY",
            CustomParser = OptionRules.Parser(
                text => Parse(text, environment.Time),
                $"{name} must be a day to come, such as 2027-01-31 or 30d"
            ),
        };

    /// <summary>The first moment after the day; null if the text is none, or the day is over.</summary>
    internal static DateTimeOffset? Parse(string text, TimeProvider time)
    {
        var today = DateOnly.FromDateTime(time.GetLocalNow().DateTime);
        DateOnly? day =
            text.EndsWith('d') && int.TryParse(text[..^1], NumberStyles.None, CultureInfo.InvariantCulture, out int days) && days <= Longest
                ? today.AddDays(days)
            : DateOnly.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out DateOnly date) ? date
            : null;
        if (day is not { } last || last < today || last == DateOnly.MaxValue)
        {
            return null;
        }

        var midnight = last.AddDays(1).ToDateTime(TimeOnly.MinValue);
        return new DateTimeOffset(midnight, time.LocalTimeZone.GetUtcOffset(midnight));
    }
}
