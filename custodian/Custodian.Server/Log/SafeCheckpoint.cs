using Custodian.Server.Data.Sqlite;

namespace Custodian.Server.Log;

/// <summary>The row with the newest checkpoint that a majority of the peers cosigned.</summary>
internal static class SafeCheckpoint
{
    internal static void Write(SqliteConnection connection, string checkpoint) =>
        connection.Write("INSERT OR REPLACE INTO safe_checkpoint (id, note) VALUES (1, ?1)", checkpoint);

    internal static string? Read(SqliteConnection connection) =>
        connection.ReadFirst("SELECT note FROM safe_checkpoint WHERE id = 1", found => found.Text(0));
}
