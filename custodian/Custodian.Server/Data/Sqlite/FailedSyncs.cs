using System.Collections.Immutable;
using SQLitePCL;

namespace Custodian.Server.Data.Sqlite;

/// <summary>Remembers the files that SQLite has failed to sync. After a checkpoint, it reports that only to its error log.</summary>
/// <remarks>
/// Earlier checkpoints may have copied pages without a sync, and the failure may have lost these pages. SQLite would not copy them again.
/// Its next sync would succeed, and it would then empty the write-ahead log, which has their only copy. So this process must neither commit
/// to that database nor make a checkpoint of it. The next process copies the whole log again.
/// </remarks>
internal static class FailedSyncs
{
    private static ImmutableList<string> s_messages = [];

    /// <summary>Begins to follow the error log, which all connections of the process share.</summary>
    internal static void Watch()
    {
        Batteries_V2.Init();
        raw.sqlite3_config_log((strdelegate_log)Note, null);
    }

    /// <summary>Whether a sync of the database's own file has failed. SQLite logs its path in parentheses.</summary>
    internal static bool Include(sqlite3 database) =>
        s_messages.Exists(message =>
            message.Contains($"({raw.sqlite3_db_filename(database, "main").utf8_to_string()})", StringComparison.Ordinal)
        );

    private static void Note(object? state, int code, string message)
    {
        if (code == raw.SQLITE_IOERR_FSYNC)
        {
            ImmutableInterlocked.Update(ref s_messages, messages => messages.Add(message));
        }
    }
}
