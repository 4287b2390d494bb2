using System.Net;
using System.Net.Sockets;
using Custodian.Client.Transport;
using Custodian.Protocol.Connecting;
using Custodian.Protocol.Wire;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Client.Tests.Connecting;

/// <summary>The network allows connections only through a proxy, or only directly, or both.</summary>
public sealed class ProxyTests : IAsyncLifetime
{
    private const string Host = "node-1.test";

    private readonly TestClock _clock = new();
    private ScriptedNode _node = null!;

    public async ValueTask InitializeAsync() =>
        _node = await ScriptedNode.StartAsync("node-1", SetId.Parse("test-set"), TestCertificate.SelfSigned(Host));

    public async ValueTask DisposeAsync() => await _node.DisposeAsync();

    [Fact]
    public async Task Call_NameIsKnownToTheProxyAlone_IsAnsweredThroughIt()
    {
        await using LoopbackProxy proxy = new(_node.Address.Port);

        Assert.Equal(NodeOutcome.Answered, await DescribeAsync(NoSuchName, proxy));
        Assert.Equal($"CONNECT {Host}:{_node.Address.Port} HTTP/1.1", Assert.Single(proxy.Requests));
    }

    [Fact]
    public async Task Call_DirectWayIsOpen_NoProxyIsLookedFor()
    {
        await using LoopbackProxy proxy = new(_node.Address.Port);

        Assert.Equal(NodeOutcome.Answered, await DescribeAsync(OnLoopback, proxy));
        Assert.Equal(0, proxy.Questions);
    }

    [Fact]
    public async Task Call_NodeIsOnLoopback_NoProxyIsLookedFor()
    {
        await using LoopbackProxy proxy = new(_node.Address.Port);
        await _node.StopAsync();

        NodeOutcome outcome = await DescribeAsync(OnLoopback, proxy, host: "127.0.0.1");

        Assert.Equal(NodeCondition.Unreachable, outcome.Condition);
        Assert.Equal(0, proxy.Questions);
    }

    [Fact]
    public async Task Call_ProxyWantsTheLoginOfTheSystem_GetsIt()
    {
        await using LoopbackProxy proxy = new(_node.Address.Port)
        {
            Login = "ann:office",
            Credentials = new NetworkCredential("ann", "office"),
        };

        Assert.Equal(NodeOutcome.Answered, await DescribeAsync(NoSuchName, proxy));
    }

