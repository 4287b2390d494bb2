using Custodian.Node.Backup;
using Custodian.Node.Tests.Storage;
using Custodian.Server;
using Custodian.Server.Files;
using Custodian.Server.Host;
using Custodian.Server.Operating;
using Custodian.Server.Replicas;
using Custodian.Server.Tokens;

namespace Custodian.Node.Tests.Operating;

/// <summary>A node's database moves between SQLite and PostgreSQL.</summary>
[Trait("Stage", "node")]
public sealed class MoveTests : StoreTests
{
    private DatabaseOptions File => _folder.Options;

    private DatabaseOptions Shared => field ??= _folder.Options.OnPostgres();

    [Fact]
    public async Task Move_ThereAndBack_KeepsRecordsAttemptsAndClaims()
    {
        StoredRecord record = await AddAsync();
        KeptClaims.Write(File, SubjectClaims.None.Add("https://one.example", "oid"));

        Assert.True(await MoveAsync(toPostgres: true) > 0);
        Account charged;
        await using (NodeStore store = _folder.Open(Shared))
        {
            Samples.AssertSame(record, (await store.ReadAsync(_account)).Records[0]);
            await store.EvaluateAsync(_account, record.Id);
            charged = await store.ReadAsync(_account);
        }

        KeptClaims.Write(Shared, SubjectClaims.None.Add("https://two.example", "sub"));
        Assert.True(await MoveAsync(toPostgres: false) > 0);

        await using NodeStore back = _folder.Open(File);
        Samples.AssertSame(charged, await back.ReadAsync(_account));
        Assert.Equal(["oid", "sub"], KeptClaims.Read(File)!.Values);
        Assert.False(back.Restore.AwaitsAcceptance);
        Assert.True(_folder.Verify().IsSound);
        AssertRefused(Shared, $"has moved to {File.Name}");
    }

    [Fact]
    public async Task Move_ThereAndBack_KeepsAClaimedSheetAndItsRowInTheIndex()
    {
        var sheet = new ClientSheet();
        await using (NodeStore store = _folder.Open())
        {
            await store.DecideAsync(sheet.Name, account => sheet.Store(account, store.NowMs()), CancellationToken.None);
            await store.DecideAsync(sheet.Name, account => SheetRule.Claim(account, sheet.Id, store.NowMs()), CancellationToken.None);
        }

        await MoveAsync(toPostgres: true);
        await MoveAsync(toPostgres: false);

        await using NodeStore back = _folder.Open(File);
        Assert.Equal(_folder.Time.Ms, (await back.ReadAsync(sheet.Name.Id)).Active!.Sheet!.Claim!.ClaimedMs);
        Assert.Equal(1, _folder.Number("SELECT count(*) FROM sheet_keys WHERE due_ms > 0"));
        Assert.True(_folder.Verify().IsSound);
    }

    /// <summary>A move cleans nothing up when it fails, so an exception before a step leaves what a crash there would.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Move_BrokenOffBeforeEachStep_LetsAtMostOneSideServeAndEndsWhenRunAgain(bool toPostgres)
    {
        StoredRecord record = await AddAsync();
        if (!toPostgres)
        {
            await MoveAsync(toPostgres: true);
        }

        (DatabaseOptions source, DatabaseOptions target) = toPostgres ? (File, Shared) : (Shared, File);
        string[] steps = ["making", "copying the table records", "removing", "comparing", "verifying", "disabling"];
        foreach (string step in steps)
        {
            await BreakOffAsync(toPostgres, step);
            Assert.Equal((true, false), (Serves(source), Serves(target)));
        }

        await BreakOffAsync(toPostgres, "enabling");
        AssertRefused(source, $"has moved to {target.Name}");
        AssertRefused(target, $"is an unfinished copy of {source.Name}");
        await BreakOffAsync(toPostgres, "removing");
        Assert.Equal((true, false), (Serves(source), Serves(target)));

        Assert.NotNull(await MoveAsync(toPostgres));
        Assert.Null(await MoveAsync(toPostgres));
        Assert.False(Serves(source));
        await using NodeStore store = _folder.Open(target);
        Samples.AssertSame(record, (await store.ReadAsync(_account)).Records[0]);
    }

