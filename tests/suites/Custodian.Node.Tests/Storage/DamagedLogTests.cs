using Custodian.Server.Data.Sqlite;

namespace Custodian.Node.Tests.Storage;

/// <summary>A log keeps all readable entries after its disk has damaged a part of it.</summary>
public sealed class DamagedLogTests : IDisposable
{
    private const int Entries = 300;

    private readonly TemporaryFolder _folder = new();

    /// <summary>A changed bit in an entry's own header makes SQLite give up the whole table.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(150)]
    [InlineData(Entries)]
    public void Tidy_HeaderOfOneEntryDamaged_KeepsAllOthers(int damaged)
    {
        string path = _folder["log.db"];
        using (SqliteFile connection = Open(path))
        {
            MakeTables(connection);
            for (long id = 1; id <= Entries; id++)
            {
                connection.Run("INSERT INTO log VALUES (?1, 9, ?2)", id, Entry((int)id));
            }
        }

        // The entry's blob comes after the byte of the account. The header before that has four bytes, the first of which is its length.
        byte[] file = File.ReadAllBytes(path);
        file[file.AsSpan().IndexOf(Entry(damaged)) - 5] = 0x7f;
        File.WriteAllBytes(path, file);

        using SqliteFile copy = Open(path);
        new DamagedLog(copy, "log", "entry").Tidy();

        List<long> kept = copy.ReadAll("SELECT id FROM log ORDER BY id", row => row.Number(0));
        Assert.Equal(Enumerable.Range(1, Entries).Except([damaged]).Select(id => (long)id), kept);
        Assert.Equal("ok", copy.ReadFirst("PRAGMA integrity_check", row => row.Text(0)));
    }

    [Theory]
    [InlineData("log_blocks")]
    [InlineData("log_checkpoint")]
    public void Tidy_PageOfTheHashesOrTheCheckpointLost_LetsTheServerWriteThemAgain(string lost)
    {
        string path = _folder["log.db"];
        long page;
        using (SqliteFile connection = Open(path))
        {
            MakeTables(connection);
            connection.Run("INSERT INTO log VALUES (1, 9, x'01')");
            page = connection.Number("SELECT rootpage FROM sqlite_schema WHERE name = ?1", lost);
        }

        byte[] file = File.ReadAllBytes(path);
        file.AsSpan((int)(page - 1) * 4096, 4096).Clear();
        File.WriteAllBytes(path, file);

        using SqliteFile copy = Open(path);
        new DamagedLog(copy, "log", "entry").Tidy();

        copy.Run("INSERT INTO log_blocks VALUES (0, x'01')");
        copy.Run("INSERT INTO log_checkpoint VALUES (1, 'a note')");
        Assert.Equal(1, copy.Number("SELECT count(*) FROM log"));
        Assert.Equal("ok", copy.ReadFirst("PRAGMA integrity_check", row => row.Text(0)));
    }

    public void Dispose() => _folder.Dispose();

    private static void MakeTables(SqliteFile connection)
    {
        connection.Run("CREATE TABLE log (id INTEGER PRIMARY KEY, account INTEGER NOT NULL, entry BLOB NOT NULL) STRICT");
        connection.Run("CREATE INDEX log_of_account ON log (account, id)");
        connection.Run("CREATE TABLE log_blocks (id INTEGER PRIMARY KEY, hash BLOB NOT NULL) STRICT");
        connection.Run("CREATE TABLE log_checkpoint (id INTEGER PRIMARY KEY CHECK (id = 1), note TEXT NOT NULL) STRICT");
    }

    private static SqliteFile Open(string path)
    {
        File.AppendAllBytes(path, []);
        return SqliteFile.Open(path);
    }

    private static byte[] Entry(int id) => Encoding.UTF8.GetBytes($"entry {id:0000} of the log");
}
