using Custodian.Node.Tests.Storage;
using Custodian.Server.Replicas;

namespace Custodian.Node.Tests.Replicas;

/// <summary>Commands on a shared database exclude each other by leases.</summary>
[Trait("Stage", "node")]
public sealed class LeaseTests : IDisposable
{
    private readonly StoreFolder _folder = new(isShared: true);

    [Fact]
    public async Task Take_WhileAnotherHoldsIt_IsRefusedUntilItIsGivenBack()
    {
        await using Lease first = (await TakeAsync("keys"))!;

        Assert.Null(await TakeAsync("keys"));
        Assert.True(Lease.IsHeld(_folder.Options, "keys"));
        await using Lease? other = await TakeAsync("backup");
        Assert.NotNull(other);

        await first.DisposeAsync();
        Assert.False(Lease.IsHeld(_folder.Options, "keys"));
        await using Lease? second = await TakeAsync("keys");
        Assert.NotNull(second);
    }

    [Fact]
    public async Task Renew_WhileALongTransactionHasTheWritersLock_GoesOn()
    {
        await using Lease lease = (await TakeAsync("keys"))!;
        using Sql writer = _folder.Options.OpenWriter();
        writer.BeginWrite();
        long until = _folder.Number("SELECT until_ms FROM leases");

        await Eventually.HoldsAsync(() => LeaseTable.Read(writer, "keys")!.UntilMs > until);

        Assert.False(lease.Lost.IsCancellationRequested);
    }

    [Fact]
    public async Task Renew_AfterItRanOut_IsLostAndLeavesTheNextHolderAlone()
    {
        await using Lease frozen = (await TakeAsync("keys"))!;
        _folder.Tamper("UPDATE leases SET until_ms = 1");
        await using Lease? next = await TakeAsync("keys");

        await Eventually.HoldsAsync(() => frozen.Lost.IsCancellationRequested);
        await frozen.DisposeAsync();

        Assert.NotNull(next);
        Assert.True(Lease.IsHeld(_folder.Options, "keys"));
    }

    [Fact]
    public async Task Renew_DatabaseIsAwayForAWholeLease_IsLost()
    {
        PostgresSettings brief = _folder.Options.Postgres! with { Lease = TimeSpan.FromMilliseconds(100) };
        await using Lease lease = (await Lease.TryTakeAsync(_folder.Options with { Postgres = brief }, "keys"))!;

        _folder.Tamper("DROP TABLE leases");

        await Eventually.HoldsAsync(() => lease.Lost.IsCancellationRequested);
    }

    public void Dispose() => _folder.Dispose();

    private Task<Lease?> TakeAsync(string name) => Lease.TryTakeAsync(_folder.Options, name);
}
