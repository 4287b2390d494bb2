using System.Collections.Immutable;
using Custodian.Server.Data.Sqlite;
using Custodian.Server.Log;
using Microsoft.Data.Sqlite;

namespace Custodian.Node.Tests.Storage;

public sealed class SchemaTests : StoreTests
{
    /// <summary>The newest schema version that this program knows.</summary>
    private static readonly int Newest = NodeSchema.Migrations[^1].To;

    [Fact]
    public void Open_NewerSchema_IsRefusedWithWhatToDo()
    {
        _folder.Tamper("PRAGMA user_version = 99");
        byte[] before = _folder.BytesOnDisk();
        foreach (Action open in (Action[])[() => NodeDatabase.ReadIdentity(_folder.Options), () => _folder.Open()])
        {
            StorageException refused = Assert.Throws<StorageException>(open);
            Assert.Equal(StorageFault.NewerSchema, refused.Fault);
            Assert.Contains("schema 99", refused.Message, StringComparison.Ordinal);
            Assert.Contains(
                "run the newer program again; to go back instead, restore the backup",
                refused.Message,
                StringComparison.Ordinal
            );
        }

        Assert.Equal(before, _folder.BytesOnDisk());
    }

    [Fact]
    public async Task Decide_BroughtForwardByANewerProgramWhileServing_WritesNothingMore()
    {
        await using NodeStore store = _folder.Open();
        (AccountId id, _) = await store.AddNewAsync();
        _folder.Tamper($"ALTER TABLE node ADD COLUMN later INTEGER; PRAGMA user_version = {Newest + 1}");
        StorageException refused = await Assert.ThrowsAsync<StorageException>(() => store.AddAsync(id, Samples.Record(id, 2)));
        Assert.Equal(StorageFault.NewerSchema, refused.Fault);
        Assert.Equal(1, _folder.Number("SELECT count(*) FROM records"));
    }

    [Fact]
    public async Task BringForward_OlderDatabase_TakesTheMissingStepsAndKeepsWhatIsThere()
    {
        AccountId id = Samples.NewAccount();
        await using (NodeStore store = _folder.Open())
        {
            await store.AddAsync(id, Samples.Record(id));
        }

        ImmutableArray<Migration> longer =
        [
            .. NodeSchema.Migrations,
            new Migration(Newest + 1, "ALTER TABLE node ADD COLUMN later INTEGER"),
            new Migration(Newest + 2, "CREATE TABLE more (id INTEGER PRIMARY KEY) STRICT"),
        ];
        using Sql connection = _folder.Options.OpenWriter();
        (NodeSchema.Current with { Migrations = longer }).Upgrade(connection);
        (NodeSchema.Current with { Migrations = longer }).Upgrade(connection);
        Assert.Equal(Newest + 2, connection.SchemaVersion);
        Assert.True(connection.HasTablesOf(longer));
        Assert.Equal(1, connection.Number("SELECT count(*) FROM records"));
    }

    /// <summary>A released migration must never change. New tables need a new migration.</summary>
    [Theory]
    [InlineData(3)]
    [InlineData(4)]
    public async Task Open_DatabaseOfAnEarlierSchema_IsUpgradedAndServes(int schema)
    {
        _folder.Tamper(StoreFolder.BackTo(schema));
        AccountId id = Samples.NewAccount();

        await using NodeStore store = _folder.Open(_folder.Options with { Migrate = true });

        await store.AddAsync(id, Samples.Record(id));
        await store.Database.WriteAsync(sql => LogTable.WriteSafe(sql, "a note"), WriteTurn.Patient, CancellationToken.None);
        Assert.Equal("a note", await store.Database.ReadAsync(LogTable.ReadSafe, CancellationToken.None));
    }

    [Fact]
    public void BringForward_StepFails_LeavesTheVersionBeforeIt()
    {
        ImmutableArray<Migration> broken =
        [
            .. NodeSchema.Migrations,
            new Migration(Newest + 1, "CREATE TABLE good (id INTEGER PRIMARY KEY) STRICT"),
            new Migration(Newest + 2, "CREATE TABLE half (id INTEGER PRIMARY KEY) STRICT; INSERT INTO nowhere VALUES (1)"),
        ];
        using Sql connection = _folder.Options.OpenWriter();
        Assert.Throws<StorageException>(() => (NodeSchema.Current with { Migrations = broken }).Upgrade(connection));
        Assert.Equal(Newest + 1, connection.SchemaVersion);
        Assert.Equal(1, connection.Number("SELECT count(*) FROM sqlite_schema WHERE name = 'good'"));
        Assert.Equal(0, connection.Number("SELECT count(*) FROM sqlite_schema WHERE name = 'half'"));
        Assert.False(connection.IsInTransaction);
    }

