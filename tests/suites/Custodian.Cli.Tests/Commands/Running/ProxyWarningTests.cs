using System.Net;
using Custodian.Cli.Commands.Running;
using Custodian.Protocol.Connecting;

namespace Custodian.Cli.Tests.Commands.Running;

/// <summary>The system searches the network for its proxy, and answers only when the test lets it.</summary>
public sealed class ProxyWarningTests : IDisposable
{
    private const string Warning = "a proxy is set, but custody connects directly first";
    private static readonly Uri s_node = new("https://node.example");

    private readonly SearchingProxy _system = new();
    private readonly TestClock _clock = new();
    private readonly MemoryStream _output = new();
    private readonly StringWriter _messages = new();

    [Fact]
    public async Task Connection_SearchEndsQuickly_BeginsAfterOneWarning()
    {
        (ProxyWarning warning, _) = Begin();
        _system.Answer();

        await Task.WhenAll(warning.BeforeConnectionAsync(s_node), warning.BeforeConnectionAsync(new("https://other.example")));

        Assert.Equal(1, _messages.ToString().Split(Warning).Length - 1);
    }

    [Fact]
    public async Task Connections_SearchHangs_WaitOneSecondTogetherAndSearchOnce()
    {
        (ProxyWarning warning, _) = Begin();

        Task first = warning.BeforeConnectionAsync(s_node);
        _clock.Advance(TimeSpan.FromSeconds(1));
        await first.WaitAsync(Patience.Limit);
        await warning.BeforeConnectionAsync(s_node).WaitAsync(Patience.Limit);

        Assert.Empty(_messages.ToString());
        _system.Answer();
        warning.AwaitSearches(CancellationToken.None);
        Assert.Contains(Warning, _messages.ToString(), StringComparison.Ordinal);
        Assert.Equal(1, _system.Searches);
    }

    [Fact]
    public async Task Json_SearchOutlastsTheWork_StillListsTheWarning()
    {
        (ProxyWarning warning, Reporter reporter) = Begin(json: true);
        _ = warning.BeforeConnectionAsync(s_node);

        Task ending = Task.Run(() => reporter.Result([], ""));
        await _clock.WaitsAsync(wait => wait == TimeSpan.FromSeconds(10));
        _system.Answer();
        await ending.WaitAsync(Patience.Limit);

        Assert.Contains(Warning, Encoding.UTF8.GetString(_output.ToArray()), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task End_SearchNeverEnds_ComesAfterTenSecondsOrControlC(bool isCancelled)
    {
        (ProxyWarning warning, _) = Begin();
        _ = warning.BeforeConnectionAsync(s_node);

        Task ending = Task.Run(() => warning.AwaitSearches(new CancellationToken(isCancelled)));
        await _clock.WaitsAsync(wait => wait == TimeSpan.FromSeconds(10));
        _clock.Advance(TimeSpan.FromSeconds(isCancelled ? 0 : 10));
        await ending.WaitAsync(Patience.Limit);

        Assert.Empty(_messages.ToString());
    }

    public void Dispose()
    {
        _system.Answer();
        _output.Dispose();
        _messages.Dispose();
    }

    private (ProxyWarning, Reporter) Begin(bool json = false)
    {
        CommandEnvironment environment = new()
        {
            Input = Stream.Null,
            Output = _output,
            Messages = _messages,
            Variable = _ => null,
            Time = _clock,
        };
        Reporter reporter = new(environment, json, quiet: false);
        ProxyWarning warning = new(DeviceNetwork.OfProcess with { Proxy = _system }, environment, reporter);
        reporter.AwaitWarnings = () => warning.AwaitSearches(CancellationToken.None);
        return (warning, reporter);
    }

    private sealed class SearchingProxy : IWebProxy
    {
        private readonly TaskCompletionSource _found = new();
        private int _searches;

        public ICredentials? Credentials { get; set; }

        internal int Searches => _searches;

        public Uri GetProxy(Uri destination)
        {
            Interlocked.Increment(ref _searches);
            _found.Task.Wait();
            return new Uri("http://proxy.example:3128");
        }

        public bool IsBypassed(Uri host) => false;

        internal void Answer() => _found.TrySetResult();
    }
}
