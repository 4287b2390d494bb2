using Custodian.Server.Operating;

namespace Custodian.Node.Tests.Operating;

/// <summary>Tables are copied from SQLite to PostgreSQL in pages, and compared.</summary>
[Trait("Stage", "node")]
public sealed class TableCopyTests : IDisposable
{
    private static readonly Schema Tables = new(
        1,
        [
            new(
                1,
                "CREATE TABLE numbered (id INTEGER PRIMARY KEY, row BLOB NOT NULL); CREATE TABLE named (name TEXT PRIMARY KEY, n INTEGER)",
                "CREATE TABLE numbered (id BIGINT PRIMARY KEY, row BYTEA NOT NULL); CREATE TABLE named (name TEXT PRIMARY KEY, n BIGINT)"
            ),
        ],
        "is foreign"
    );

    private readonly TemporaryFolder _folder = new();
    private readonly DatabaseOptions _file;
    private readonly Sql _source;
    private readonly Sql _target;

    public TableCopyTests()
    {
        _file = new DatabaseOptions
        {
            Path = _folder["test.db"],
            Schema = Tables,
            BusyTimeout = Patience.Limit,
        };
        _file.Create(sql => Tables.Upgrade(sql));
        _file.OnPostgres().Create(sql => Tables.Upgrade(sql));
        (_source, _target) = (_file.OpenWriter(), _file.OnPostgres().OpenWriter());
    }

    [Theory]
    [InlineData(1001, 0, 2)]
    [InlineData(3, 1 << 20, 2)]
    [LongData(100_000, 500, 100)]
    public void Copy_ManyOrLongRows_TakesThemInPages(int rows, int bytes, int pages)
    {
        _source.Execute(
            $"WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < {rows}) INSERT INTO numbered SELECT 3 * i, zeroblob({bytes}) FROM n"
        );
        int counted = 0;

        Of("numbered").Copy(() => counted++);

        Assert.Equal(pages, counted);
        Assert.Equal(rows, Of("numbered").Compare(CancellationToken.None));
    }

    [Fact]
    public void Compare_AnyDifferenceAtAnyKey_IsFound()
    {
        _source.Execute($"INSERT INTO numbered VALUES ({long.MinValue}, x'01'), (0, x''), ({long.MaxValue}, x'02')");
        _source.Execute("INSERT INTO named VALUES ('a', 1), ('B', 2), ('a.b', 3)");
        (string Table, string Edit)[] edits =
        [
            ("numbered", "UPDATE numbered SET row = '\\x03' WHERE id > 0"),
            ("numbered", "DELETE FROM numbered WHERE id < 0"),
            ("numbered", "UPDATE numbered SET id = 1 WHERE id = 0"),
            ("numbered", "INSERT INTO numbered VALUES (5, '')"),
            ("named", "UPDATE named SET n = 4 WHERE name = 'B'"),
            ("named", "INSERT INTO named VALUES ('c', 1)"),
        ];
        foreach ((string table, string edit) in edits)
        {
            _target.InTransaction(() => _target.Execute($"DELETE FROM {table}"));
            Of(table).Copy(() => { });
            Assert.Equal(3, Of(table).Compare(CancellationToken.None));

            _target.InTransaction(() => _target.Execute(edit));
            Assert.Null(Of(table).Compare(CancellationToken.None));
        }
    }

    /// <summary>A table without a number as its key is copied in one page. These have a row for each key version or peer.</summary>
    [Fact]
    public void Tables_OfANodeWithoutANumberAsKey_AreTheSmallOnes() =>
        Assert.Equal(
            ["key_uses", "witnessed_logs", "log_forks", "audit_key_peers"],
            NodeDatabase.Options("").ListTables().Where(table => table.Key is null).Select(table => table.Name)
        );

    public void Dispose()
    {
        _source.Dispose();
        _target.Dispose();
        _folder.Dispose();
    }

    private TableCopy Of(string table) => new(_file.ListTables().Single(shape => shape.Name == table), _source, _target);
}
