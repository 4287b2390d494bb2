namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>A server that gets too little processor time logs warnings, and goes on correctly. No test may fail because of them.</summary>
internal static class BusyMachine
{
    /// <summary>Parts of those log lines.</summary>
    internal static IReadOnlyList<string> Warnings { get; } =
    [
        // Kestrel's timer is late.
        "the heartbeat has been running for",
        // A reader of the database is slow.
        "destroyed key material stays in the write-ahead log for now",
        // A thread stands still while it reads an issuer's keys or a certificate. The other threads use the last good content.
        "takes longer than 1 s",
    ];

    internal static bool Explains(string line) => Warnings.Any(warning => line.Contains(warning, StringComparison.Ordinal));
}
