using System.Globalization;
using Custodian.Server.Files;

namespace Custodian.Server.Data;

/// <summary>
/// Stores in files beside the database when it was last backed up, which backups were set aside, and when commits failed. Other processes
/// need these: another process makes the backup, and a failed commit ends the node. Only reports use this, so failures are ignored.
/// </summary>
internal static class DataHistory
{
    private const string BackupSuffix = ".last-backup";
    private const string AsideSuffix = ".newer-backups";
    private const string FailureSuffix = ".failed-commits";

    /// <summary>Records a finished backup.</summary>
    /// <param name="database">The path of the database.</param>
    /// <param name="made">The moment that the backup shows.</param>
    internal static void NoteBackup(string database, DateTimeOffset made)
    {
        // The existing file may belong to another user. Therefore it is replaced, not changed.
        string unfinished = $"{database}{BackupSuffix}.{Environment.ProcessId}";
        Try(() =>
        {
            File.WriteAllText(unfinished, LineOf(made));
            DurableFile.Sync(unfinished);
            File.Move(unfinished, database + BackupSuffix, overwrite: true);
            DiskSync.FolderOf(database);
        });
        Try(() => File.Delete(unfinished));
    }

    /// <summary>Records the paths of backups that are newer than the database.</summary>
    internal static void NoteSetAside(string database, string[] backups)
    {
        if (backups.Except(LinesOf(database + AsideSuffix)).ToArray() is [_, ..] added)
        {
            Try(() => File.AppendAllLines(database + AsideSuffix, added));
        }
    }

    /// <summary>The backups that were set aside, and that the operator has not moved or deleted since.</summary>
    internal static IEnumerable<string> ListSetAside(string database) => LinesOf(database + AsideSuffix).Where(Path.Exists);

    /// <summary>Records that a commit failed with an unknown outcome.</summary>
    internal static void NoteFailedCommit(string database, DateTimeOffset failed) =>
        Try(() => File.AppendAllText(database + FailureSuffix, LineOf(failed)));

    /// <summary>When the last backup was made; null if none is known.</summary>
    internal static DateTimeOffset? LastBackup(string database) =>
        LinesOf(database + BackupSuffix) is [{ } line]
        && DateTimeOffset.TryParse(line, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out DateTimeOffset made)
            ? made
            : null;

    /// <summary>How many commits have failed since the database was made.</summary>
    internal static long FailedCommits(string database) => LinesOf(database + FailureSuffix).Length;

    private static string LineOf(DateTimeOffset time) => time.UtcDateTime.ToString("u", CultureInfo.InvariantCulture) + "\n";

    private static string[] LinesOf(string path)
    {
        string[] lines = [];
        Try(() => lines = File.Exists(path) ? File.ReadAllLines(path) : []);
        return lines;
    }

    private static void Try(Action act)
    {
        try
        {
            act();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // The disk is failing or full. Other metrics and the log report that.
        }
    }
}
