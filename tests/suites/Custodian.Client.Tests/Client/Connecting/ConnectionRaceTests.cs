using System.Net.Sockets;
using Custodian.Platform.Connecting;

namespace Custodian.Client.Tests.Connecting;

/// <summary>Tests in which order the addresses of a host are tried, and which connection is used.</summary>
public sealed class ConnectionRaceTests
{
    private static readonly TimeSpan HeadStart = TimeSpan.FromMilliseconds(250);

    private readonly TestClock _clock = new();
    private readonly Way _first = new();
    private readonly Way _second = new();
    private readonly Task<Stream> _race;

    public ConnectionRaceTests() => _race = RunAsync(CancellationToken.None, _first, _second);

    [Fact]
    public async Task Run_FirstConnectsInItsHeadStart_NoOtherIsTried()
    {
        _clock.Advance(HeadStart - TimeSpan.FromTicks(1));

        Stream connection = _first.Connect();

        Assert.Same(connection, await _race);
        Assert.False(_second.Begun.IsCompleted);
    }

    [Fact]
    public async Task Run_FirstIsSilent_SecondBeginsAfterTheHeadStartAndWins()
    {
        _clock.Advance(HeadStart);
        await _second.Begun;
        Stream connection = _second.Connect();

        Assert.Same(connection, await _race);
        Assert.True(_first.Cancellation.IsCancellationRequested);
    }

    [Fact]
    public async Task Run_FirstConnectsWhileTheSecondTries_IsUsed()
    {
        _clock.Advance(HeadStart);
        await _second.Begun;

        Stream connection = _first.Connect();

        Assert.Same(connection, await _race);
        Assert.True(_second.Cancellation.IsCancellationRequested);
    }

    [Fact]
    public async Task Run_FirstFails_SecondBeginsAtOnce()
    {
        _first.Fail(new SocketException((int)SocketError.HostUnreachable));
        await _second.Begun;

        Assert.Same(_second.Connect(), await _race);
    }

    [Fact]
    public async Task Run_LoserConnectsAnyway_ItsConnectionIsClosed()
    {
        _clock.Advance(HeadStart);
        await _second.Begun;
        _second.Connect();
        await _race;

        Stream late = _first.Connect();

        Assert.False(late.CanRead);
    }

    [Fact]
    public async Task Run_AllFail_ThrowsTheRefusalBeforeALaterMissingRoute()
    {
        _first.Fail(new SocketException((int)SocketError.ConnectionRefused));
        await _second.Begun;
        _second.Fail(new SocketException((int)SocketError.NetworkUnreachable));

        Assert.Equal(SocketError.ConnectionRefused, (await Assert.ThrowsAsync<SocketException>(() => _race)).SocketErrorCode);
    }

    [Fact]
    public async Task Run_Cancelled_CancelsEveryAttempt()
    {
        using CancellationTokenSource cancel = new();
        Way first = new();
        Task<Stream> race = RunAsync(cancel.Token, first);

        await cancel.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => race);
        Assert.True(first.Cancellation.IsCancellationRequested);
    }

    private Task<Stream> RunAsync(CancellationToken cancellation, params Way[] ways) =>
        ConnectionRace.RunAsync(ways.Select(way => new ConnectionRace.Attempt(way.TryAsync)), HeadStart, _clock, cancellation);

    /// <summary>A way to connect that the test controls.</summary>
    private sealed class Way
    {
        private readonly TaskCompletionSource _begun = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private readonly TaskCompletionSource<Stream> _end = new();

        internal Task Begun => _begun.Task;

        internal CancellationToken Cancellation { get; private set; }

        internal Task<Stream> TryAsync(CancellationToken cancellation)
        {
            Cancellation = cancellation;
            _begun.SetResult();
            return _end.Task;
        }

        internal MemoryStream Connect()
        {
            MemoryStream connection = new();
            _end.SetResult(connection);
            return connection;
        }

        internal void Fail(Exception failure) => _end.SetException(failure);
    }
}
