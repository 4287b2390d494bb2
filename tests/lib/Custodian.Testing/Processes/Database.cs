using Microsoft.Data.Sqlite;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>Opens the database of a server from outside.</summary>
internal static class Database
{
    /// <summary>The connection waits for the server's locks as long as a test waits for a signal.</summary>
    internal static SqliteConnection Open(string file)
    {
        var connection = new SqliteConnection($"Data Source={file};Pooling=False") { DefaultTimeout = (int)Patience.Limit.TotalSeconds };
        connection.Open();
        using SqliteCommand wait = connection.CreateCommand();
        wait.CommandText = $"PRAGMA busy_timeout = {(int)Patience.Limit.TotalMilliseconds}";
        wait.ExecuteNonQuery();
        return connection;
    }
}
