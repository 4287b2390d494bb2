using System.Net;
using Custodian.Node.Tests.Api.Node;
using Custodian.Server.Calls;
using Custodian.Server.Limits;
using Custodian.Server.Log;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Node.Tests.Api;

/// <summary>Requests that never end must not keep others out.</summary>
public sealed class UnfinishedRequestTests
{
    [Fact]
    public async Task Call_StrangersNeverEndTheirRequests_AreRefusedAtOnceAndHoldNoPlace()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits { Calls = 2 });
        using var end = new CancellationTokenSource();
        Task<HttpResponseMessage>[] strangers =
        [
            .. Enumerable.Range(0, 4).Select(_ => UnfinishedRequest.SendAsync(limited.Node, "/custodian.v1.Custody/Describe", end)),
        ];

        // The clock stands still, so no time limit ends these requests.
        await Eventually.HoldsAsync(() => strangers.All(s => s.IsCompleted));

        Assert.All(await Task.WhenAll(strangers), answer => Assert.Equal("16", answer.Headers.GetValues("grpc-status").Single()));
        await limited.Node.NewUser().DescribeAsync();
    }

    [Fact]
    public async Task Call_OneUserNeverEndsTheirRequests_HoldsOnlyPlacesOfTheirRate()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits { Calls = 3, Account = new Rate(1, 2) });
        using var end = new CancellationTokenSource();
        Task<HttpResponseMessage>[] held =
        [
            .. Enumerable
                .Range(0, 4)
                .Select(_ => UnfinishedRequest.SendAsync(limited.Node, "/custodian.v1.Custody/Describe", end, token: "greedy")),
        ];

        await Eventually.HoldsAsync(() => held.Count(h => h.IsCompleted) == 2);

        await limited.Node.NewUser().DescribeAsync();
        Assert.Equal(2, held.Count(h => h.IsCompleted));
        await end.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => Task.WhenAll(held));
    }

    [Fact]
    public async Task Call_AThiefNeverEndsTheirRequests_LeavesPlacesForTheUsersDevicesAndForOthers()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits { CallsOfAccount = 10 });
        TestUser user = limited.Node.NewUser();
        using var end = new CancellationTokenSource();
        string thief = user.TokenOf("thief").GetValue("authorization")!["Bearer ".Length..];
        Task<HttpResponseMessage>[] held =
        [
            .. Enumerable.Range(0, 20).Select(_ => UnfinishedRequest.SendAsync(limited.Node, "/custodian.v1.Custody/Describe", end, thief)),
        ];

        await Eventually.HoldsAsync(() => held.Count(h => h.IsCompleted) == 11);

        await user.DescribeAsync();
        await limited.Node.NewUser().DescribeAsync();
        Assert.Equal(11, held.Count(h => h.IsCompleted));
        await end.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => Task.WhenAll(held));
    }

    /// <summary>Requests of witnesses need no token.</summary>
    [Fact]
    public async Task Witness_StrangersNeverEndTheirRequests_HoldNoPlaceOfACall()
    {
        // The node witnesses the log of a retired node, and sends it nothing.
        var settings = new WitnessSettings { Retired = [NodeId.Parse("node-b.example")] };
        var node = new TestNode
        {
            Limits = new CallLimits { Calls = 1, CallsOfAddress = 1 },
            Witnesses = settings,
        };
        await using Limited limited = await Limited.StartAsync(node);
        using var end = new CancellationTokenSource();
        Task<HttpResponseMessage> held = UnfinishedRequest.SendAsync(node, "/witness/newest", end);
        await node.Clock.WaitsAsync(wait => wait == TimeSpan.FromSeconds(30));

        await node.NewUser().DescribeAsync();

        await end.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => held);
    }

    /// <summary>Such a line has 256 networks, and each of them counts as an address.</summary>
    [Fact]
    public async Task Witness_RequestsOfOneIPv6LineNeverEnd_LeavePlacesForOthers()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits { CallsOfAddress = 500 });
        var end = new TaskCompletionSource();
        var endpoint = new RouteEndpointBuilder(_ => end.Task, RoutePatternFactory.Parse("/"), order: 0);
        limited.Node.Services.GetRequiredService<AnonymousRequestGate>().Guard(new Conventions(endpoint));

        Task[] line = [.. Enumerable.Range(0, 256 * 20).Select(i => SendFrom($"2001:db8:1:{i % 256:x}::1"))];
        Task other = SendFrom("2001:db8:2::1");

        Assert.Contains(line, request => request.IsCompleted);
        Assert.False(other.IsCompleted);
        end.SetResult();
        await Task.WhenAll([.. line, other]);
        end = new TaskCompletionSource();
        Assert.False(SendFrom("2001:db8:1::1").IsCompleted);

        // A refused request ends at once.
        Task SendFrom(string address) =>
            endpoint.RequestDelegate!(new DefaultHttpContext { Connection = { RemoteIpAddress = IPAddress.Parse(address) } });
    }

    /// <summary>Sends the start of a request, and nothing more until the token is cancelled.</summary>
    /// <summary>Applies conventions to an endpoint at once.</summary>
    private sealed class Conventions(EndpointBuilder endpoint) : IEndpointConventionBuilder
    {
        public void Add(Action<EndpointBuilder> convention) => convention(endpoint);
    }
}