    [Theory]
    [InlineData("UPDATE records SET last_sequence = 7", "records")]
    [LongData("DELETE FROM bodies", "bodies")]
    public async Task Move_CopyDiffers_LeavesTheSourceInUse(string edit, string table)
    {
        await AddAsync();

        var refused = await Assert.ThrowsAsync<OperatorException>(() =>
            MoveAsync(toPostgres: true, At("comparing", () => Shared.Edit(edit)))
        );

        Assert.Contains($"the table {table} differs", refused.Message, StringComparison.Ordinal);
        Assert.Equal((true, false), (Serves(File), Serves(Shared)));
    }

    [Fact]
    public async Task Move_SourceTakesAWriteAfterTheComparison_LeavesTheSourceInUse()
    {
        Action<string> write = At("disabling", () => AddAsync().GetAwaiter().GetResult());

        var refused = await Assert.ThrowsAsync<OperatorException>(() => MoveAsync(toPostgres: true, write));

        Assert.Contains("the table audit differs", refused.Message, StringComparison.Ordinal);
        Assert.Equal((true, false), (Serves(File), Serves(Shared)));
    }

    [Fact]
    public async Task Move_SourceIsOlderThanTheFormerData_RemovesNothing()
    {
        await AddAsync();
        DatabaseBackup.Write(File, _folder.PathOf("old.db"), _folder.Time);
        await MoveAsync(toPostgres: true);
        await using (NodeStore store = _folder.Open(Shared))
        {
            await store.AddNewAsync();
        }

        await MoveAsync(toPostgres: false);
        File.Remove(_ => { });
        System.IO.File.Copy(_folder.PathOf("old.db"), File.Path);

        // Its log grows beyond the former one, with other entries.
        await using (NodeStore store = _folder.Open(File))
        {
            await store.Restore.AcceptAsync(CancellationToken.None);
            await store.AddNewAsync();
        }

        var refused = await Assert.ThrowsAsync<OperatorException>(() => MoveAsync(toPostgres: true));

        Assert.Contains("use 'restore --mark'", refused.Message, StringComparison.Ordinal);
        AssertRefused(Shared, $"has moved to {File.Name}");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Move_TargetIsPutBackToTheTimeOfAnEndedMove_LeavesTheSourceDisabled(bool crashedAtTheEnd)
    {
        MoveMark filling = null!;
        await MoveAsync(toPostgres: true, At("verifying", () => filling = Shared.Read(MoveMark.Read)!));
        if (crashedAtTheEnd)
        {
            _folder.Tamper($"UPDATE moving SET name = '{filling.Move}'");
            Assert.Null(await MoveAsync(toPostgres: true));
        }

        using (Sql sql = Shared.OpenWriter())
        {
            sql.InTransaction(() => filling.Write(sql));
        }

        var refused = await Assert.ThrowsAsync<OperatorException>(() => MoveAsync(toPostgres: true));

        Assert.Contains("put a later backup back", refused.Message, StringComparison.Ordinal);
        Assert.Equal((false, false), (Serves(File), Serves(Shared)));
    }

    [Fact]
    public async Task Move_WithFindings_NeedsTheOperatorsWord()
    {
        await AddAsync();
        _folder.Tamper("UPDATE records SET last_sequence = 7");

        Assert.Equal(ExitCode.Findings, (await Assert.ThrowsAsync<OperatorException>(() => MoveAsync(toPostgres: true))).ExitCode);
        Assert.Equal((true, false), (Serves(File), Serves(Shared)));

        await MoveAsync(toPostgres: true, withFindings: true);
        Assert.Equal((false, true), (Serves(File), Serves(Shared)));
    }

    [Fact]
    public async Task Move_WhileTheServiceRuns_IsRefused()
    {
        using (DataLock.TryShare(Path.GetDirectoryName(File.Path)!))
        {
            var refused = await Assert.ThrowsAsync<OperatorException>(() => MoveAsync(toPostgres: true));
            Assert.Contains("stop the server", refused.Message, StringComparison.Ordinal);
            Assert.False(Shared.Exists());
        }

        await MoveAsync(toPostgres: true);
        using (Sql sql = Shared.OpenWriter())
        {
            sql.InTransaction(() => ReplicaTable.Write(sql, new Replica("1", "db-client-7", 0, 5, IsReady: true, []), long.MaxValue));
        }

        var named = await Assert.ThrowsAsync<OperatorException>(() => MoveAsync(toPostgres: false));
        Assert.Contains("on db-client-7; stop all of them", named.Message, StringComparison.Ordinal);
        Assert.Equal((false, true), (Serves(File), Serves(Shared)));
    }

    /// <summary>A process that hung during the move must not write to the source when it wakes up.</summary>
    [Fact]
    public async Task Write_ThroughAStoreThatWasOpenDuringTheMove_IsRefused()
    {
        await MoveAsync(toPostgres: true);
        await using NodeStore hung = _folder.Open(Shared);
        await hung.AddNewAsync();

        await MoveAsync(toPostgres: false);

        var refused = await Assert.ThrowsAsync<StorageException>(hung.AddNewAsync);
        Assert.Contains("has moved to", refused.Message, StringComparison.Ordinal);
    }

    /// <summary>Released programs know no mark. They compare this number with their own.</summary>
    [Fact]
    public async Task Source_Disabled_HasANewerSchemaAndTakesNoBackupButIsRestoredAsOne()
    {
        StoredRecord record = await AddAsync();
        await MoveAsync(toPostgres: true);

        Assert.Equal(1006, _folder.Number("PRAGMA user_version"));
        Assert.Throws<StorageException>(() => DatabaseBackup.Write(File, _folder.PathOf("backup.db"), _folder.Time));

        using StagedCopy staged = StagedCopy.Take(File.Path, _folder.PathOf("restored.db"));
        using NodeSecrets secrets = _folder.Secrets();
        staged.UpgradeAndMark(secrets, KeyList.Empty);
        await using NodeStore store = _folder.Open(staged.Options);
        Assert.True(store.Restore.AwaitsAcceptance);
        Assert.Equal(record.Id, (await store.ReadAsync(_account)).Records[0].Id);
        Assert.False(Serves(File));
    }

    private static Action<string> At(string step, Action act) =>
        line =>
        {
            if (line.StartsWith(step, StringComparison.Ordinal))
            {
                act();
            }
        };

    private static bool Serves(DatabaseOptions database) =>
        database.Exists() && Record.Exception(() => NodeDatabase.ReadIdentity(database)) is null;

    private void AssertRefused(DatabaseOptions database, string why) =>
        Assert.Contains(why, Assert.Throws<StorageException>(() => _folder.Open(database)).Message, StringComparison.Ordinal);

    private async Task<StoredRecord> AddAsync()
    {
        StoredRecord record = Samples.Record(_account);
        await using NodeStore store = _folder.Open();
        await store.AddAsync(_account, record);
        return record;
    }

    private Task<TimeoutException> BreakOffAsync(bool toPostgres, string step) =>
        Assert.ThrowsAsync<TimeoutException>(() => MoveAsync(toPostgres, At(step, () => throw new TimeoutException())));

    private Task<long?> MoveAsync(bool toPostgres, Action<string>? say = null, bool withFindings = false) =>
        new StoreMove(_folder, new MoveRequest(Shared, toPostgres, withFindings, say ?? (_ => { }))).RunAsync(CancellationToken.None);
}
