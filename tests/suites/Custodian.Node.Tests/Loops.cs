using Custodian.Server;
using Custodian.Server.Health;
using Custodian.Server.Replicas;
using Microsoft.Extensions.Logging.Abstractions;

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

    /// <summary>Starts the heartbeat of a replica. The first one leads.</summary>
    internal static async Task<Presence> JoinAsync(DatabaseOptions database)
    {
        var presence = new Presence(database, new Membership(), new Readiness(), NullLogger<Presence>.Instance);
        await presence.StartAsync(CancellationToken.None);
        return presence;
    }
}
