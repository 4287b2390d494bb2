namespace Custodian.Server;

/// <summary>The service whose calls a server takes.</summary>
/// <param name="Name">The full name of the gRPC service, as health probes ask for it.</param>
/// <param name="Domain">The <c>domain</c> of its refusals on the wire.</param>
/// <param name="MeterName">The meter that counts its calls.</param>
internal sealed record ServiceProfile(string Name, string Domain, string MeterName)
{
    /// <summary>
    /// How long a call may wait for the HSM and the database before it has changed anything. A call that waits longer is OVERLOADED.
    /// Default 30 s. Once a call has changed something, nothing cuts it short.
    /// </summary>
    internal TimeSpan LongestWait { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The longest request in bytes. A longer one stays unread and is INVALID_REQUEST of the field <c>request</c>. Default 128 KiB.
    /// </summary>
    internal int MaxRequestBytes { get; init; } = 128 * 1024;

    /// <summary>The longest message of a call that reads its request after the token was checked. Default the same.</summary>
    internal int MaxMessageBytes
    {
        get => field == 0 ? MaxRequestBytes : field;
        init;
    }
}
