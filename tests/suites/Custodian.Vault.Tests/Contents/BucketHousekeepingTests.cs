using Custodian.Server.Data;
using Custodian.Server.Log;
using Custodian.Server.Replicas;
using Custodian.Vault.Service.Contents;
using Custodian.Vault.Service.Host;
using Custodian.Vault.Tests.Service;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Vault.Tests.Contents;

/// <summary>When the leader deletes an object, and when it must not. Objects stay for 35 days.</summary>
[Trait("Stage", "vault")]
public sealed class BucketHousekeepingTests : SharedBucketTests
{
    private const long Day = 24 * 3600 * 1000;

    private BucketHousekeeping Leader => Get<BucketHousekeeping>(_first);

    [Fact]
    public async Task Tidy_ARemovedVersion_DeletesItsObjectOnlyAfterTheDays()
    {
        Stored kept = await _anna.PutAsync(Encoding.UTF8.GetBytes("kept"));
        await RemoveOneAsync();

        await PassAsync(days: 34);
        Assert.Equal(2, (await ListAsync()).Count);

        await PassAsync(days: 2);
        Assert.Single(await ListAsync());
        Assert.Equal(0, CountUnnamed());
        Assert.Equal(kept.Ciphertext, (await _anna.ReadAsync(kept.Attribute)).Content);
    }

    /// <summary>A copy of the database lacks the rows of the objects that the original stores later.</summary>
    [Fact]
    public async Task FindStrays_ObjectsWithoutARow_CountsThemAndNeverDeletesThem()
    {
        await _anna.PutAsync(Encoding.UTF8.GetBytes("a version"));
        await _anna.UploadAsync(Encoding.UTF8.GetBytes("an upload"));
        await Bucket.WriteAsync(ContentFolder.DrawName(), [1], default);
        List<string> kept = await ListAsync();
        await RemoveOneAsync();
        await Bucket.WriteAsync("notes", [1], default);

        Assert.Equal(1, await Leader.FindStraysAsync());
        await PassAsync(days: 100);

        Assert.Equal(kept, await ListAsync());
        Assert.True(await Bucket.HoldsAsync("notes", 1, default));
    }

    [Fact]
    public async Task Tidy_ADueObjectThatARowNames_LeavesIt()
    {
        await PutAsync();
        await _anna.UploadAsync(Encoding.UTF8.GetBytes("an upload"));
        _folder.Edit("INSERT INTO unnamed_objects SELECT file, 0 FROM versions UNION ALL SELECT file, 0 FROM uploads");

        await Leader.TidyAsync();

        Assert.Equal(2, (await ListAsync()).Count);
        Assert.Equal(0, CountUnnamed());
    }

    [Fact]
    public async Task Tidy_AfterARestore_PausesUntilItsAcceptanceIsAsOldAsTheBackups()
    {
        await RemoveOneAsync();
        await _first.Runtime.Store.Restore.MarkBehindAsync(_folder.Database.Read(sql => _first.Runtime.Store.Log.ReadEpoch(sql)), default);
        Assert.NotEmpty(_folder.Database.Read(sql => sql.ReadAll("SELECT 1 FROM restoration WHERE accepted_ms = 0", _ => 1)));

        await PassAsync(days: 100);
        Assert.Single(await ListAsync());

        await _first.Runtime.Store.Restore.AcceptAsync(default);
        await Eventually.HoldsAsync(() => Get<OwnLog>(_first).IsWhole);
        await Leader.TidyAsync();
        Assert.Single(await ListAsync());

        _folder.Edit($"UPDATE restoration SET accepted_ms = accepted_ms - {36 * Day}");
        await Leader.TidyAsync();
        Assert.Empty(await ListAsync());
    }

    [Fact]
    public async Task Tidy_NotTheLeaderOrNotCheckedOrWithAWrongDate_DeletesNothing()
    {
        await RemoveOneAsync();
        _folder.Edit("UPDATE unnamed_objects SET since_ms = 0");
        using var unheard = ActivatorUtilities.CreateInstance<OwnLog>(_first.Services, new LogPeers(Count: 2, AnswersNeeded: 1));
        var wrong = new DatabaseClock();
        wrong.Set(TimeProvider.System.GetUtcNow().AddDays(40).ToUnixTimeMilliseconds() * 1000);

        foreach (object differs in (object[])[new Leadership(), unheard, wrong])
        {
            await using var housekeeping = ActivatorUtilities.CreateInstance<BucketHousekeeping>(_first.Services, differs);
            await housekeeping.TidyAsync();
            Assert.Single(await ListAsync());
        }

        await Leader.TidyAsync();
        Assert.Empty(await ListAsync());
    }

    [Fact]
    public async Task Tidy_DatesOfDatabaseAndMachineJumpTogether_DeletesOnlyAfterThreeDays()
    {
        await RemoveOneAsync();
        await Get<Housekeeping>(_first).StopAsync(default);
        var clock = new ShiftedClock { DateAhead = TimeSpan.FromDays(40) };
        await using var rounds = ActivatorUtilities.CreateInstance<Housekeeping>(_first.Services, clock);
        await using var housekeeping = ActivatorUtilities.CreateInstance<BucketHousekeeping>(_first.Services, clock);

        foreach ((int days, int objects) in new[] { (0, 1), (2, 1), (2, 0) })
        {
            clock.Advance(TimeSpan.FromDays(days));
            await rounds.TidyAsync();
            await housekeeping.TidyAsync();
            Assert.Equal(objects, (await ListAsync()).Count);
        }
    }

