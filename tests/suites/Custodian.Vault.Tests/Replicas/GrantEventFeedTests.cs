using Custodian.Server.Data;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Store;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Replicas;

[Trait("Stage", "vault")]
public sealed class GrantEventFeedTests : IDisposable
{
    private readonly VaultFolder _folder = new(isShared: true);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Look_AfterManyEventsAndAfterKeysWereUsedAgain_MissesNoReader()
    {
        Assert.Equal(0, await _folder.RunAsync("init"));
        using Sql sql = _folder.Database.OpenWriter();
        var feed = new GrantEventFeed();
        Assert.Null(sql.InSnapshot(feed.Look));

        Assert.Equal(Tell(readers: 300), sql.InSnapshot(feed.Look));
        Assert.Equal(Tell(readers: 1), sql.InSnapshot(feed.Look));
        Assert.Empty(sql.InSnapshot(feed.Look)!);

        _folder.Edit("DELETE FROM grant_events WHERE id > 299");
        Tell(readers: 2);
        Assert.Null(sql.InSnapshot(feed.Look));
        Assert.Equal(Tell(readers: 1), sql.InSnapshot(feed.Look));

        HashSet<UInt128> Tell(int readers)
        {
            HashSet<UInt128> told = [];
            var granted = new NewGrantEvent(GrantEventKind.Granted, Person.Hash("grant"), TimeMs: 1);
            sql.InTransaction(() => GrantEventWriter.Run(sql, told, events =>
                {
                    for (int i = 0; i < readers; i++)
                    {
                        events.Tell(RandomNumberGenerator.GetBytes(AccountRows.Size), granted);
                    }

                    return true;
                }));
            Assert.Equal(readers, told.Count);
            return told;
        }
    }
}