    [Fact]
    public async Task Call_ProxyRefuses_SaysSo()
    {
        await using LoopbackProxy proxy = new(_node.Address.Port) { Login = "ann:office" };

        NodeOutcome outcome = await DescribeAsync(NoSuchName, proxy);

        Assert.Equal(NodeCondition.Unreachable, outcome.Condition);
        Assert.Contains("answered 407", outcome.Explanation, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Call_ProxyOpensTheEncryption_IsNotTrusted()
    {
        await using ScriptedNode inspector = await ScriptedNode.StartAsync("node-1", _node.Set, TestCertificate.SelfSigned(Host));
        await using LoopbackProxy proxy = new(inspector.Address.Port);

        NodeOutcome outcome = await DescribeAsync(NoSuchName, proxy);

        Assert.Equal(NodeCondition.Untrusted, outcome.Condition);
        Assert.Equal(0, inspector.Script.Count("Describe"));
    }

    [Fact]
    public async Task Call_CertificateIsWrongAndTheProxyRefuses_IsNotTrusted()
    {
        await using LoopbackProxy proxy = new(_node.Address.Port) { Login = "ann:office" };

        NodeOutcome outcome = await DescribeAsync(OnLoopback, proxy, host: "other.test");

        Assert.Equal(NodeCondition.Untrusted, outcome.Condition);
        Assert.NotEmpty(proxy.Requests);
    }

    [Fact]
    public async Task Connect_DirectWayIsSilent_TakesTheProxyAfterTwoSecondsAndFirstFromThenOn()
    {
        await using LoopbackProxy proxy = new(_node.Address.Port);
        int direct = 0;
        DeviceNetwork network = new(
            async (_, cancellation) =>
            {
                direct++;
                await Task.Delay(Timeout.InfiniteTimeSpan, _clock, cancellation);
                return [];
            },
            proxy
        );
        NodeDialer dialer = new(Node(Host), network, _clock);

        Task<Stream> first = dialer.ConnectAsync(Patience.Limit, new Traffic(), CancellationToken.None);
        Assert.Equal([TimeSpan.FromSeconds(2)], await _clock.WaitsAsync(_ => true));
        Assert.Equal(0, proxy.Questions);
        _clock.Advance(TimeSpan.FromSeconds(2));
        await (await first).DisposeAsync();
        await (await dialer.ConnectAsync(Patience.Limit, new Traffic(), CancellationToken.None)).DisposeAsync();

        Assert.Equal(2, proxy.Requests.Count);
        Assert.Equal(1, direct);
    }

    [Theory]
    [InlineData("ann:off%40ice@", "answered")]
    [InlineData("ann:wrong@", "answered 407 (ProxyAuthenticationRequired)")]
    public async Task Call_OnlyThroughTheProxy_MakesNoLookupAndHasNoFallback(string login, string end)
    {
        await using LoopbackProxy proxy = new(_node.Address.Port) { Login = "ann:off@ice" };
        int lookups = 0;

        NodeOutcome outcome = await DescribeAsync(
            (host, end) =>
            {
                lookups++;
                return OnLoopback(host, end);
            },
            proxy,
            only: $"http://{login}{proxy.GetProxy(_node.Address)!.Authority}"
        );

        Assert.EndsWith(end, outcome.Explanation, StringComparison.Ordinal);
        Assert.Equal(0, lookups);
    }

    [Fact]
    public async Task Call_AfterATryWithoutAnswer_MakesANewConnection()
    {
        await using LoopbackProxy proxy = new(_node.Address.Port);
        _node.Script.Hang("Describe");
        Task<NodeOutcome> call = DescribeAsync(NoSuchName, proxy, retries: 1);
        await Eventually.HoldsAsync(() => _node.Script.Count("Describe") == 1);

        _clock.Advance(_clock.Waits.Max());
        await Eventually.HoldsAsync(() => _node.Script.Count("Describe") == 2);
        _clock.Advance(_clock.Waits.Max());

        Assert.Equal((NodeCondition.TimedOut, 2), ((await call).Condition, proxy.Requests.Count));
    }

    private static Task<IPAddress[]> NoSuchName(string host, CancellationToken cancellation) =>
        Task.FromException<IPAddress[]>(new SocketException((int)SocketError.HostNotFound));

    private static Task<IPAddress[]> OnLoopback(string host, CancellationToken cancellation) =>
        Task.FromResult<IPAddress[]>([IPAddress.Loopback]);

    private async Task<NodeOutcome> DescribeAsync(
        Func<string, CancellationToken, Task<IPAddress[]>> resolve,
        LoopbackProxy proxy,
        string host = Host,
        string? only = null,
        int retries = 0
    )
    {
        // The clock stands still, so the head start of the direct way never ends.
        CustodianClientOptions options = new CustodianClientOptions().BePatient();
        (options.MaxRetries, options.RetryDelay, options.TimeProvider) = (retries, TimeSpan.Zero, _clock);
        using NodeConnection connection = new(
            Node(host),
            options,
            NullLogger.Instance,
            new DeviceNetwork(resolve, proxy) { OnlyProxy = ProxyTunnel.Parse(only ?? ""), LookupTimeout = Patience.Limit }
        );
        Reply<DescribeResponse> reply = await connection.CallAsync(
            (stub, call) => stub.DescribeAsync(new DescribeRequest { SetId = _node.Set.Value }, call),
            _ => ValueTask.FromResult(TestTokens.For("node-1", "user-1")),
            CancellationToken.None
        );
        return reply.Outcome;
    }

    private CustodianNode Node(string host) =>
        SampleSet.NodeAt(new Uri($"https://{host}:{_node.Address.Port}")) with
        {
            Pins = [TestCertificate.Pin(_node.Certificate)],
        };
}
