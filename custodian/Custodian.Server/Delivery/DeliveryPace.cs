namespace Custodian.Server.Delivery;

/// <summary>The pauses between tries. Each doubles with every failure, up to a limit.</summary>
internal static class DeliveryPace
{
    /// <summary>How often a loop looks for new notices.</summary>
    internal static readonly TimeSpan Idle = TimeSpan.FromSeconds(1);

    /// <summary>The time between two mails of one kind to one address.</summary>
    internal static readonly TimeSpan Day = TimeSpan.FromDays(1);

    /// <summary>The pause of a whole loop, after this many turns in a row that got nowhere.</summary>
    internal static TimeSpan OfLoop(long failures) => Doubled(Idle, failures - 1, TimeSpan.FromMinutes(2));

    /// <summary>The pause of one mail that had failed this often before.</summary>
    internal static TimeSpan OfMail(long tries) => Doubled(TimeSpan.FromMinutes(1), tries, TimeSpan.FromHours(4));

    /// <summary>The same for one webhook.</summary>
    internal static TimeSpan OfWebhook(long tries) => Doubled(TimeSpan.FromSeconds(5), tries, TimeSpan.FromHours(1));

    /// <summary>
    /// The ranges of <c>due_ms</c> whose rows are due. No pause is longer than a day. So a row that is due much later was written while the
    /// clock was wrong, and must not wait for that date.
    /// </summary>
    internal static (long From, long To)[] DueAt(long nowMs) =>
        [(long.MinValue, nowMs), (nowMs + (2 * (long)Day.TotalMilliseconds), long.MaxValue)];

    private static TimeSpan Doubled(TimeSpan first, long times, TimeSpan longest) =>
        TimeSpan.FromTicks(Math.Min(first.Ticks << (int)Math.Clamp(times, 0, 20), longest.Ticks));
}
