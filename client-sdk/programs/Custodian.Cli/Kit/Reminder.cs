using System.Globalization;

namespace Custodian.Cli.Kit;

/// <summary>A calendar file (RFC 5545) that reminds a person every three months to try the secret.</summary>
internal static class Reminder
{
    private const int Months = 3;

    /// <summary>Not every month has a later day, and calendars leave out months that lack it.</summary>
    private const int LastDayOfEachMonth = 28;

    /// <summary>The longest line, in bytes (section 3.1). All texts here are ASCII.</summary>
    private const int LongestLine = 75;

    /// <summary>The calendar file. Imported again, it replaces the former reminder of the same set.</summary>
    /// <param name="set">The set of custodians.</param>
    /// <param name="hasLogin">Whether <c>custody login</c> works with the set. If not, each command needs token files.</param>
    /// <param name="now">The time, in the person's time zone.</param>
    internal static string Calendar(SetId set, bool hasLogin, DateTimeOffset now)
    {
        (string command, string explanation) = hasLogin
            ? ("custody check", "")
            : ("custody check --tokens FOLDER", " FOLDER has your token files.");
        DateTime first = now.Date.AddDays(Math.Min(0, LastDayOfEachMonth - now.Day)).AddMonths(Months);
        string[] lines =
        [
            "BEGIN:VCALENDAR",
            "VERSION:2.0",
            "PRODID:-//Custodian//custody//EN",
            "BEGIN:VEVENT",
            $"UID:custody-check@{set}",
            string.Create(CultureInfo.InvariantCulture, $"DTSTAMP:{now.UtcDateTime:yyyyMMdd'T'HHmmss'Z'}"),
            string.Create(CultureInfo.InvariantCulture, $"SEQUENCE:{Revision(now)}"),
            string.Create(CultureInfo.InvariantCulture, $"DTSTART;VALUE=DATE:{first:yyyyMMdd}"),
            string.Create(CultureInfo.InvariantCulture, $"RRULE:FREQ=MONTHLY;INTERVAL={Months}"),
            "TRANSP:TRANSPARENT",
            "SUMMARY:Do I still know the secret of my private key?",
            $"DESCRIPTION:Run \"{command}\" on the device that has the key.{explanation} Your custodians are those of {set}.",
            "BEGIN:VALARM",
            "ACTION:DISPLAY",
            $"DESCRIPTION:Run {command}",
            "TRIGGER:PT9H",
            "END:VALARM",
            "END:VEVENT",
            "END:VCALENDAR",
        ];
        return string.Concat(lines.Select(Folded));
    }

    /// <summary>
    /// A calendar replaces an event only by a higher revision (section 3.8.7.4). The minutes since 1970 grow without any stored state, also
    /// from one device to the next, and fit into the format's 31 bits.
    /// </summary>
    private static long Revision(DateTimeOffset now) => now.ToUnixTimeSeconds() / 60;

    /// <summary>A line with its end. A long one goes on in the next line, after a blank.</summary>
    private static string Folded(string line)
    {
        StringBuilder folded = new();
        for (int start = 0; start < line.Length; )
        {
            int length = Math.Min(line.Length - start, start == 0 ? LongestLine : LongestLine - 1);
            folded.Append(start == 0 ? "" : " ").Append(line, start, length).Append("\r\n");
            start += length;
        }

        return folded.ToString();
    }
}
