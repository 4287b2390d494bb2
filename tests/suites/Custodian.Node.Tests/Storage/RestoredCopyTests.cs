using Custodian.Server.Data.Sqlite;
using Custodian.Server.Restore;
using Microsoft.Data.Sqlite;

namespace Custodian.Node.Tests.Storage;

/// <summary>
/// Follows a copy from its mark to the operator's acceptance. Also tests the states after a crash or a second start in between.
/// </summary>
public sealed class RestoredCopyTests : StoreTests
{
    private readonly StoredRecord _record;

    public RestoredCopyTests() => _record = Samples.Record(_account, maxAttempts: 10);

    [Fact]
    public async Task Open_OwnDatabase_AwaitsNothing()
    {
        await using NodeStore store = _folder.Open();
        Assert.False(store.Restore.AwaitsAcceptance);
        Assert.Null(await store.Restore.ReadAsync(CancellationToken.None));
    }

    [Fact]
    public async Task Open_Copy_AwaitsAcceptanceOverRestartsAndSaysSinceWhenItIsBehind()
    {
        DatabaseOptions copy = await BackUpAsync();
        for (int start = 0; start < 3; start++)
        {
            _folder.Time.Ms += 60_000;
            await using NodeStore store = _folder.Open(copy);
            Restoration restoration = (await store.Restore.ReadAsync(CancellationToken.None))!;
            Assert.True(store.Restore.AwaitsAcceptance);
            Assert.Equal((1_790_000_005_000, 1_790_000_001_000, 0), (restoration.CopiedMs, restoration.BehindMs, restoration.AcceptedMs));
            Assert.Equal("attempts made since 2026-09-21T14:13:21Z are forgotten", restoration.Words);
            Assert.Equal(1u, (await store.ReadAsync(_account)).Records[0].AttemptsRemaining);
        }
    }

    [Fact]
    public async Task Accept_Copy_EndsTheWaitOnceAndForAllAndGivesNoAttempt()
    {
        DatabaseOptions copy = await BackUpAsync();
        await using (NodeStore store = _folder.Open(copy))
        {
            await store.Restore.AcceptAsync(CancellationToken.None);
            Assert.False(store.Restore.AwaitsAcceptance);
        }

        await using NodeStore again = _folder.Open(copy);
        Assert.False(again.Restore.AwaitsAcceptance);
        Assert.Equal(1u, (await again.ReadAsync(_account)).Records[0].AttemptsRemaining);
        StoreStatus status = await again.ReadStatusAsync(CancellationToken.None);
        Assert.Equal((1L, false), (status.LimitedRecords, status.Restoration!.AwaitsAcceptance));
    }

    [Fact]
    public async Task Open_CopyWithAnAccountUnderAKeyThatNoNodeGives_RestrainsThatToo()
    {
        _folder.Options = await BackUpAsync();
        _folder.Tamper("UPDATE records SET account = -1; UPDATE accounts SET id = -1");

        await using NodeStore store = _folder.Open();

        Assert.Equal(1u, (await store.ReadAsync(_account)).Records[0].AttemptsRemaining);
    }

    /// <summary>With a foreign table, every write is refused. That must not count as "all records are limited".</summary>
    [Fact]
    public async Task Open_CopyWithAForeignTable_IsRefusedUntilTheTableIsGone()
    {
        _folder.Options = await BackUpAsync();
        _folder.Tamper("CREATE TABLE foreign_one (id INTEGER PRIMARY KEY)");

        Assert.Equal(StorageFault.Tampered, Assert.Throws<StorageException>(() => _folder.Open()).Fault);

        _folder.Tamper("DROP TABLE foreign_one");
        await using NodeStore store = _folder.Open();
        Assert.Equal(1u, (await store.ReadAsync(_account)).Records[0].AttemptsRemaining);
    }

    [Fact]
    public async Task ReadRestoration_AcceptedByAnotherProcess_EndsTheWaitWithoutARestart()
    {
        DatabaseOptions copy = await BackUpAsync();
        await using NodeStore serving = _folder.Open(copy);
        await using (NodeStore command = _folder.Open(copy))
        {
            await command.Restore.AcceptAsync(CancellationToken.None);
        }

        Assert.True(serving.Restore.AwaitsAcceptance);
        await serving.Restore.ReadAsync(CancellationToken.None);
        Assert.False(serving.Restore.AwaitsAcceptance);
    }

    /// <summary>No MAC covers the row and the mark. Only the operator's command may end the wait.</summary>
    [Theory]
    [InlineData("UPDATE restoration SET accepted_ms = 1")]
    [InlineData("DELETE FROM restoration; UPDATE node SET is_copy = 0")]
    public async Task ReadRestoration_AcceptanceWrittenIntoTheFile_StillAwaitsTheOperator(string edit)
    {
        DatabaseOptions copy = await BackUpAsync();
        await using (NodeStore serving = _folder.Open(copy))
        {
            Run(copy, edit);

            Assert.True((await serving.Restore.ReadAsync(CancellationToken.None))!.AwaitsAcceptance);
            Assert.True((await serving.ReadStatusAsync(CancellationToken.None)).Restoration!.AwaitsAcceptance);
            Assert.True(serving.Restore.AwaitsAcceptance);
        }

        await using NodeStore again = _folder.Open(copy);
        Assert.True(again.Restore.AwaitsAcceptance);
        await again.Restore.AcceptAsync(CancellationToken.None);
        Assert.False(again.Restore.AwaitsAcceptance);
    }

