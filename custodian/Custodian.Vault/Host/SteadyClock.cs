namespace Custodian.Vault.Service.Host;

/// <summary>Tells whether the date is sure enough to delete something for good: it has not jumped for some days. Not thread-safe.</summary>
/// <param name="time">The clock of the stored times.</param>
/// <param name="machine">The clock that checks tokens. Nobody would notice a date that is wrong only at a shared database.</param>
internal sealed class SteadyClock(TimeProvider time, TimeProvider machine)
{
    /// <summary>The operator notices a wrong date sooner, because the vault then rejects every access token.</summary>
    private static readonly TimeSpan Trial = TimeSpan.FromDays(3);

    /// <summary>Time servers correct less than this all the time.</summary>
    private static readonly TimeSpan Tolerance = TimeSpan.FromHours(1);

    private DateTimeOffset _date = time.GetUtcNow();
    private long _since = time.GetTimestamp();

    internal SteadyClock(TimeProvider time)
        : this(time, time is DatabaseClock ? TimeProvider.System : time) { }

    /// <summary>Whether the two clocks disagree on the date. Thread-safe.</summary>
    internal bool DiffersFromMachine => (time.GetUtcNow() - machine.GetUtcNow()).Duration() > Tolerance;

    /// <summary>
    /// Whether the date has moved on with the time for three days. After a start or a jump, they begin again. So call this often.
    /// </summary>
    internal bool IsSteady()
    {
        TimeSpan passed = time.GetElapsedTime(_since);
        DateTimeOffset now = time.GetUtcNow();
        if ((now - _date - passed).Duration() > Tolerance || DiffersFromMachine)
        {
            (_date, _since) = (now, time.GetTimestamp());
            return false;
        }

        return passed >= Trial;
    }
}
