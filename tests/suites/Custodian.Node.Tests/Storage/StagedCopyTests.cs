using Custodian.Node.Backup;
using Custodian.Node.Verify;
using Custodian.Server.Log;
using Microsoft.Data.Sqlite;

namespace Custodian.Node.Tests.Storage;

/// <summary>A backup replaces a database in one step, and the old files are kept.</summary>
public sealed class StagedCopyTests : StoreTests
{
    private readonly AccountId _later = Samples.NewAccount();
    private readonly string _backup;

    private readonly NodeSecrets _secrets;

    public StagedCopyTests() => (_backup, _secrets) = (_folder.PathOf("backup.db"), _folder.Secrets());

    [Fact]
    public async Task Place_OverADatabase_ReplacesItAndKeepsItAsItWas()
    {
        await FillAsync();
        string aside;
        using (StagedCopy staged = StagedCopy.Take(_backup, _folder.Options.Path))
        {
            staged.UpgradeAndMark(_secrets, KeyList.Empty);
            using FormerDatabase former = FormerDatabase.TryHold(_folder.Options.Path)!;
            aside = staged.Place(former, _folder.Time)!;
        }

        await using NodeStore placed = _folder.Open();
        await using NodeStore kept = _folder.Open(_folder.Options with { Path = aside });
        Assert.Empty((await placed.ReadAsync(_later)).Records);
        Assert.Single((await placed.ReadAsync(_account)).Records);
        Assert.Single((await kept.ReadAsync(_later)).Records);
    }

    [Fact]
    public async Task Take_ThenACrash_LeavesTheDatabaseAsItWasAndTheNextRestoreGoesOn()
    {
        await FillAsync();
        byte[] backup = await File.ReadAllBytesAsync(_backup);
        StagedCopy.Take(_backup, _folder.Options.Path).UpgradeAndMark(_secrets, KeyList.Empty);
        await using (NodeStore store = _folder.Open())
        {
            Assert.Single((await store.ReadAsync(_later)).Records);
        }

        using StagedCopy again = StagedCopy.Take(_backup, _folder.Options.Path);
        again.UpgradeAndMark(_secrets, KeyList.Empty);
        Place(again, _folder.Options.Path);
        await using NodeStore placed = _folder.Open();
        Assert.Empty((await placed.ReadAsync(_later)).Records);
        Assert.Equal(backup, await File.ReadAllBytesAsync(_backup));
    }

    /// <summary>Another program does not lock the data folder. SQLite's own lock protects the database from it.</summary>
    [Fact]
    public async Task Hold_NodeServes_IsRefusedAndChangesNothing()
    {
        await FillAsync();
        await using NodeStore serving = _folder.Open();

        Assert.Null(FormerDatabase.TryHold(_folder.Options.Path));

        Assert.Single((await serving.ReadAsync(_later)).Records);
        await serving.AddAsync(_account, Samples.Record(_account, 2));
    }

    /// <summary>Otherwise the node would write its charges to the file that is set aside.</summary>
    [Fact]
    public async Task Hold_NodeStartsMeanwhile_DoesNotOpenTheDatabaseUntilTheBackupIsInItsPlace()
    {
        await FillAsync();
        DatabaseOptions impatient = _folder.Options with { BusyTimeout = TimeSpan.Zero };
        using StagedCopy staged = StagedCopy.Take(_backup, _folder.Options.Path);
        staged.UpgradeAndMark(_secrets, KeyList.Empty);
        using FormerDatabase former = FormerDatabase.TryHold(_folder.Options.Path)!;

        StorageException refused = Assert.Throws<StorageException>(() => _folder.Open(impatient));
        Assert.Contains("held by another process", refused.Message, StringComparison.Ordinal);

        staged.Place(former, _folder.Time);
        await using NodeStore placed = _folder.Open(impatient);
        await placed.AddAsync(_account, Samples.Record(_account, 2));
        former.Dispose();
        Assert.Equal(2, (await placed.ReadAsync(_account)).Records.Length);
        Assert.True(File.Exists(_folder.Options.Path + "-wal"));
    }

    [Fact]
    public async Task Hold_NothingIsPlaced_LeavesTheDatabaseItsWriteAheadLog()
    {
        await FillAsync();

        FormerDatabase.TryHold(_folder.Options.Path)!.Dispose();

        using SqliteConnection connection = _folder.Connect();
        using SqliteCommand mode = connection.CreateCommand();
        mode.CommandText = "PRAGMA journal_mode";
        Assert.Equal("wal", mode.ExecuteScalar());
    }