    [Fact]
    public void Open_NotADatabaseOfANode_SaysSo()
    {
        DatabaseOptions missing = _folder.Options with { Path = _folder.PathOf("missing.db") };
        Assert.Contains(
            "cannot be opened",
            Assert.Throws<StorageException>(() => NodeDatabase.ReadIdentity(missing)).Message,
            StringComparison.Ordinal
        );
        Assert.False(File.Exists(missing.Path));

        DatabaseOptions text = _folder.Options with { Path = _folder.PathOf("text.db") };
        File.WriteAllText(text.Path, new string('x', 5000));
        Assert.Contains(
            "is not the database of a node",
            Assert.Throws<StorageException>(() => NodeDatabase.ReadIdentity(text)).Message,
            StringComparison.Ordinal
        );

        DatabaseOptions foreign = _folder.Options with { Path = _folder.PathOf("foreign.db") };
        using (var other = new SqliteConnection($"Data Source={foreign.Path};Pooling=False"))
        {
            other.Open();
            other.Run("CREATE TABLE t (a)");
        }

        Assert.Contains(
            "is not the database of a node",
            Assert.Throws<StorageException>(() => NodeDatabase.ReadIdentity(foreign)).Message,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("DROP TABLE free_slots")]
    [InlineData("ALTER TABLE audit DROP COLUMN chain")]
    public void Open_TableOrColumnOfTheAccountsIsGone_IsRefused(string edit)
    {
        _folder.Tamper(edit);

        Assert.Equal(StorageFault.Unavailable, Assert.Throws<StorageException>(() => _folder.Open()).Fault);
    }

    /// <summary>Operators run it on any SQLite database. It makes tables of statistics.</summary>
    [Fact]
    public async Task Write_AfterAnalyze_IsTaken()
    {
        _folder.Tamper("ANALYZE");
        await using NodeStore store = _folder.Open();
        AccountId account = Samples.NewAccount();

        await store.AddAsync(account, Samples.Record(account));

        Assert.Single((await store.ReadAsync(account)).Records);
    }

    [Fact]
    public void Create_FileThere_IsRefusedAndLeftAsItIs()
    {
        byte[] before = File.ReadAllBytes(_folder.Options.Path);
        var another = new NodeIdentity(NodeId.Parse("node-b"), new byte[] { 9 }, 0);
        Assert.Throws<IOException>(() => NodeDatabase.Create(_folder.Options, another));
        Assert.Equal(before, File.ReadAllBytes(_folder.Options.Path));
        Assert.Equal(StoreFolder.Node, NodeDatabase.ReadIdentity(_folder.Options).Node);
    }

    [Fact]
    public void Create_NewDatabase_IsItsOwnersAloneAndLeavesNothingBeside()
    {
        DatabaseOptions fresh = _folder.Options with
        {
            Path = Path.Combine(Directory.CreateDirectory(_folder.PathOf("fresh")).FullName, "n.db"),
        };
        File.WriteAllText(fresh.Path + ".new", "left by a crash");
        var identity = new NodeIdentity(NodeId.Parse("node-b"), new byte[] { 1, 2, 3 }, 42);
        NodeDatabase.Create(fresh, identity);
        NodeIdentity found = NodeDatabase.ReadIdentity(fresh);
        Assert.Equal((identity.Node, identity.CreatedMs), (found.Node, found.CreatedMs));
        Assert.Equal(identity.SealedSecrets.ToArray(), found.SealedSecrets.ToArray());
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(fresh.Path));
        Assert.Equal([fresh.Path], Directory.GetFiles(Path.GetDirectoryName(fresh.Path)!));
    }

    [Theory]
    [InlineData("journal_mode", "wal")]
    [InlineData("synchronous", "2")]
    [InlineData("secure_delete", "1")]
    [InlineData("foreign_keys", "1")]
    [InlineData("temp_store", "2")]
    [InlineData("trusted_schema", "0")]
    public void OpenWriter_Connection_IsDurableAndLeavesNoTraces(string pragma, string expected)
    {
        using SqliteFile connection = SqliteFile.OpenWriter(_folder.Options);
        Assert.Equal(expected, connection.ReadFirst($"SELECT CAST({pragma} AS TEXT) FROM pragma_{pragma}", found => found.Text(0)));
    }
}
