using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Microsoft.Win32.SafeHandles;
using SQLitePCL;

namespace Custodian.Server.Data.Sqlite;

/// <summary>Notices when a checkpoint cannot sync the database's file. SQLite reports that only to its error log.</summary>
/// <remarks>
/// Earlier checkpoints may have copied pages without a sync, and the failure may have lost these pages. SQLite would not copy them again.
/// Its next sync would succeed, and it would then empty the write-ahead log, which has their only copy.
/// </remarks>
internal static partial class FailedSyncs
{
    /// <summary>Where the file <c>-shm</c> has <c>nBackfill</c>, the number of copied frames (sqlite.org/walformat.html).</summary>
    private const int CopiedFramesOffset = 96;

    private static readonly ConcurrentBag<string> Files = [];

    /// <summary>These stay open, because closing one would release SQLite's locks on that file.</summary>
    private static readonly ConcurrentBag<SafeFileHandle> Opened = [];

    /// <summary>Begins to follow the error log, which all connections of the process share.</summary>
    internal static void Watch()
    {
        Batteries_V2.Init();
        raw.sqlite3_config_log((strdelegate_log)Note, null);
    }

    /// <summary>Whether a sync of the database's own file has failed in this process.</summary>
    internal static bool Include(sqlite3 database) =>
        !Files.IsEmpty && Files.Contains(raw.sqlite3_db_filename(database, "main").utf8_to_string());

    /// <summary>Makes the next checkpoint of any process copy the whole log again. The failed one still holds the lock for that.</summary>
    private static void Note(object? state, int code, string message)
    {
        if (code != raw.SQLITE_IOERR_FSYNC || SyncedFile().Match(message).Groups[1] is not { Success: true, Value: var path })
        {
            return;
        }

        Files.Add(path);
        try
        {
            SafeFileHandle index = File.OpenHandle($"{path}-shm", access: FileAccess.Write);
            Opened.Add(index);
            RandomAccess.Write(index, new byte[sizeof(uint)], CopiedFramesOffset);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // The file has no write-ahead log, or the disk has become read-only. Then no checkpoint follows.
        }
    }

    [GeneratedRegex(@"fsync\((.*)\) - ")]
    private static partial Regex SyncedFile();
}