    [Fact]
    public async Task Place_DamagedDatabaseWithALogThatHoldsMore_TheLogIsNotAppliedToTheNewOne()
    {
        await FillAsync();
        byte[] log;
        await using (NodeStore store = _folder.Open())
        {
            await store.AddAsync(_later, Samples.Record(_later, 2));
            log = await File.ReadAllBytesAsync(_folder.CopyAsAfterACrash().Path + "-wal");
        }

        Assert.NotEmpty(log);
        await File.WriteAllBytesAsync(_folder.Options.Path, Damaged('x'));
        await File.WriteAllBytesAsync(_folder.Options.Path + "-wal", log);

        Assert.True(File.Exists(PlaceBackup()));
        await AssertHoldsTheBackupAsync();
    }

    [Fact]
    public async Task Place_DatabaseThatSqliteDoesNotRead_KeepsItByteForByte()
    {
        await FillAsync();
        await File.WriteAllBytesAsync(_folder.Options.Path, Damaged('x'));

        string aside = PlaceBackup();

        Assert.Equal(Damaged('x'), await File.ReadAllBytesAsync(aside));
        await AssertHoldsTheBackupAsync();
    }

    [Fact]
    public async Task Take_CopyMadeWithoutTheBackupCommand_IsMarkedAnyway()
    {
        await FillAsync();
        DatabaseOptions raw;
        await using (NodeStore store = _folder.Open())
        {
            await store.AddAsync(_later, Samples.Record(_later, 2));
            raw = _folder.CopyAsAfterACrash();
        }

        DatabaseOptions fresh = _folder.Options with { Path = _folder.PathOf("fresh.db") };
        using StagedCopy staged = StagedCopy.Take(raw.Path, fresh.Path);
        staged.UpgradeAndMark(_secrets, KeyList.Empty);
        Assert.Null(Place(staged, fresh.Path));
        await using NodeStore placed = _folder.Open(fresh);
        Assert.True(placed.Restore.AwaitsAcceptance);
        Assert.Equal(2, (await placed.ReadAsync(_later)).Records.Length);
    }

    /// <summary>The last two edits hide that the log once had more entries, as a peer knows.</summary>
    [Theory]
    [Trait("Stage", "node")]
    [InlineData("UPDATE audit SET entry = zeroblob(9) WHERE id = 300")]
    [InlineData("UPDATE audit SET entry = zeroblob(9) WHERE id = 590")]
    [InlineData("DELETE FROM audit WHERE id BETWEEN 590 AND 592")]
    [InlineData("DELETE FROM audit WHERE id > 400")]
    [InlineData("UPDATE audit SET id = 1000000000000 WHERE id = 300")]
    [InlineData(
        """
            PRAGMA writable_schema = ON;
            UPDATE sqlite_schema SET sql = replace(sql, 'STRICT', '') WHERE name = 'audit';
            PRAGMA writable_schema = RESET;
            UPDATE audit SET mac = 'text' WHERE id = 300;
            UPDATE audit SET entry = 5 WHERE id = 301;
            UPDATE audit SET account = 1.5 WHERE id = 590;
            PRAGMA writable_schema = ON;
            UPDATE sqlite_schema SET sql = sql || 'STRICT' WHERE name = 'audit';
            """
    )]
    [InlineData("DELETE FROM audit WHERE id > 595 OR id = 590")]
    public async Task TakeLogAsItStands_DamagedLog_ServesAgainWithOneAttemptForEachRecord(string edit)
    {
        NodeId peer = NodeId.Parse("node-b.example");
        var peers = new LogPeers(Count: 1, AnswersNeeded: 1);
        Checkpoint held;
        await using (NodeStore store = _folder.Open())
        {
            AccountId other = Samples.NewAccount();
            await store.AddAsync(_account, Samples.Record(_account, maxAttempts: 10));
            await store.AddAsync(other, Samples.Record(other));
            await store.FillLogAsync(other, 598);
            using var log = new OwnLog(store, peers, TimeProvider.System);
            AuditTree tree = await log.GrowAsync(CancellationToken.None);
            held = tree.Checkpoint(StoreFolder.Node);
            Assert.True(await log.TryKeepAsync(tree, "a note", CancellationToken.None));
        }

        _folder.Tamper(edit);
        await using (NodeStore damaged = _folder.Open())
        {
            using var log = new OwnLog(damaged, peers, TimeProvider.System);
            await Assert.ThrowsAsync<StorageException>(() => log.HearAsync(peer, held, log.Standing, CancellationToken.None));
        }

        using StagedCopy staged = StagedCopy.Take(_folder.Options.Path, _folder.PathOf("restored.db"));
        staged.UpgradeAndMark(_secrets, KeyList.Empty);
        staged.TakeLogAsItStands(_secrets);
        Place(staged, _folder.PathOf("restored.db"));
        _folder.Options = _folder.Options with { Path = _folder.PathOf("restored.db") };
        for (int start = 0; start < 2; start++)
        {
            await using NodeStore store = _folder.Open();
            Assert.Equal(start == 0, store.Restore.AwaitsAcceptance);
            await store.Restore.AcceptAsync(CancellationToken.None);
            using var log = new OwnLog(store, peers, TimeProvider.System);
            Assert.False(await log.HearAsync(peer, held, log.Standing, CancellationToken.None));
            Assert.True(log.IsWhole);
            Assert.Equal(1u, (await store.ReadAsync(_account)).Records[0].AttemptsRemaining);
            await store.AddAsync(_later, Samples.Record(_later, (ulong)start + 1));
            AuditTree tree = await log.GrowAsync(CancellationToken.None);
            Assert.Equal(await store.Database.ReadAsync(store.Log.ReadNewest, CancellationToken.None), tree.Size);
        }
    }

