using Microsoft.Data.Sqlite;

namespace Custodian.Node.Tests.Storage;

/// <summary>Tests the version of the SQLite library that is loaded. The names and versions of the packages do not prove it.</summary>
public sealed class SqliteVersionTests
{
    /// <summary>
    /// Before 3.51.3, two connections that write or checkpoint at the same moment could corrupt a database in WAL mode
    /// (https://sqlite.org/wal.html, "The WAL-Reset Bug"). Operators' commands do that beside a serving node.
    /// </summary>
    [Fact]
    public void Connect_BundledLibrary_HasNoWalResetBug()
    {
        using var connection = new SqliteConnection("Data Source=:memory:");
        connection.Open();
        Assert.True(Version.Parse(connection.ServerVersion) >= new Version(3, 51, 3), $"SQLite {connection.ServerVersion} is loaded");
    }
}
