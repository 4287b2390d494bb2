using Custodian.Client;

namespace Custodian.EndToEnd.Tests.Hostile;

/// <summary>
/// No flood may block one of the node's connections for good. When the attackers are gone, others can use all places again.
/// </summary>
[Trait("Stage", "endtoend-hostile")]
public sealed class ConnectionsLeftTests : IAsyncLifetime
{
    private const int Attackers = 4;
    private const int ConcurrencyLimit = 12;

    private readonly AttackedNode _attacked = new();

    public static TheoryData<string> Names => [.. Floods.All.Keys];

    /// <summary>Starts a node that allows few connections.</summary>
    public async ValueTask InitializeAsync()
    {
        await _attacked.InitializeAsync();
        await _attacked.RestartImpatientAsync($"limits:connections={ConcurrencyLimit}");
    }

    public async ValueTask DisposeAsync() => await _attacked.DisposeAsync();

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Flood_AgainAndAgain_LeavesEveryPlaceFree(string name)
    {
        var floods = new Floods(
            _attacked.Node.Address,
            _attacked.Realm.CaFile,
            _attacked.Realm.Issuer.TokenFor(_attacked.Node.NodeId, "an attacker"),
            5000
        );
        for (int round = 0; round < 2 * ConcurrencyLimit / Attackers; round++)
        {
            using var ending = new CancellationTokenSource(TimeSpan.FromSeconds(1), TimeProvider.System);
            await Task.WhenAll(Enumerable.Range(0, Attackers).Select(_ => Task.Run(() => Floods.All[name](floods, ending.Token))));
        }

        Assert.True(await RecoversInTimeAsync(), "the user finds no place at the node");
    }

    /// <summary>Whether the user can recover again. The node needs its timeouts to clear the attackers' connections.</summary>
    private async Task<bool> RecoversInTimeAsync()
    {
        using var patience = new CancellationTokenSource(Patience.Limit, TimeProvider.System);
        while (!patience.IsCancellationRequested)
        {
            try
            {
                await _attacked.RecoverAsync();
                return true;
            }
            catch (CustodyException)
            {
                await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, CancellationToken.None);
            }
        }

        return false;
    }
}