    [Fact]
    public async Task TakeLogAsItStands_MostEntriesMissing_HidesNoLaterFinding()
    {
        await using (NodeStore store = _folder.Open())
        {
            await store.AddAsync(_account, Samples.Record(_account));
            await store.AddAsync(_later, Samples.Record(_later));
            await store.FillLogAsync(_later, 998);
        }

        _folder.Tamper("DELETE FROM audit WHERE id BETWEEN 201 AND 800");
        using StagedCopy staged = StagedCopy.Take(_folder.Options.Path, _folder.PathOf("restored.db"));
        staged.UpgradeAndMark(_secrets, KeyList.Empty);
        staged.TakeLogAsItStands(_secrets);
        _folder.Options = staged.Options;
        Assert.Equal(1, _folder.Tamper("UPDATE accounts SET highest_generation = 9 WHERE id = 1"));

        VerificationReport report = _folder.Verify();

        Assert.Equal(report.FindingCount, report.Findings.Count);
        Assert.Single(report.Findings, finding => finding.Part == "account");
        Assert.Single(report.Findings, finding => finding.What.StartsWith("entries are missing", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Take_CopyOfANodeThatAwaitsAcceptance_LeavesWhatWasStoredMeanwhileOneAttempt()
    {
        await FillAsync();
        DatabaseOptions waiting = _folder.Options with { Path = _backup };
        await using (NodeStore store = _folder.Open(waiting))
        {
            Assert.True(store.Restore.AwaitsAcceptance);
            await store.AddAsync(_later, Samples.Record(_later));
        }

        using StagedCopy staged = StagedCopy.Take(waiting.Path, _folder.Options.Path);
        staged.UpgradeAndMark(_secrets, KeyList.Empty);
        Place(staged, _folder.Options.Path);
        await using NodeStore placed = _folder.Open();
        Assert.True(placed.Restore.AwaitsAcceptance);
        Assert.Equal(1u, (await placed.ReadAsync(_later)).Records[0].AttemptsRemaining);
    }

    [Fact]
    public void Take_TheDatabaseItself_IsRefused() =>
        Assert.Throws<IOException>(() => StagedCopy.Take(_folder.Options.Path, _folder.Options.Path));

    public override void Dispose()
    {
        _secrets.Dispose();
        base.Dispose();
    }

    private static byte[] Damaged(char with) => [.. Enumerable.Repeat((byte)with, 8192)];

    private string PlaceBackup()
    {
        using StagedCopy staged = StagedCopy.Take(_backup, _folder.Options.Path);
        staged.UpgradeAndMark(_secrets, KeyList.Empty);
        return Place(staged, _folder.Options.Path)!;
    }

    private string? Place(StagedCopy staged, string target)
    {
        using FormerDatabase former = FormerDatabase.TryHold(target)!;
        return staged.Place(former, _folder.Time);
    }

    private async Task AssertHoldsTheBackupAsync()
    {
        await using NodeStore placed = _folder.Open();
        Assert.Empty((await placed.ReadAsync(_later)).Records);
        Assert.Single((await placed.ReadAsync(_account)).Records);
    }

    /// <summary>Stores one account before the backup and one after it.</summary>
    private async Task FillAsync()
    {
        await using NodeStore store = _folder.Open();
        await store.AddAsync(_account, Samples.Record(_account));
        await store.BackupAsync(_backup);
        await store.AddAsync(_later, Samples.Record(_later));
    }
}
