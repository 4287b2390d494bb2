using System.Net;
using System.Net.Sockets;
using Custodian.Client.Transport;
using Custodian.Platform.Connecting;
using Custodian.Protocol.Wire;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Client.Tests.Connecting;

/// <summary>Tests when the SDK connects through a proxy, and what happens if that proxy fails.</summary>
public sealed class ProxyTests : IAsyncLifetime
{
    private const string Host = "node-1.test";

    private readonly TestClock _clock = new();
    private ScriptedNode _node = null!;
    private int _lookups;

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
    public async Task Call_SystemHasAProxy_GoesThroughItWithoutALookup()
    {
        await using LoopbackProxy proxy = new(_node.Address.Port);

        Assert.Equal(NodeOutcome.Answered, await DescribeAsync(OnLoopback, proxy));
        Assert.Equal((1, 0), (proxy.Requests.Count, _lookups));
    }

    [Fact]
    public async Task Call_SystemExemptsTheNode_ConnectsDirectly()
    {
        await using LoopbackProxy proxy = new(_node.Address.Port) { Exempt = Host };

        Assert.Equal(NodeOutcome.Answered, await DescribeAsync(OnLoopback, proxy));
        Assert.Equal((0, 1), (proxy.Requests.Count, _lookups));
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
    public async Task Call_ProxyRefuses_SaysSoAndHasNoFallback()
    {
        await using LoopbackProxy proxy = new(_node.Address.Port) { Login = "ann:office" };

        NodeOutcome outcome = await DescribeAsync(OnLoopback, proxy);

        Assert.Equal((NodeCondition.Unreachable, 0), (outcome.Condition, _lookups));
        Assert.Contains("answered 407", outcome.Explanation, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Call_ProxyOpensTheEncryption_IsNotTrustedAndNamesTheProxy()
    {
        await using ScriptedNode inspector = await ScriptedNode.StartAsync("node-1", _node.Set, TestCertificate.SelfSigned(Host));
        await using LoopbackProxy proxy = new(inspector.Address.Port);

        NodeOutcome outcome = await DescribeAsync(OnLoopback, proxy);

        Assert.Equal((NodeCondition.Untrusted, 0), (outcome.Condition, _lookups));
        Assert.Contains("through the proxy 127.0.0.1:", outcome.Explanation, StringComparison.Ordinal);
        Assert.Equal(0, inspector.Script.Count("Describe"));
    }

    [Fact]
    public async Task Call_SystemsProxyIsOfAnUnknownKind_FailsWithoutALookup()
    {
        NodeOutcome outcome = await DescribeAsync(OnLoopback, new WebProxy("socks4://127.0.0.1:9"));

        Assert.Equal((NodeCondition.Unreachable, 0), (outcome.Condition, _lookups));
        Assert.Contains("neither an HTTP nor a SOCKS 5 proxy", outcome.Explanation, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Connect_SearchForTheSystemsProxyNeverEnds_FailsWithoutALookup()
    {
        using EndlessSearch search = new();
        DeviceNetwork network = new(OnLoopback, search) { LookupTimeout = TimeSpan.Zero };

        var failure = await Assert.ThrowsAsync<ProxyException>(() => network.ConnectAsync(Node(Host).Address, new Traffic(), default));

        Assert.Equal(("the proxy of this system was not found in time", 0), (failure.Message, _lookups));
    }

    [Fact]
    public async Task Connect_ProxyIsTurnedOff_ConnectsDirectly()
    {
        await using LoopbackProxy proxy = new(_node.Address.Port);
        DeviceNetwork network = new DeviceNetwork(OnLoopback, proxy) { LookupTimeout = Patience.Limit }.Through(null);

        (Stream line, string? used) = await network.ConnectAsync(Node(Host).Address, new Traffic(), default);
        await line.DisposeAsync();

        Assert.Equal((null, 0, 1), (used, proxy.Questions, _lookups));
    }

    /// <summary>A stall guard leaves out only one lookup, so a slow name server would otherwise end the call.</summary>
    [Fact]
    public async Task Connect_SearchAndLookup_CountAsOneLookup()
    {
        TaskCompletionSource<IPAddress[]> addresses = new();
        TaskCompletionSource asked = new();
        DeviceNetwork network = new(
            (_, _) =>
            {
                asked.SetResult();
                return addresses.Task;
            },
            new WebProxy()
        );
        Traffic traffic = new();
        traffic.LookedUp += () => Interlocked.Increment(ref _lookups);

        var connecting = (network with { LookupTimeout = Patience.Limit }).ConnectAsync(Node(Host).Address, traffic, default);
        await asked.Task.WaitAsync(Patience.Limit);
        addresses.SetResult([IPAddress.Loopback]);
        await (await connecting).Line.DisposeAsync();

        Assert.Equal(1, _lookups);
    }

    [Theory]
    [InlineData("ann:off%40ice@", "answered")]
    [InlineData("ann:wrong@", "answered 407 (ProxyAuthenticationRequired)")]
    public async Task Call_OnlyThroughTheProxy_MakesNoLookupAndHasNoFallback(string login, string end)
    {
        await using LoopbackProxy proxy = new(_node.Address.Port) { Login = "ann:off@ice" };

        NodeOutcome outcome = await DescribeAsync(OnLoopback, proxy, only: $"http://{login}{proxy.GetProxy(_node.Address)!.Authority}");

        Assert.EndsWith(end, outcome.Explanation, StringComparison.Ordinal);
        Assert.Equal(0, _lookups);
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

    private Task<IPAddress[]> OnLoopback(string host, CancellationToken cancellation)
    {
        Interlocked.Increment(ref _lookups);
        return Task.FromResult<IPAddress[]>([IPAddress.Loopback]);
    }

    private async Task<NodeOutcome> DescribeAsync(
        Func<string, CancellationToken, Task<IPAddress[]>> resolve,
        IWebProxy proxy,
        string host = Host,
        string? only = null,
        int retries = 0
    )
    {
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

    /// <summary>A system that searches the network for its proxy until the test is over.</summary>
    private sealed class EndlessSearch : IWebProxy, IDisposable
    {
        private readonly TaskCompletionSource<Uri?> _found = new();

        public ICredentials? Credentials { get; set; }

        public Uri? GetProxy(Uri destination) => _found.Task.Result;

        public bool IsBypassed(Uri host) => false;

        public void Dispose() => _found.SetResult(null);
    }
}
