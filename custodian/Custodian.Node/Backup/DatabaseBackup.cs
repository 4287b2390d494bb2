using Custodian.Server.Files;

namespace Custodian.Node.Backup;

/// <summary>Copies a node's database while the node serves. The copy shows one moment.</summary>
/// <remarks>The copy needs the node's HSM. It is marked as a copy: a store that is opened on it limits each record to one attempt, because
/// it has forgotten the attempts charged since (see <see cref="RestoredCopy"/>). Records that users destroy later stay in the copy, until
/// the wrap key that they are under is destroyed.</remarks>
internal static class DatabaseBackup
{
    /// <summary>Writes the copy as one file. The file appears complete or not at all.</summary>
    /// <param name="path">The new file's path.</param>
    /// <exception cref="IOException">The file exists or cannot be written.</exception>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal static void Write(SqliteStoreOptions options, string path, TimeProvider time)
    {
        try
        {
            // The time is read before the copy begins. So the copy has everything that happened before it.
            DateTimeOffset started = time.GetUtcNow();
            using SqliteConnection source = SqliteConnections.OpenReader(options);
            DurableFile.WriteNew(path, ".partial", unfinished =>
                source.CopyTo(unfinished, copy => RestoredCopy.Mark(copy, started.ToUnixTimeMilliseconds()))
            );
            DataHistory.NoteBackup(options.Path, started);
        }
        catch (SqliteException failure)
        {
            throw SqliteFaults.Translate(failure, options.Path);
        }
    }
}
