namespace Custodian.Server.Files;

/// <summary>Makes files that appear complete and synced, or not at all.</summary>
internal static class DurableFile
{
    /// <summary>
    /// Fills a temporary file that only its owner can read, syncs it, and renames it. After a crash, the next attempt replaces the
    /// temporary file, and deletes the logs that SQLite left beside it.
    /// </summary>
    /// <param name="path">The new file's path.</param>
    /// <param name="unfinishedSuffix">The suffix of the temporary file.</param>
    /// <param name="fill">Gets the path of the empty temporary file, fills it, and closes it.</param>
    /// <exception cref="IOException">The file or a log of a former database exists, another process is writing it, or the folder cannot be
    /// written.</exception>
    internal static void WriteNew(string path, string unfinishedSuffix, Action<string> fill)
    {
        string whole = Path.GetFullPath(path);
        string unfinished = whole + unfinishedSuffix;
        using FileClaim claim = FileClaim.TryTake(unfinished + ".lock")
            ?? throw new IOException($"another process is writing {path}; wait for its end, or name another file");
        RefuseExisting(whole);

        // SQLite would write them into the new file.
        Array.ForEach(DatabaseFiles.Companions, suffix => File.Delete(unfinished + suffix));
        MakeEmpty(unfinished);
        try
        {
            fill(unfinished);
            Sync(unfinished);
            File.Move(unfinished, whole, overwrite: false);
            SyncFolderOf(whole);
        }
        catch
        {
            File.Delete(unfinished);
            throw;
        }
    }

    /// <summary>
    /// Replaces a small file by a new one that only its owner can read. A crash leaves the former file or the new one, and perhaps a
    /// temporary file that the next call replaces.
    /// </summary>
    /// <exception cref="IOException">It cannot be written.</exception>
    internal static void Replace(string path, string text)
    {
        string unfinished = path + ".new";
        MakeEmpty(unfinished);
        File.WriteAllText(unfinished, text);
        Sync(unfinished);
        File.Move(unfinished, path, overwrite: true);
        SyncFolderOf(path);
    }

    /// <summary>Checks that a new file can have this name.</summary>
    /// <exception cref="IOException">It exists, or a former database of this name has left its log.</exception>
    internal static void RefuseExisting(string path)
    {
        if (File.Exists(path))
        {
            throw new IOException($"{path} is there already and is not overwritten");
        }

        if (DatabaseFiles.Logs.Select(suffix => path + suffix).FirstOrDefault(File.Exists) is { } log)
        {
            throw new IOException(
                $"{log} is the log of a former database, and SQLite would write it into the new one; move it away, or put the former {path} back"
            );
        }
    }

    private static void MakeEmpty(string path)
    {
        File.Delete(path);
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        File.Open(path, options).Dispose();
    }

    /// <summary>Copies a file to a new one that only its owner can read, and syncs it.</summary>
    /// <exception cref="IOException">A file cannot be read or written.</exception>
    internal static void CopyPrivately(string from, string to)
    {
        MakeEmpty(to);
        using FileStream source = File.OpenRead(from);
        using FileStream copy = File.Open(to, FileMode.Open, FileAccess.Write);
        source.CopyTo(copy);
        DiskSync.File(copy);
    }

    /// <summary>Makes a folder that only its owner can use. Keeps one that exists.</summary>
    /// <exception cref="IOException">It cannot be made.</exception>
    internal static void MakeFolder(string path) => DiskSync.MakeFolder(path, isPrivate: true);

    /// <exception cref="IOException">The disk may lack the content. The file must then be written again.</exception>
    internal static void Sync(string path)
    {
        using FileStream file = File.Open(path, FileMode.Open, FileAccess.ReadWrite);
        DiskSync.File(file);
    }

    /// <summary>Syncs the folder. Otherwise a crash may lose the file's name.</summary>
    /// <exception cref="IOException">The folder cannot be opened, or the disk fails.</exception>
    internal static void SyncFolderOf(string path)
    {
        if (!DiskSync.FolderOf(path))
        {
            throw new IOException($"the folder of {path} cannot be synced, because {FileFailure.User} may not read it");
        }
    }
}
