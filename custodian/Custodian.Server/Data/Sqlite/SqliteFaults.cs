using Custodian.Server.Files;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Custodian.Server.Data.Sqlite;

/// <summary>Translates SQLite's result codes. The messages fit the commands of a node and of a vault.</summary>
internal static class SqliteFaults
{
    private const string RestoreAdvice =
        "find the newest backup that the command 'verify' calls sound, keep the damaged file, and put the backup in place with 'restore --from'";

    /// <summary>Translates the failure. The message has the result code and the path, but no data of a row.</summary>
    /// <param name="file">The file in use. It is not <paramref name="path"/> if it is a temporary copy of that database.</param>
    internal static StorageException Translate(SqliteException failure, string path, string file) =>
        new(
            failure.SqliteErrorCode == raw.SQLITE_FULL ? StorageFault.Full : StorageFault.Unavailable,
            BlameDisk(failure, path, file) ?? Describe(failure, path),
            failure
        )
        {
            Driver = new DriverFailure(failure.SqliteExtendedErrorCode, failure.Message)
            {
                IsDamage = failure.SqliteErrorCode == raw.SQLITE_CORRUPT,
                IsHeld = failure.SqliteErrorCode is raw.SQLITE_BUSY or raw.SQLITE_LOCKED,
            },
            Restore = failure.SqliteErrorCode is raw.SQLITE_CORRUPT or raw.SQLITE_NOTADB ? (path, RestoreAdvice) : null,
        };

    /// <summary>SQLite's codes do not tell a full or read-only disk from a missing permission or a failing disk.</summary>
    private static string? BlameDisk(SqliteException failure, string path, string file) =>
        failure.SqliteErrorCode is raw.SQLITE_FULL or raw.SQLITE_CANTOPEN or raw.SQLITE_READONLY or raw.SQLITE_IOERR
        && failure.SqliteExtendedErrorCode != raw.SQLITE_IOERR_READ
        && File.Exists(file)
        && DiskTrouble.Of(Path.GetDirectoryName(file)) is { } trouble
            ? $"the database {path} cannot be {(file == path ? "written" : "copied")}: {trouble}"
            : null;

    private static string Describe(SqliteException failure, string path) =>
        failure.SqliteErrorCode switch
        {
            raw.SQLITE_FULL => $"the database {path} cannot grow: the disk is full, or its page limit is reached",
            raw.SQLITE_CANTOPEN => $"the database {path} cannot be opened; is its disk mounted, and may this user read and write it?",
            raw.SQLITE_BUSY or raw.SQLITE_LOCKED => $"the database {path} is held by another process, or its file system has no locks",
            raw.SQLITE_CORRUPT or raw.SQLITE_NOTADB => $"the database {path} is damaged (SQLite result {failure.SqliteExtendedErrorCode})",
            raw.SQLITE_READONLY => $"the database {path} cannot be written; is its file system mounted read-only, or is it another user's?",
            raw.SQLITE_IOERR =>
                $"reading or writing the database {path} failed (SQLite result {failure.SqliteExtendedErrorCode}); check the disk and the system's log",
            _ => $"the database {path} failed with SQLite result {failure.SqliteExtendedErrorCode}",
        };
}
