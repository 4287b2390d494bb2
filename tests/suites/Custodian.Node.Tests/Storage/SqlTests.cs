using Custodian.Server.Data.Sqlite;

namespace Custodian.Node.Tests.Storage;

/// <summary>A connection keeps its statements prepared. No caller may notice that.</summary>
public sealed class SqlTests : IDisposable
{
    private const string Above = "SELECT n FROM numbers WHERE n > ?1 ORDER BY n";

    private readonly SqliteFile _sql = SqliteFile.Open(":memory:");

    public SqlTests() => _sql.Execute("CREATE TABLE numbers (n); INSERT INTO numbers VALUES (1), (2), (3)");

    [Fact]
    public void Query_WhileTheSameStatementRuns_DisturbsNeither()
    {
        List<int> counts = _sql.ReadAll(Above, outer => _sql.ReadAll(Above, inner => inner.Number(0), outer.Number(0)).Count, 0L);

        Assert.Equal([2, 1, 0], counts);
    }

    [Fact]
    public void Query_AfterARunThatThrew_BeginsAgain()
    {
        Assert.Throws<InvalidCastException>(() => _sql.ReadAll(Above, found => found.Blob(0), 0L));

        Assert.Equal([2L, 3L], _sql.ReadAll(Above, found => found.Number(0), 1L));
    }

    [Fact]
    public void Query_TableIsGoneSinceTheLastRun_IsAFailureOfTheDriver()
    {
        Assert.True(_sql.Finds(Above, 0L));
        _sql.Execute("DROP TABLE numbers");

        Assert.Contains(
            "no such table",
            Assert.Throws<StorageException>(() => _sql.Finds(Above, 0L)).Driver!.Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Run_SeveralStatements_IsRefusedBeforeTheFirst()
    {
        Assert.Throws<ArgumentException>(() => _sql.Run("DELETE FROM numbers; DROP TABLE numbers"));

        Assert.Equal(3, _sql.Number("SELECT count(*) FROM numbers"));
    }

    public void Dispose() => _sql.Dispose();
}
