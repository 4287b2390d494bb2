using Custodian.Node.Tests.Storage;
using Custodian.Server;
using Custodian.Server.Health;
using Custodian.Server.Replicas;
using Microsoft.Extensions.Logging;

namespace Custodian.Node.Tests.Replicas;

/// <summary>Replicas on one database send heartbeats, and one of them leads.</summary>
[Trait("Stage", "node")]
public sealed class PresenceTests : IDisposable
{
    private readonly StoreFolder _folder = new(isShared: true);
    private readonly TestLog _lines = new();
    private readonly Readiness _readiness = new();

    public PresenceTests() => _readiness.Holds(ReadinessPart.Start);

    /// <summary>For a replica whose row runs out soon after it falls silent.</summary>
    private DatabaseOptions Brief =>
        _folder.Options with
        {
            Postgres = _folder.Options.Postgres! with { Lease = TimeSpan.FromMilliseconds(100) },
        };

    [Fact]
    public async Task Start_TwoReplicas_BothAreListedAndTheFirstLeads()
    {
        await using Presence first = await StartAsync(_folder.Options, report: [7]);
        await using Presence second = await StartAsync(_folder.Options);

        Assert.Equal((true, false), (first.Leadership.IsLeader, second.Leadership.IsLeader));
        Assert.Equal(2, second.Census.Live);
        Replica listed = Assert.Single(ReadLive(), replica => replica.Id == first.Id);
        Assert.Equal((Environment.MachineName, NodeSchema.Migrations[^1].To, true), (listed.Host, listed.Schema, listed.IsReady));
        Assert.Equal([7], listed.Report);
    }

    [Fact]
    public async Task Stop_OfTheLeader_FreesLeaseAndRowAtOnce()
    {
        await using Presence first = await StartAsync(_folder.Options);

        await first.DisposeAsync();

        Assert.False(first.Leadership.IsLeader);
        Assert.Empty(ReadLive());
        await using Presence second = await StartAsync(_folder.Options);
        Assert.True(second.Leadership.IsLeader);
    }

    [Fact]
    public async Task Send_LeaderFellSilent_AnotherLeadsAndTheFormerFollows()
    {
        (Leadership former, Leadership next) = (new Leadership(), new Leadership());
        using var silent = new Heartbeat(Brief, "silent", new Membership(), former);
        using var other = new Heartbeat(_folder.Options, "other", new Membership(), next);
        silent.Send(isReady: true, []);

        await Eventually.HoldsAsync(() => other.Send(isReady: true, []).Live == 1);

        Assert.Equal((false, true), (former.IsLeader, next.IsLeader));
        Assert.Equal(2, silent.Send(isReady: true, []).Live);
        Assert.False(former.IsLeader);
    }

    [Fact]
    public void Send_LeaderIsUnready_GivesWayOnlyToAReadyReplica()
    {
        (Leadership first, Leadership second) = (new Leadership(), new Leadership());
        using var one = new Heartbeat(_folder.Options, "one", new Membership(), first);
        using var other = new Heartbeat(_folder.Options, "other", new Membership(), second);
        one.Send(isReady: false, []);
        other.Send(isReady: false, []);
        one.Send(isReady: false, []);
        other.Send(isReady: true, []);
        Assert.Equal((true, false), (first.IsLeader, second.IsLeader));

        one.Send(isReady: false, []);
        other.Send(isReady: true, []);

        Assert.Equal((false, true), (first.IsLeader, second.IsLeader));
    }

    [Fact]
    public async Task Alone_AndALiveReplica_ExcludeEachOther()
    {
        await using (Presence serving = await StartAsync(_folder.Options))
        {
            Assert.Null(await Lease.TryTakeAsync(_folder.Options, Lease.Alone));
        }

        await using (Lease? alone = await Lease.TryTakeAsync(_folder.Options, Lease.Alone))
        {
            OperatorException refusal = await Assert.ThrowsAsync<OperatorException>(() => StartAsync(_folder.Options));
            Assert.Contains("is at work on the database", refusal.Message, StringComparison.Ordinal);
        }

        await using Presence later = await StartAsync(_folder.Options);
        Assert.Equal(later.Id, Assert.Single(ReadLive()).Id);
    }

    [Theory]
    [InlineData(Lease.Alone)]
    [InlineData("keys")]
    public async Task Send_ACommandRanWhileTheReplicaWasFrozen_IsRefused(string lease)
    {
        using var frozen = new Heartbeat(Brief, "frozen", new Membership(), new Leadership());
        frozen.Send(isReady: true, []);
        await Eventually.HoldsAsync(() => ReadLive().Count == 0);

        await (await Lease.TryTakeAsync(_folder.Options, lease))!.DisposeAsync();

        Assert.Equal(Membership.PassedOver, Assert.Throws<OperatorException>(() => frozen.Send(isReady: true, [])).Message);
        Assert.Empty(ReadLive());
    }

    [Fact]
    public async Task Send_ACommandRunsWhileTheReplicaIsLive_GoesOn()
    {
        using var live = new Heartbeat(_folder.Options, "live", new Membership(), new Leadership());
        live.Send(isReady: true, []);

        await using Lease? keys = await Lease.TryTakeAsync(_folder.Options, "keys");

        Assert.NotNull(keys);
        Assert.Equal(1, live.Send(isReady: true, []).Live);
    }

    [Fact]
    public async Task Run_TheSchemaBecameNewer_DismissesTheReplica()
    {
        await using Presence presence = await StartAsync(Brief);

        _folder.Tamper("UPDATE log_head SET schema = schema + 1");

        await presence.Dismissed.WaitAsync(Patience.Limit);
        Assert.False(presence.Leadership.IsLeader || _readiness.Current.IsReady);
        Assert.Contains("this program knows only schemas up to", Assert.Single(_lines.TakeWarnings()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Run_DatabaseIsAwayForLongerThanALease_IsUnreadyAndThenGoesOn()
    {
        await using Presence presence = await StartAsync(Brief);
        string schema = _folder.Options.Postgres!.Schema;

        _folder.Tamper($"ALTER SCHEMA {schema} RENAME TO {schema}_away");
        await Eventually.HoldsAsync(() => !_readiness.Current.IsReady && !presence.Leadership.IsLeader);
        Assert.False(presence.IsConnected);
        _folder.Tamper($"ALTER SCHEMA {schema}_away RENAME TO {schema}");

        await Eventually.HoldsAsync(() => _readiness.Current.IsReady && presence.Leadership.IsLeader);
        Assert.True(presence.IsConnected);
        Assert.Contains("takes no heartbeat", Assert.Single(_lines.TakeWarnings()), StringComparison.Ordinal);
    }

    public void Dispose()
    {
        _folder.Dispose();
        _lines.Dispose();
    }

    private List<Replica> ReadLive() => _folder.Options.Read(sql => ReplicaTable.ReadLive(sql, _folder.Options.Clock.GetUtcNow()));

    private async Task<Presence> StartAsync(DatabaseOptions options, byte[]? report = null)
    {
        var presence = new Presence(options, new Membership(), _readiness, new Logger<Presence>(_lines)) { Report = report ?? [] };
        try
        {
            await presence.StartAsync(CancellationToken.None);
            return presence;
        }
        catch
        {
            await presence.DisposeAsync();
            throw;
        }
    }
}
