using System.Globalization;

namespace Custodian.Client.Transport;

/// <summary>Puts the refusals of a bound login that the user can fix into plain words (login.md, "Refusals"). Pure.</summary>
internal static class LoginRefusal
{
    /// <summary>The same outcome, with the difference of the clocks if the server refused the device's times.</summary>
    /// <param name="outcome">How a call to a node or a vault ended.</param>
    /// <param name="now">The device's time.</param>
    internal static NodeOutcome Explain(NodeOutcome outcome, DateTimeOffset now) =>
        outcome.Refusal switch
        {
            { IsLoginEnded: true } => outcome with { Explanation = "refused: the login has ended" },
            { Reason: RefusalReason.TokenRejected, ServerTime: { } server } refusal => outcome with
            {
                Explanation =
                    $"refused: this device's clock is {Words((now - server).Duration())} {(now > server ? "ahead of" : "behind")} the server's",
                Refusal = refusal with { ClockAhead = now - server },
            },
            _ => outcome,
        };

    private static string Words(TimeSpan time) =>
        time.TotalHours >= 48 ? Count(time.TotalDays, "days")
        : time.TotalMinutes >= 180 ? Count(time.TotalHours, "hours")
        : time.TotalSeconds >= 120 ? Count(time.TotalMinutes, "minutes")
        : Count(time.TotalSeconds, "seconds");

    private static string Count(double number, string unit) => string.Create(CultureInfo.InvariantCulture, $"{number:0} {unit}");
}
