using System.Net;
using System.Net.Sockets;
using Custodian.Client.Transport;
using Custodian.Protocol.Wire;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Client.Tests.Connecting;

/// <summary>The network allows connections only through a proxy, or only directly, or both.</summary>
public sealed class ProxyTests : IAsyncLifetime
{
    private const string Host = "node-1.test";

    private readonly TestClock _clock = new();
    private ScriptedNode _node = null!;

    public async Task InitializeAsync() =>
        _node = await ScriptedNode.StartAsync("node-1", SetId.Parse("test-set"), TestCertificate.SelfSigned(Host));

    public async Task DisposeAsync() => await _node.DisposeAsync();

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

        Task<Stream> first = dialer.ConnectAsync(CancellationToken.None);
        Assert.Equal([TimeSpan.FromSeconds(2)], await _clock.WaitsAsync(_ => true));
        Assert.Equal(0, proxy.Questions);
        _clock.Advance(TimeSpan.FromSeconds(2));
        await (await first).DisposeAsync();
        await (await dialer.ConnectAsync(CancellationToken.None)).DisposeAsync();

        Assert.Equal(2, proxy.Requests.Count);
        Assert.Equal(1, direct);
    }

    private static Task<IPAddress[]> NoSuchName(string host, CancellationToken cancellation) =>
        Task.FromException<IPAddress[]>(new SocketException((int)SocketError.HostNotFound));

    private static Task<IPAddress[]> OnLoopback(string host, CancellationToken cancellation) =>
        Task.FromResult<IPAddress[]>([IPAddress.Loopback]);

    private async Task<NodeOutcome> DescribeAsync(
        Func<string, CancellationToken, Task<IPAddress[]>> resolve,
        LoopbackProxy proxy,
        string host = Host
    )
    {
        // The clock stands still, so the head start of the direct way never ends.
        CustodianClientOptions options = new CustodianClientOptions().BePatient();
        (options.MaxRetries, options.TimeProvider) = (0, _clock);
        using NodeConnection connection = new(Node(host), options, NullLogger.Instance, new DeviceNetwork(resolve, proxy));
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