    [Theory]
    [InlineData("UPDATE audit SET entry = zeroblob(9) WHERE account = 0")]
    [InlineData("DELETE FROM audit WHERE account = 0")]
    public async Task ReadRestoration_EntryThatAwaitsTheAcceptanceIsRemovedToo_RunningNodeStillAwaitsIt(string edit)
    {
        DatabaseOptions copy = await BackUpAsync();
        await using NodeStore serving = _folder.Open(copy);
        Run(copy, "UPDATE restoration SET accepted_ms = 1");
        Run(copy, edit);

        await serving.Restore.ReadAsync(CancellationToken.None);

        Assert.True(serving.Restore.AwaitsAcceptance);
    }

    [Fact]
    public async Task Open_CopyOfTheSchemaWithoutATree_AwaitsTheOperatorWhateverItsRowSaysLater()
    {
        DatabaseOptions copy = await BackUpAsync();
        await using (_folder.Open(copy))
        {
            // Its first opening limits the records.
        }

        Run(copy, $"DELETE FROM audit WHERE account = 0; {StoreFolder.BackTo(3)}");
        await using (NodeStore upgraded = _folder.Open(copy with { Migrate = true }))
        {
            Assert.True(upgraded.Restore.AwaitsAcceptance);
        }

        Run(copy, "UPDATE restoration SET accepted_ms = 1");
        await using NodeStore again = _folder.Open(copy);
        Assert.True(again.Restore.AwaitsAcceptance);
    }

    /// <summary>The upgrade begins an epoch. The operator must accept the same words each time that the command runs.</summary>
    [Fact]
    public async Task Open_CopyOfTheSchemaWithoutATree_IsBehindSinceItsNewestEventAndNotSinceTheUpgrade()
    {
        DatabaseOptions copy = await BackUpAsync();
        Run(copy, StoreFolder.BackTo(3));
        _folder.Time.Ms += 60_000;

        await using NodeStore upgraded = _folder.Open(copy with { Migrate = true });

        Assert.Equal(1_790_000_001_000, (await upgraded.Restore.ReadAsync(CancellationToken.None))!.BehindMs);
    }

    [Fact]
    public async Task Backup_OfACopyThatWasNeverAccepted_StaysAsFarBehindAsThatOne()
    {
        DatabaseOptions first = await BackUpAsync();
        DatabaseOptions second = _folder.Options with { Path = _folder.PathOf("second.db") };
        await using (NodeStore store = _folder.Open(first))
        {
            _folder.Time.Ms += 3_600_000;
            await store.BackupAsync(second.Path);
        }

        await using NodeStore opened = _folder.Open(second);
        Restoration restoration = (await opened.Restore.ReadAsync(CancellationToken.None))!;
        Assert.Equal((1_790_000_005_000, 1_790_000_001_000), (restoration.CopiedMs, restoration.BehindMs));
        Assert.Equal(1u, (await opened.ReadAsync(_account)).Records[0].AttemptsRemaining);
    }

    /// <summary>
    /// A crash during the first opening can leave these states: half of the accounts are limited, and the mark is unchanged.
    /// </summary>
    [Theory]
    [InlineData("UPDATE restoration SET behind_ms = 0")]
    [InlineData("UPDATE node SET is_copy = 1")]
    public async Task Open_CrashedBetweenTheStepsOfTheFirstOpening_GivesNoRecordMore(string undone)
    {
        DatabaseOptions copy = await BackUpAsync();
        await using (NodeStore store = _folder.Open(copy))
        {
            await store.EvaluateAsync(_account, _record.Id);
        }

        Run(copy, "UPDATE node SET is_copy = 1");
        Run(copy, undone);
        await using NodeStore again = _folder.Open(copy);
        Assert.NotNull((await again.ReadAsync(_account)).Records[0].PlaceholderToReplace);
        Assert.True(again.Restore.AwaitsAcceptance);
    }

    [Fact]
    public async Task Accept_CopyThatNoStoreHasOpened_DoesNothing()
    {
        DatabaseOptions copy = await BackUpAsync();
        using (SqliteFile connection = SqliteFile.OpenWriter(copy))
        {
            using NodeSecrets secrets = _folder.Secrets();
            connection.InTransaction(() => new NodeRestore(StoreFolder.Node, secrets, _folder.Time).Accept(connection));
        }

        await using NodeStore store = _folder.Open(copy);
        Assert.True(store.Restore.AwaitsAcceptance);
        Assert.Equal(1u, (await store.ReadAsync(_account)).Records[0].AttemptsRemaining);
    }

    private static void Run(DatabaseOptions options, string sql)
    {
        using SqliteConnection connection = Patient.Connect(options.Path);
        connection.Run(sql);
    }

    /// <summary>A backup made four seconds after the last entry.</summary>
    private async Task<DatabaseOptions> BackUpAsync()
    {
        DatabaseOptions copy = _folder.Options with { Path = _folder.PathOf("copy.db") };
        await using NodeStore store = _folder.Open();
        await store.AddAsync(_account, _record);
        _folder.Time.Ms = 1_790_000_001_000;
        await store.EvaluateAsync(_account, _record.Id);
        _folder.Time.Ms = 1_790_000_005_000;
        await store.BackupAsync(copy.Path);
        return copy;
    }
}
