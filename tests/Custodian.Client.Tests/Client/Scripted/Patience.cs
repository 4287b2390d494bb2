namespace Custodian.Client.Tests;

/// <summary>Times for clients on a busy machine. With the SDK's own times, the result would depend on the speed of the nodes.</summary>
internal static class Patience
{
    /// <summary>Makes a client wait long for slow nodes, and send refused calls again soon.</summary>
    internal static void BePatient(this CustodianClientOptions options)
    {
        options.RetryDelay = TimeSpan.FromMilliseconds(10);
        options.ConnectTimeout = TimeSpan.FromSeconds(30);
        options.AttemptTimeout = TimeSpan.FromSeconds(60);
        options.SlowNodeGrace = TimeSpan.FromSeconds(30);
        options.Patience = TimeSpan.FromSeconds(60);
    }
}