    [Fact]
    public async Task Sweep_WhileBehind_KeepsTheFileOfAnUploadThatTheDatabaseLacks()
    {
        await _anna.UploadAsync(_content, until: 1000);
        _folder.Edit("DELETE FROM uploads");
        await _first.Runtime.Store.Restore.MarkBehindAsync(_folder.Database.Read(sql => _first.Runtime.Store.Log.ReadEpoch(sql)), default);

        await Get<UploadSweep>(_first).SweepAsync();
        Assert.Single(LocalFiles(_first));

        await _first.Runtime.Store.Restore.AcceptAsync(default);
        await Eventually.HoldsAsync(() => Get<OwnLog>(_first).IsWhole);
        await Get<UploadSweep>(_first).SweepAsync();
        Assert.Empty(LocalFiles(_first));
    }

    [Fact]
    public async Task Tidy_TwoLeadersWhileAnnaStoresAndRemoves_DeleteOnlyWhatNoRowNames()
    {
        ServedVault second = await StartSecondAsync("contents:s3:keep_deleted_days=0");
        await using var one = ActivatorUtilities.CreateInstance<BucketHousekeeping>(second.Services, Leadership.Sole);
        await using var other = ActivatorUtilities.CreateInstance<BucketHousekeeping>(second.Services, Leadership.Sole);
        List<Stored> kept = [];
        for (int round = 0; round < 5; round++)
        {
            Task tidying = Task.WhenAll(RunAsync(one), RunAsync(other));
            kept.Add(await PutAsync());
            await PutAndRemoveAsync();
            await tidying;
        }

        await Task.WhenAll(RunAsync(one), RunAsync(other));

        Assert.Equal(kept.Count, (await ListAsync()).Count);
        foreach (Stored stored in kept)
        {
            Assert.Equal(stored.Ciphertext, (await _anna.ReadAsync(stored.Attribute)).Content);
        }

        static async Task RunAsync(BucketHousekeeping leader)
        {
            await leader.FindStraysAsync();
            await leader.TidyAsync();
        }
    }

    [Fact]
    public async Task Tidy_BucketFailsOrIsClaimedByAnotherVault_KeepsTheRowForTheNextRun()
    {
        await RemoveOneAsync();
        _line.Break("DELETE");
        await Assert.ThrowsAsync<BucketException>(() => PassAsync(days: 36));
        _line.Break();

        await Bucket.WriteAsync("vault-other-1", [], default);
        await Assert.ThrowsAsync<BucketException>(() => Leader.TidyAsync());
        await Assert.ThrowsAsync<BucketException>(() => Leader.FindStraysAsync());
        Assert.Single(await ListAsync());

        await Bucket.DeleteAsync("vault-other-1", default);
        await Leader.TidyAsync();
        Assert.Empty(await ListAsync());
    }

    [Fact]
    public async Task Leader_LeftToItself_ForgetsAnOldUploadAndDeletesItsObjectAndLocalFiles()
    {
        await _anna.UploadAsync(_content);
        await _anna.UploadAsync(_content[1..], until: 1000);
        _folder.Edit($"UPDATE uploads SET started_ms = started_ms - {2 * Day}");
        await Get<Housekeeping>(_first).TidyAsync();
        await PassAsync(days: 0);
        _folder.Edit("UPDATE unnamed_objects SET since_ms = 0");
        await using var housekeeping = ActivatorUtilities.CreateInstance<BucketHousekeeping>(_first.Services);
        await using var sweep = ActivatorUtilities.CreateInstance<UploadSweep>(_first.Services);

        await housekeeping.StartAsync(default);
        await sweep.StartAsync(default);

        await Eventually.HoldsAsync(() => CountUnnamed() == 0 && LocalFiles(_first).Length == 0);
        Assert.Empty(await ListAsync());
    }

    private Task<Stored> PutAsync() => _anna.PutAsync(RandomNumberGenerator.GetBytes(100));

    private async Task PutAndRemoveAsync()
    {
        Stored stored = await PutAsync();
        await _anna.ApplyAsync(_anna.Next() with { Remove = [new(stored.Attribute, 1)] });
    }

    /// <summary>Stores a version and removes it. The leader notes that.</summary>
    private async Task RemoveOneAsync()
    {
        await PutAndRemoveAsync();
        await Leader.TidyAsync();
        Assert.Equal(1, CountUnnamed());
    }

    /// <summary>Makes the unnamed objects older, and lets the leader tidy.</summary>
    private Task PassAsync(int days)
    {
        _folder.Edit($"UPDATE unnamed_objects SET since_ms = since_ms - {days * Day}");
        return Leader.TidyAsync();
    }

    private long CountUnnamed() => _folder.Database.Read(sql => sql.Number("SELECT count(*) FROM unnamed_objects"));
}
