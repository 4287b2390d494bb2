using Custodian.Hsm.Tests;
using Custodian.Node.Keys;
using Custodian.Node.Tests.Api.Node;
using Custodian.Node.Tests.Storage;
using Custodian.Server.Replicas;

namespace Custodian.Node.Tests.Keys;

/// <summary>Keys of a node with two replicas. The node itself leads, and each test starts the watches that it needs.</summary>
[Trait("Stage", "node")]
public sealed class ReplicaKeyTests : IAsyncLifetime
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    private SealedNode _node = null!;
    private CuedHsm _otherHsm = null!;
    private NodeStore _otherStore = null!;
    private Presence _other = null!;

    public async ValueTask InitializeAsync()
    {
        _node = await SealedNode.OpenAsync(isShared: true);
        _otherHsm = _node.AnotherHsm();
        _otherStore = await StoreFolder.OpenAsync(_node.Options.OnPostgres(), _otherHsm);
        _other = await Loops.JoinAsync(_otherStore.Database.Options);
    }

    public async ValueTask DisposeAsync()
    {
        string[] warnings = [.. _node.Log.TakeWarnings()];
        await _other.DisposeAsync();
        await _otherStore.DisposeAsync();
        await _node.DisposeAsync();
        Assert.Empty(warnings);
    }

    [Fact]
    public async Task Retire_ReplicaHasNotSeenTheNewKey_WaitsForIt()
    {
        await using KeyWatch first = _node.Watch(interval: Interval);
        await using KeyWatch second = WatchOther();
        Stall check = await StallOtherAsync();

        await _node.RotateAuditAsync();
        await Eventually.HoldsAsync(async () => (await ObstaclesAsync()).Length == 1);

        Assert.StartsWith($"replica {_other.Id} on ", (await ObstaclesAsync())[0], StringComparison.Ordinal);
        check.LetGo();
        await Eventually.HoldsAsync(async () => (await ObstaclesAsync()).Length == 0);

        async Task<string[]> ObstaclesAsync() => [.. KeyRetirement.Obstacles(await _node.ReadVerifiedAsync(), KeyPurpose.Audit, 1)];
    }

    /// <summary>Clients may hold keys that the replica prepared in its last second.</summary>
    [Fact]
    public async Task Watch_ReplicaLagsAndThenStops_ResealsOnlyThenAndCountsTheUseFromThen()
    {
        await _node.AddAsync(2);
        await using KeyWatch first = _node.Watch(interval: Interval);
        await using KeyWatch second = WatchOther();
        await StallOtherAsync();
        uint version = await _node.RotateSealAsync();
        await Eventually.HoldsAsync(async () => await SinceAsync() > 0);

        long since = await SinceAsync();
        await Eventually.HoldsAsync(async () => await SinceAsync() > since + (5 * Interval.TotalMilliseconds));
        Assert.Equal(2, (await _node.UseAsync()).SealedBefore(version));
        await _other.DisposeAsync();

        await _node.ResealedAsync(version);

        async Task<long> SinceAsync() => (await _node.UseAsync()).FirstUseMs.GetValueOrDefault((KeyPurpose.Seal, version));
    }

    [Fact]
    public async Task Watch_OfAReplicaThatDoesNotLead_UsesTheNewKeyAndResealsNothing()
    {
        await _node.AddAsync(2);
        uint version = await _node.RotateSealAsync();

        await using KeyWatch second = WatchOther();
        await _node.CheckedAgainAsync();

        KeyUse use = await _node.UseAsync();
        Assert.Contains((KeyPurpose.Seal, version), use.FirstUseMs.Keys);
        Assert.Equal(2, use.SealedBefore(version));
    }

    [Fact]
    public async Task WaitUntilSeen_OneReplicaDoesNotLookAtItsToken_NamesItUntilItDoes()
    {
        await using KeyWatch first = _node.Watch(interval: Interval);
        await using KeyWatch second = WatchOther();
        Stall check = await StallOtherAsync();

        TokenKey made = TokenVersions.MakeInSoftHsm(KeyPurpose.Seal, 2);
        await Eventually.HoldsAsync(async () => (await WaitAsync(TimeSpan.Zero)).Length == 1);

        Assert.StartsWith(_other.Id, (await WaitAsync(TimeSpan.Zero))[0], StringComparison.Ordinal);
        check.LetGo();
        Assert.Empty(await WaitAsync(Patience.Limit));

        // A watch warns of an unlisted key after twelve checks, which take a minute outside tests.
        await Task.WhenAll(first.StopAsync(CancellationToken.None), second.StopAsync(CancellationToken.None));
        Assert.All(_node.Log.TakeWarnings(), said => Assert.Contains("the database does not list it", said, StringComparison.Ordinal));

        Task<string[]> WaitAsync(TimeSpan limit) =>
            ReplicaKeys.WaitUntilSeenAsync(_node.Store.Database, made, limit, CancellationToken.None);
    }

    private KeyWatch WatchOther() => _node.WatchOf(_otherHsm, _otherStore, _other, rate: 100_000, Interval);

    /// <summary>Waits until both replicas have reported their keys. Then holds the second one's next check.</summary>
    private async Task<Stall> StallOtherAsync()
    {
        await Eventually.HoldsAsync(async () =>
            (await ReplicaKeys.ReadAllAsync(_node.Store.Database, CancellationToken.None)).Count(replica => replica.Used is not null) == 2
        );
        Stall check = _otherHsm.StallRefresh();
        await check.Reached;
        return check;
    }
}
