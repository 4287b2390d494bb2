using Custodian.Server.Data.Sqlite;
using Custodian.Server.Files;

namespace Custodian.Node.Backup;

/// <summary>Writes a consistent snapshot of a node's database while the node serves.</summary>
/// <remarks>
/// The backup works only with the node's HSM. It is flagged as a copy: a node that opens it limits each record's attempts, because the
/// backup lacks later attempts (see <see cref="NodeRestore"/>). Records that users destroy later stay usable in the backup, until the HSM's
/// wrap key that protects them is destroyed.
/// </remarks>
internal static class DatabaseBackup
{
    /// <summary>Writes the copy as one file. The file appears complete or not at all.</summary>
    /// <param name="path">The new file's path.</param>
    /// <exception cref="IOException">The file exists or cannot be written.</exception>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal static void Write(DatabaseOptions options, string path, TimeProvider time) =>
        DataHistory.NoteBackup(options.Path, WriteUnrecorded(options, path, time));

    /// <summary>As <see cref="Write"/>, but it does not reset the metric of the last backup's age.</summary>
    /// <returns>The moment that the copy shows.</returns>
    internal static DateTimeOffset WriteUnrecorded(DatabaseOptions options, string path, TimeProvider time)
    {
        // The backup's time is taken before the copying begins, so the backup has every change from before that time.
        DateTimeOffset started = time.GetUtcNow();
        using var source = SqliteFile.OpenReader(options);
        MoveMark.Refuse(source);
        DurableFile.WriteNew(path, ".partial", unfinished =>
            source.CopyTo(unfinished, copy => NodeRestore.MarkCopy(copy, started.ToUnixTimeMilliseconds()))
        );
        return started;
    }
}
