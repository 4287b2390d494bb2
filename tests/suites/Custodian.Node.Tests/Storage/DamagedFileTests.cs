using Custodian.Server.Data.Sqlite;
using Microsoft.Data.Sqlite;

namespace Custodian.Node.Tests.Storage;

/// <summary>
/// A disk returns wrong bytes, in any page. Every call must then be right or refused by name, and a start must tell the operator what to
/// do.
/// </summary>
public sealed class DamagedFileTests : StoreTests
{
    private const int PageSize = 4096;

    private readonly AccountId[] _accounts = [.. Enumerable.Range(0, 12).Select(_ => Samples.NewAccount())];
    private readonly Dictionary<AccountId, StoredRecord> _records;
    private int _right;

    public DamagedFileTests() => _records = _accounts.ToDictionary(a => a, a => Samples.Record(a));

    [Fact]
    [Trait("Stage", "node")]
    public async Task AnyCall_BytesFlippedInAnyPage_IsRightOrRefusedByName()
    {
        await FillAsync();
        byte[] whole = await File.ReadAllBytesAsync(_folder.Options.Path);
        var draws = new Draws("damaged pages");
        for (int page = 0; page < whole.Length / PageSize; page++)
        {
            (int from, int length) = (draws.Next(PageSize - 64), draws.Between(1, 64));
            byte[] flipped = [.. whole];
            for (int i = 0; i < length; i++)
            {
                flipped[(page * PageSize) + from + i] ^= 0xFF;
            }

            await AssertRightOrRefusedAsync(flipped, $"seed {Effort.Seed}, page {page + 1}, {length} bytes from {from}");
        }

        // Most pages hold rows of only a few accounts, so the other accounts must be served.
        Assert.InRange(_right, whole.Length / PageSize * _accounts.Length / 2, int.MaxValue);
    }

    [Fact]
    public async Task Open_PageLost_SaysThatTheDatabaseIsDamagedOrNoneAndWhatToDo()
    {
        await FillAsync();
        byte[] whole = await File.ReadAllBytesAsync(_folder.Options.Path);
        Array.Clear(whole, 100, PageSize - 100);
        await File.WriteAllBytesAsync(_folder.Options.Path, whole);

        StorageException refused = Assert.Throws<StorageException>(() => NodeDatabase.ReadIdentity(_folder.Options));

        Assert.Contains("'restore --from'", refused.Message, StringComparison.Ordinal);
    }

    /// <summary>
    /// The command 'verify' also fails on such a file, so the message recommends it for backups only. An operator of a vault reads it, too.
    /// </summary>
    [Theory]
    [InlineData(SQLitePCL.raw.SQLITE_CORRUPT)]
    [InlineData(SQLitePCL.raw.SQLITE_NOTADB)]
    public void Translate_DamagedFile_SendsToABackupAndNotToAnotherCommandThatFails(int code)
    {
        string message = SqliteFaults.Translate(new SqliteException("", code), "/data/custodian.db", "/data/custodian.db").Message;

        Assert.Contains("find the newest backup that the command 'verify' calls sound", message, StringComparison.Ordinal);
        Assert.Contains("put the backup in place with 'restore --from'", message, StringComparison.Ordinal);
        Assert.DoesNotContain("'custodian ", message, StringComparison.Ordinal);
    }

    /// <summary>Background work must meet a failure that it knows. SQLite itself lets nobody write such a value.</summary>
    [Fact]
    public async Task ReadEntries_ValueOfAnotherType_IsTampered()
    {
        using var folder = new StoreFolder();
        await using NodeStore store = folder.Open();
        await store.AddNewAsync();
        folder.Tamper("PRAGMA writable_schema = ON; UPDATE sqlite_schema SET sql = replace(sql, 'STRICT', '') WHERE name = 'audit'");
        folder.Tamper("UPDATE audit SET entry = 5");

        StorageException failure = await Assert.ThrowsAsync<StorageException>(() =>
            store.Database.ReadAsync(sql => store.Log.ReadEntries(sql, 1, 10), CancellationToken.None)
        );

        Assert.Equal(StorageFault.Tampered, failure.Fault);
    }

    private async Task AssertRightOrRefusedAsync(byte[] file, string what)
    {
        File.Delete(_folder.Options.Path + "-wal");
        File.Delete(_folder.Options.Path + "-shm");
        await File.WriteAllBytesAsync(_folder.Options.Path, file);
        try
        {
            await using NodeStore store = _folder.Open();
            foreach (AccountId account in _accounts)
            {
                await AssertRightOrRefusedAsync(store, account, what);
            }
        }
        catch (StorageException)
        {
            // The start is refused with a message. A server's process ends then. Here the files must be closed before others take their
            // place.
            GC.Collect();
            GC.WaitForPendingFinalizers();
        }
    }

    private async Task AssertRightOrRefusedAsync(NodeStore store, AccountId account, string what)
    {
        try
        {
            StoredRecord found = (await store.ReadAsync(account)).Records.SingleOrDefault()
                ?? throw new InvalidOperationException($"an account is empty: {what}");
            Samples.AssertSame(_records[account], found with { Charges = _records[account].Charges, LastSequence = 0 });
            Assert.True(found.AttemptsUsed == 1, what);
            Assert.NotNull((await store.EvaluateAsync(account, found.Id)).Answer);
            _right++;
        }
        catch (StorageException)
        {
            // The damaged page holds rows of this account.
        }
    }

    private async Task FillAsync()
    {
        await using NodeStore store = _folder.Open();
        foreach ((AccountId account, StoredRecord record) in _records)
        {
            await store.AddAsync(account, record);
            await store.EvaluateAsync(account, record.Id);
        }
    }
}
