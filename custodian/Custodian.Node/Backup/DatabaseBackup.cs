using Custodian.Server.Data.Sqlite;
using Custodian.Server.Files;

namespace Custodian.Node.Backup;

/// <summary>Copies a node's database while the node serves. The copy shows one moment.</summary>
/// <remarks>The copy needs the node's HSM. It is marked as a copy: a store that is opened on it limits each record to one attempt, because
/// it has forgotten the attempts charged since (see <see cref="NodeRestore"/>). Records that users destroy later stay in the copy, until
/// the wrap key that they are under is destroyed.</remarks>
internal static class DatabaseBackup
{
    /// <summary>Writes the copy as one file. The file appears complete or not at all.</summary>
    /// <param name="path">The new file's path.</param>
    /// <exception cref="IOException">The file exists or cannot be written.</exception>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal static void Write(DatabaseOptions options, string path, TimeProvider time)
    {
        // The time is read before the copy begins. So the copy has everything that happened before it.
        DateTimeOffset started = time.GetUtcNow();
        using var source = SqliteFile.OpenReader(options);
        MoveMark.Refuse(source);
        DurableFile.WriteNew(path, ".partial", unfinished =>
            source.CopyTo(unfinished, copy => NodeRestore.MarkCopy(copy, started.ToUnixTimeMilliseconds()))
        );
    }
}
