using System.Net;
using System.Net.Sockets;
using Custodian.Platform.Connecting;

namespace Custodian.Client.Tests.Connecting;

/// <summary>Tests which transfers go on, and which are ended.</summary>
public sealed class StallGuardTests : IDisposable
{
    private readonly TestClock _clock = new();
    private readonly Traffic _traffic = new();
    private readonly StallGuard _guard;

    public StallGuardTests()
    {
        _guard = new(TimeSpan.FromSeconds(10), _clock, CancellationToken.None);
        _guard.Watch(_traffic, budget: 100_000);
    }

    public void Dispose() => _guard.Dispose();

    [Theory]
    [InlineData(0, 10)]
    [InlineData(10, 11)]
    [InlineData(1000, 3600)]
    public async Task Moved_SoManyBytesASecond_LastsSoManySeconds(int bytes, int seconds) =>
        Assert.Equal(
            seconds,
            await SecondsAsync(() =>
            {
                _guard.Moved(bytes);
                return Task.CompletedTask;
            })
        );

    [Fact]
    public async Task Moved_MuchAtOnce_SavesUpNoMoreThanTheSilence()
    {
        _guard.Moved(1 << 30);

        Assert.Equal(10, await SecondsAsync(() => Task.CompletedTask));
    }

    [Fact]
    public async Task Watch_ServerSendsPaddingForEver_EndsAfterTheBudget()
    {
        using TcpListener listener = new(IPAddress.Loopback, 0);
        listener.Start();
        int port = ((IPEndPoint)listener.LocalEndpoint).Port;
        await using Stream line = await DirectConnection.OpenAsync("127.0.0.1", port, DeviceNetwork.OfProcess, _traffic, default);
        using Socket server = await listener.AcceptSocketAsync();

        Assert.Equal(109, await SecondsAsync(async () => await line.ReadExactlyAsync(new byte[await server.SendAsync(new byte[1000])])));
    }

    [Fact]
    public async Task Watch_SlowLookup_DoesNotCount()
    {
        TaskCompletionSource<int> answer = new();
        Task lookup = _traffic.AwaitLookupAsync(() => answer.Task);
        _clock.Advance(TimeSpan.FromSeconds(18));
        answer.SetResult(0);
        await lookup;

        Assert.Equal(10, await SecondsAsync(() => Task.CompletedTask));
    }

    /// <summary>Counts the seconds until the guard ends the call, up to an hour.</summary>
    private async Task<int> SecondsAsync(Func<Task> eachSecond)
    {
        int seconds = 0;
        for (; !_guard.Token.IsCancellationRequested && seconds < 3600; seconds++)
        {
            await eachSecond();
            _clock.Advance(TimeSpan.FromSeconds(1));
        }

        return seconds;
    }
}
