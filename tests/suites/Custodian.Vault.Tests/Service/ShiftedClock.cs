namespace Custodian.Vault.Tests.Service;

/// <summary>
/// The system's clock, plus a time that the test sets. Timers follow the system's clock, so a test can skip a month without a month of
/// timer ticks.
/// </summary>
internal sealed class ShiftedClock : TimeProvider
{
    private TimeSpan _ahead;

    /// <summary>How far the date alone is ahead. A machine's date can be changed; its other times do not follow.</summary>
    internal TimeSpan DateAhead { get; set; }

    public override DateTimeOffset GetUtcNow() => System.GetUtcNow() + _ahead + DateAhead;

    public override long GetTimestamp() => System.GetTimestamp() + (long)(_ahead.TotalSeconds * TimestampFrequency);

    internal void Advance(TimeSpan time) => _ahead += time;
}
