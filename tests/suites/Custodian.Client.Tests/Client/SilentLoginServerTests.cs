using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;

namespace Custodian.Client.Tests;

/// <summary>A login server that takes connections and never answers.</summary>
public sealed class SilentLoginServerTests
{
    /// <summary>The tokens of a login are fetched one after the other. A person does not wait for one timeout after the other.</summary>
    [Fact]
    public async Task GetAsync_ServerHangs_FailsForEveryNodeThatWaits()
    {
        using TcpListener server = new(IPAddress.Loopback, 0);
        server.Start();
        NodeId[] nodes = [.. Enumerable.Range(1, 5).Select(SampleRecord.Node)];
        CustodianLogin login = new()
        {
            Issuer = $"http://{server.LocalEndpoint}",
            ClientId = "custody",
            SubjectClaim = "sub",
            Nodes = nodes.ToImmutableDictionary(n => n, n => new NodeLogin(n.Value, null, "custody")),
        };
        TestClock clock = new();
        using TemporaryFolder folder = new();
        await using OpenIdTokens tokens = new(login, new RefreshTokenFile(folder.Write("token", "refresh")), clock);

        Task<string>[] calls = [.. nodes.Select(n => tokens.GetAsync(n).AsTask())];
        Task all = Task.WhenAll(calls);
        int timeouts = 0;
        Task<IReadOnlyList<TimeSpan>> timer;
        while (await Task.WhenAny(all, timer = clock.WaitsAsync(_ => true)) != all)
        {
            clock.Advance((await timer).Max());
            timeouts++;
        }

        Assert.Equal(1, timeouts);
        foreach (Task<string> call in calls)
        {
            Assert.False((await Assert.ThrowsAsync<LoginException>(() => call)).IsEnded);
        }
    }
}
