using Custodian.Node.Tests.Storage;
using Custodian.Server.Log;

namespace Custodian.Node.Tests.Witnessing;

/// <summary>The tree over the server's own log, as its loops use it.</summary>
[Trait("Database", "Both")]
public sealed class OwnLogTests : StoreTests
{
    private readonly TestClock _clock = new();

    [Fact]
    public async Task Grow_DamagedLog_IsReadAgainOnlyAfterAPause()
    {
        var peers = new LogPeers(Count: 0, AnswersNeeded: 0);
        await using NodeStore store = await FilledAsync(300);
        using (var before = new OwnLog(store, peers, _clock))
        {
            Assert.True(await before.TryKeepAsync(await before.GrowAsync(CancellationToken.None), "a note", CancellationToken.None));
        }

        Assert.Equal(1, _folder.Tamper("UPDATE audit SET id = 1000 WHERE id = 200"));
        using var log = new OwnLog(store, peers, _clock);
        string first = await DamageAsync(log);

        // From now on, the log is whole again.
        Assert.Equal(1, _folder.Tamper("UPDATE audit SET id = 200 WHERE id = 1000"));
        Assert.Equal(first, await DamageAsync(log));

        _clock.Advance(OwnLog.DamagePause);
        Assert.Equal(300, (await log.GrowAsync(CancellationToken.None)).Size);
    }

    private static async Task<string> DamageAsync(OwnLog log)
    {
        StorageException damaged = await Assert.ThrowsAsync<StorageException>(() => log.GrowAsync(CancellationToken.None));
        Assert.Equal(StorageFault.Tampered, damaged.Fault);
        return damaged.Message;
    }
}
