using System.Net;
using System.Net.Sockets;
using Custodian.Platform.Connecting;

namespace Custodian.Client.Tests.Connecting;

/// <summary>Tests when the last known addresses stand in for a name server.</summary>
public sealed class NameLookupTests
{
    private static readonly IPAddress[] Former = [IPAddress.Parse("192.0.2.1")];
    private static readonly IPAddress[] Present = [IPAddress.Parse("192.0.2.2")];

    private readonly TestClock _clock = new();
    private readonly NameLookup _names;
    private Task<IPAddress[]> _answer = Task.FromResult(Former);
    private int _lookups;

    public NameLookupTests() =>
        _names = new(
            _ =>
            {
                _lookups++;
                return _answer;
            },
            _clock
        );

    [Fact]
    public async Task Resolve_NameServerIsSlow_GivesTheLastAddressesAndGoesOnWithOneLookup()
    {
        await ResolveAsync();
        TaskCompletionSource<IPAddress[]> slow = new();
        _answer = slow.Task;

        Task<IPAddress[]> early = ResolveAsync();
        _clock.Advance(NameLookup.Patience);
        Assert.Equal(Former, await early);
        Task<IPAddress[]> late = ResolveAsync();
        slow.SetResult(Present);

        Assert.Equal((Present, 2), (await late, _lookups));
    }

    [Theory]
    [InlineData(SocketError.TryAgain, 59, true)]
    [InlineData(SocketError.TryAgain, 60, false)]
    [InlineData(SocketError.HostNotFound, 0, false)]
    public async Task Resolve_LookupFails_UsesOnlyRecentAddressesOfANameThatMayExist(SocketError error, int minutes, bool works)
    {
        await ResolveAsync();
        _answer = Task.FromException<IPAddress[]>(new SocketException((int)error));
        _clock.Advance(TimeSpan.FromMinutes(minutes));

        Assert.Equal(works, await Record.ExceptionAsync(ResolveAsync) is null);
    }

    private Task<IPAddress[]> ResolveAsync() => _names.ResolveAsync("node.test", CancellationToken.None);
}
