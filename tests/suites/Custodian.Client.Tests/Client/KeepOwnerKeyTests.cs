namespace Custodian.Client.Tests;

/// <summary>The device saves its owner keys. A record must never be in effect before its owner key is saved.</summary>
public sealed class KeepOwnerKeyTests
{
    [Fact]
    public async Task EnrolAndChange_KeepOwnerKey_HasEachKeyBeforeAnyNodeActivatesItsRecord()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        List<(AccountId Account, RecordId Record, byte[] Key, int Activated)> kept = [];
        CustodianClient client = set.NewClient(options =>
            options.KeepOwnerKey = made =>
            {
                byte[] key = new byte[made.Key.Length];
                made.Key.CopyTo(key);
                kept.Add((made.Account, made.Record, key, set.Nodes.Sum(n => n.Script.Count("Activate"))));
                return ValueTask.CompletedTask;
            }
        );

        using EnrollResult enrolled = await client.EnrollAsync(ScriptedSet.Key, "secret");
        using EnrollResult changed = await client.ChangeSecretAsync("secret", "another");

        Assert.Equal([0, 5], kept.Select(k => k.Activated));
        Assert.All(kept, k => Assert.Equal(set.Account, k.Account));
        Assert.Equal([enrolled.Record.Id, changed.Record.Id], kept.Select(k => k.Record));
        Assert.True(enrolled.OwnerKey.FixedTimeEquals(kept[0].Key) && changed.OwnerKey.FixedTimeEquals(kept[1].Key));
    }

    [Fact]
    public async Task Change_KeepOwnerKeyFails_LeavesTheFormerRecordAlone()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        CustodianClient client = set.NewClient(options => options.KeepOwnerKey = _ => throw new IOException("the disk is full"));

        await Assert.ThrowsAsync<IOException>(() => client.ChangeSecretAsync("secret", "another"));

        Assert.All(Enumerable.Range(0, 5), node => Assert.Single(set.At(node).Records));
        using RecoverResult recovered = await set.NewClient().RecoverAsync("secret");
        await recovered.Settlement;
    }
}
