using System.Diagnostics.Metrics;
using System.IO.Pipelines;
using System.Net;
using Custodian.Server;
using Custodian.Server.Limits;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Custodian.Node.Tests.Host;

/// <summary>Tests how long a connection keeps its place, and the log lines about connections that get none.</summary>
public sealed class ConnectionGateTests : IDisposable
{
    private readonly ServiceProvider _services = new ServiceCollection().AddMetrics().BuildServiceProvider();
    private readonly TestLog _log = new();
    private readonly TestClock _clock = new();
    private readonly TaskCompletionSource _work = new();
    private readonly ConnectionGate _gate;

    public ConnectionGateTests() => _gate = Gate(connections: 10, ofAddress: 1);

    [Fact]
    public async Task Pass_PeerSendsNoMoreInTheMiddleOfAHandshake_KeepsItsPlaceUntilThatIsOver()
    {
        using var sending = new CancellationTokenSource();
        Task handshake = _gate.PassAsync(_ => _work.Task, Connection(sending.Token));
        await sending.CancelAsync();

        Assert.False(await IsServedAsync());
        _work.SetResult();
        await handshake;
        Assert.True(await IsServedAsync());
    }

    [Fact]
    public async Task Pass_TransportClosedAfterTheHandshake_GivesItsPlaceBackThoughItsWorkNeverEnds()
    {
        using var sending = new CancellationTokenSource();
        _ = _gate.PassAsync(connection => ConnectionGate.FreeWithTransportAsync(_ => _work.Task, connection), Connection(sending.Token));
        Assert.False(await IsServedAsync());

        await sending.CancelAsync();

        Assert.True(await IsServedAsync());
    }

    [Theory]
    [InlineData(1, 10, "connections")]
    [InlineData(10, 1, "address_connections")]
    public async Task Pass_LimitReached_CountsEachConnectionAndLogsOnceASecond(int connections, int ofAddress, string limit)
    {
        ConnectionGate gate = Gate(connections, ofAddress);
        using var measured = new Measured(_services.GetRequiredService<IMeterFactory>(), "test");
        _ = gate.PassAsync(_ => _work.Task, Connection(CancellationToken.None));

        for (int i = 0; i < 5; i++)
        {
            await gate.PassAsync(_ => throw new InvalidOperationException("it was let in"), Connection(CancellationToken.None));
        }

        _clock.Advance(TimeSpan.FromSeconds(1));
        await gate.PassAsync(_ => throw new InvalidOperationException("it was let in"), Connection(CancellationToken.None));

        Assert.Equal(Enumerable.Repeat($"custodian.connections.closed limit={limit}", 6), measured.All.Select(m => m.What));
        Assert.Equal(2, _log.Lines.Count);
        Assert.Contains($"limits:{limit} is reached; 4 more since", _log.Lines.Last(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Pass_TrustedProxySendsHalfAHeader_IsClosedInTimeAndItsPlaceFree()
    {
        var clients = new ProxiedClients(new TrustedProxies([IPNetwork.Parse("127.0.0.1/32")]), TimeSpan.FromSeconds(10), Closed(), _clock);
        var gate = new ConnectionGate(connections: 1, ofAddress: 1, Closed(), clients);
        await PassAsync("PROXY TCP4 192.0.2.1", wait: TimeSpan.FromSeconds(10));
        Assert.Contains("did not come in time", Assert.Single(_log.TakeWarnings()), StringComparison.Ordinal);

        Assert.Equal("192.0.2.1:56324", (await PassAsync("PROXY TCP4 192.0.2.1 192.0.2.9 56324 443\r\n", TimeSpan.Zero))?.ToString());

        async Task<EndPoint?> PassAsync(string sent, TimeSpan wait)
        {
            EndPoint? served = null;
            var received = new Pipe();
            DefaultConnectionContext connection = Connection(CancellationToken.None);
            connection.Transport = new Duplex(received.Reader, new Pipe().Writer);
            await received.Writer.WriteAsync(System.Text.Encoding.ASCII.GetBytes(sent));
            Task pass = gate.PassAsync(
                passed =>
                {
                    served = passed.RemoteEndPoint;
                    return Task.CompletedTask;
                },
                connection
            );
            _clock.Advance(wait);
            await pass;
            return served;
        }
    }

    public void Dispose()
    {
        _services.Dispose();
        _log.Dispose();
    }

    private ConnectionGate Gate(int connections, int ofAddress) => new(connections, ofAddress, Closed());

    private ClosedConnections Closed()
    {
        using var logs = new LoggerFactory([_log]);
        return new ClosedConnections(
            new ServiceProfile("test", "test", "test"),
            _services.GetRequiredService<IMeterFactory>(),
            _clock,
            logs.CreateLogger<ClosedConnections>()
        );
    }

    private static DefaultConnectionContext Connection(CancellationToken closed) =>
        new() { RemoteEndPoint = new IPEndPoint(IPAddress.Loopback, 1), ConnectionClosed = closed };

    private sealed record Duplex(PipeReader Input, PipeWriter Output) : IDuplexPipe;

    private async Task<bool> IsServedAsync()
    {
        bool served = false;
        await _gate.PassAsync(
            _ =>
            {
                served = true;
                return Task.CompletedTask;
            },
            Connection(CancellationToken.None)
        );
        return served;
    }
}
