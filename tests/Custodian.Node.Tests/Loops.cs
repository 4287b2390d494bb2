using Custodian.Server;

namespace Custodian.Node.Tests;

/// <summary>Runs a loop without a host.</summary>
internal static class Loops
{
    /// <summary>Starts a loop whose start waits for nothing.</summary>
    internal static TLoop Started<TLoop>(this TLoop loop)
        where TLoop : BackgroundLoop
    {
        Assert.True(loop.StartAsync(CancellationToken.None).IsCompletedSuccessfully);
        return loop;
    }
}
