namespace Custodian.Client.Tests;

/// <summary>Times for clients on a busy machine. With the SDK's own times, a result would depend on the speed of the nodes.</summary>
internal static class PatientProfile
{
    /// <summary>
    /// The system's date and timers, with a stopwatch that stands still. So the answers of a session do not age, however long a test takes.
    /// </summary>
    internal static TimeProvider Clock { get; } = new WithoutStopwatch();

    /// <summary>Makes a client wait long for slow nodes, and send refused calls again soon.</summary>
    internal static CustodianClientOptions BePatient(this CustodianClientOptions options)
    {
        options.RetryDelay = TimeSpan.FromMilliseconds(10);
        options.ConnectTimeout = Patience.Limit;
        options.AttemptTimeout = Patience.Limit;
        options.SlowNodeGrace = Patience.Limit;
        options.Patience = Patience.Limit;
        options.TimeProvider = Clock;

        // A scripted outage never ends.
        options.OutageTimeout = TimeSpan.Zero;
        return options;
    }

    private sealed class WithoutStopwatch : TimeProvider
    {
        public override long GetTimestamp() => 0;
    }
}
