namespace Custodian.Server.Data.Sqlite;

/// <summary>
/// Tests whether the database accepts writes: allocates room for the largest call and releases it, and rewrites a page unchanged.
/// </summary>
internal static class WriteProbe
{
    /// <summary>More than the largest Deposit needs, so that after a successful test the node can serve every call.</summary>
    private const int Room = 128 * 1024;

    /// <summary>Uses its own connection, as an operator's command does. A crash leaves the database unchanged.</summary>
    /// <exception cref="StorageException">The database accepts no writes, or another process has locked it.</exception>
    internal static void Run(SqliteStoreOptions options)
    {
        try
        {
            using SqliteConnection connection = SqliteConnections.OpenWriter(options);
            connection.InTransaction(() =>
            {
                connection.Run(
                    $"SAVEPOINT room; CREATE TABLE room (filled BLOB); INSERT INTO room VALUES (zeroblob({Room})); ROLLBACK TO room"
                );
                connection.Run($"PRAGMA user_version = {connection.Number("PRAGMA user_version")}");
            });
        }
        catch (SqliteException failure)
        {
            throw SqliteFaults.Translate(failure, options.Path);
        }
    }
}
