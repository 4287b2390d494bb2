using System.Globalization;
using Custodian.Cli.Commands.Vault.Sharing;

namespace Custodian.Cli.Tests.Commands.Vault.Sharing;

/// <summary>The value of <c>--until</c> and <c>--keep-until</c>.</summary>
public sealed class LastDayTests
{
    private static readonly DateTimeOffset Now = new(2026, 12, 31, 1, 0, 0, default);

    [Theory]
    [InlineData("2026-12-31", "today", "0d")]
    [InlineData("2027-01-01", "Tomorrow", "1 day")]
    [InlineData("2027-01-30", "30d", "30D", "30 d", "30 days", "30days", " +30 Days ", "30\u00A0days", "３０d")]
    [InlineData("2027-01-28", "4w", "4 weeks")]
    [InlineData("2027-02-28", "2mo", "2 months")]
    [InlineData("2027-12-31", "1y", "1 year", "12mo")]
    [InlineData("2027-01-31", "2027-01-31", "2027-1-31", "2027/1/31", "2027.01.31", "31.1.2027", "2027\u201301\u201331")]
    [InlineData("2027-01-31", "31 January 2027", "31 jan 2027", "January 31, 2027", "Jan 31 2027")]
    public void End_OfEachSpelling_FollowsTheLastDay(string last, params string[] spellings) =>
        Assert.All(spellings, text => Assert.Equal(Parse($"{last}T00:00Z").AddDays(1), LastDay.Parse(text)?.End(Now, TimeZoneInfo.Utc)));

    [Theory]
    [InlineData("2026-12-30", "2027-02-30", "9999-12-31", "27-1-31", "2027-01")]
    [InlineData("01/02/2027", "1-2-2027", "1m", "30", "1.5y", "1,5y", "2h")]
    [InlineData("-1d", "99999d", "101y", "99999999999d", "soon", "d", "")]
    public void End_OfAPastAmbiguousOrOtherText_IsNull(params string[] texts) =>
        Assert.All(texts, text => Assert.Null(LastDay.Parse(text)?.End(Now, TimeZoneInfo.Utc)));

    [Theory]
    [InlineData("America/Havana", "2025-11-01", "2025-11-02T04:00Z")] // Midnight comes twice.
    [InlineData("Atlantic/Azores", "2025-10-25", "2025-10-26T00:00Z")]
    [InlineData("America/Havana", "2025-03-08", "2025-03-09T05:00Z")] // Midnight never comes.
    [InlineData("America/Santiago", "2025-04-05", "2025-04-06T04:00Z")] // The day has 25 hours.
    [InlineData("Pacific/Kiritimati", "2025-06-01", "2025-06-01T10:00Z")]
    [InlineData("Pacific/Pago_Pago", "2025-06-01", "2025-06-02T11:00Z")]
    [InlineData("Asia/Kathmandu", "2025-06-01", "2025-06-01T18:15Z")]
    public void End_InAnyTimeZone_IsWhenTheDateChanges(string zone, string last, string end) =>
        Assert.Equal(Parse(end), LastDay.Parse(last)?.End(Parse("2025-01-01T00:00Z"), TimeZoneInfo.FindSystemTimeZoneById(zone)));

    [Fact]
    public void End_AtTheEndOfTheCalendar_IsNull() => Assert.Null(LastDay.Parse("1y")?.End(Parse("9999-06-01T00:00Z"), TimeZoneInfo.Utc));

    private static DateTimeOffset Parse(string moment) => DateTimeOffset.Parse(moment, CultureInfo.InvariantCulture);
}
