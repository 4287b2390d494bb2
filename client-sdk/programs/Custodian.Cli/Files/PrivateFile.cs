using System.Security.Cryptography;

namespace Custodian.Cli.Files;

/// <summary>
/// Writes a file completely or not at all. Only its owner can read it, unless it is made for everybody. The file is created under another
/// name before the command begins its work, so that a folder without write permission costs no attempt. It gets its own name when the
/// content is on the disk.
/// </summary>
/// <remarks>
/// A crash before <see cref="Commit"/> leaves at most an empty <c>.name.random.part</c>; within it, that file may hold a part of the
/// content, with mode 0600. A crash after it leaves the file under its own name.
/// </remarks>
internal sealed class PrivateFile : IDisposable
{
    private const int LongestStem = 128;

    // The same for all files of this process, so that two claims of one place collide. DistinctFiles cannot foresee that for new files
    // whose names differ only in letter case, in a folder where case does not count.
    private static readonly string Suffix = $".{RandomNumberGenerator.GetHexString(8, lowercase: true)}.part";

    private readonly string _path;
    private readonly string _temporary;
    private readonly bool _overwrite;

    // Kept open from its making on: another file of that name, put there meanwhile, gets nothing.
    private readonly FileStream _content;

    private PrivateFile(string path, bool overwrite, bool forEverybody)
    {
        _path = path;
        _overwrite = overwrite;
        _temporary = TemporaryOf(path);
        RefuseClaimed(path, _temporary);
        _content = forEverybody
            ? new FileStream(_temporary, FileMode.CreateNew, FileAccess.Write, FileShare.Read, bufferSize: 0)
            : PrivateAccess.OpenWrite(_temporary, FileMode.CreateNew, replaced: path);
    }

    /// <summary>The file's full name.</summary>
    internal string FullPath => _path;

    /// <summary>Whether the file has its name. It then stays, even if <see cref="Finish"/> has failed.</summary>
    internal bool IsCommitted { get; private set; }

    /// <summary>Claims a place for the file, without touching what may be there.</summary>
    /// <param name="path">The file to be.</param>
    /// <param name="overwrite">Whether a file of that name may be replaced.</param>
    /// <param name="forEverybody">Whether it has no secret, and other users may read it.</param>
    /// <exception cref="CommandFailedException">Something is there that may not be replaced, or the folder cannot be written.</exception>
    internal static PrivateFile Claim(string path, bool overwrite, bool forEverybody = false)
    {
        try
        {
            string full = Path.GetFullPath(path);
            OverwriteRule.Require(full, overwrite);
            return new PrivateFile(full, overwrite, forEverybody);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException)
        {
            throw Unwritable(path, error);
        }
    }

    /// <summary>Whether this process is about to write a file of that name.</summary>
    internal static bool IsClaimed(string path) => File.Exists(TemporaryOf(Path.GetFullPath(path)));

    /// <summary>Takes a content that is too large for the memory, before <see cref="Finish"/>.</summary>
    internal Stream Content => _content;

    /// <summary>Writes the content and gives the file its name. Once only.</summary>
    /// <param name="former">See <see cref="Finish"/>.</param>
    /// <returns>See <see cref="Finish"/>.</returns>
    /// <exception cref="CommandFailedException">The disk is full, or a file of that name has come up meanwhile.</exception>
    internal string? Commit(ReadOnlySpan<byte> content, string? former = null)
    {
        try
        {
            _content.Write(content);
        }
        catch (IOException error)
        {
            throw Unwritable(_path, error);
        }

        return Finish(former);
    }

    /// <summary>Waits until the content is on the disk, and gives the file its name. Once only.</summary>
    /// <param name="former">A new name for the file that is replaced, which must exist; null if that file may be lost.</param>
    /// <returns>
    /// Null if all went well. Otherwise a warning: the file has replaced a link, or that of <see cref="SyncName"/>.
    /// </returns>
    /// <exception cref="CommandFailedException">The disk is full or fails, or a file of that name has come up meanwhile.</exception>
    internal string? Finish(string? former = null)
    {
        string? link;
        try
        {
            using (_content)
            {
                DiskSync.File(_content);
            }

            link = OverwriteRule.WarningOfLink(_path);
            if (former is not null)
            {
                KeepFormer(former);
            }

            SharedFile.Move(_temporary, _path, _overwrite);
            IsCommitted = true;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw Unwritable(_path, error);
        }

        return SyncName(_path) ?? link;
    }

    /// <summary>Waits until the disk has a file's name. After a failure the file stays, because it may be the only copy of a key.</summary>
    /// <returns>Null, or a warning if this user may not open the folder. A power cut may then remove the file.</returns>
    /// <exception cref="CommandFailedException">The disk fails.</exception>
    internal static string? SyncName(string path)
    {
        try
        {
            return DiskSync.FolderOf(path) ? null : $"{path} is written, but its folder could not be synced: permission denied";
        }
        catch (DiskSyncException error)
        {
            throw new CommandFailedException(
                ExitCode.Output,
                "output",
                $"a power cut may remove {path}, because the disk failed to store its name ({error.Reason})",
                "the disk may be failing; copy the file to another disk"
            );
        }
    }

    /// <summary>Gives the place up, unless the file was committed.</summary>
    public void Dispose()
    {
        _content.Dispose();
        if (!IsCommitted)
        {
            SharedFile.Delete(_temporary);
        }
    }

    /// <summary>With a second name for the former file, a program that reads the file always finds one. Some disks have no links.</summary>
    private void KeepFormer(string name)
    {
        try
        {
            File.CreateHardLink(name, _path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            SharedFile.Move(_path, name);
        }
    }

    /// <summary>A name near the system's limit has no room for the suffix. Its hash stands for it.</summary>
    private static string TemporaryOf(string path)
    {
        byte[] name = Encoding.UTF8.GetBytes(Path.GetFileName(path));
        string stem = name.Length <= LongestStem ? Path.GetFileName(path) : Convert.ToHexStringLower(SHA256.HashData(name));
        return Path.Combine(FolderOf(path), $".{stem}{Suffix}");
    }

    private static string FolderOf(string path) => Path.GetDirectoryName(path) ?? path;

    private static void RefuseClaimed(string path, string temporary)
    {
        if (File.Exists(temporary))
        {
            throw new CommandFailedException(
                ExitCode.Output,
                "output",
                $"{path} is named twice for different content",
                "name another file for one of them"
            );
        }
    }

    /// <summary>Explains why a result cannot be written.</summary>
    internal static CommandFailedException Unwritable(string path, Exception error) =>
        new(
            ExitCode.Output,
            "output",
            $"cannot write {path}: {Wording.OfFile(error)}",
            error is DiskSyncException ? "the disk may be failing; name a file on another disk"
                : IsDiskFull(error) ? "make room on the disk, and run the same command again"
                : SharedFile.MayBeHeld(error) ? "close any program that has the file open, or name a file in a folder that you may write"
                : "name a file in a folder that exists and that you may write"
        );

    // ENOSPC, EDQUOT of Linux, ERROR_DISK_FULL.
    private static bool IsDiskFull(Exception error) => error.HResult is 28 or 122 or unchecked((int)0x80070070);
}
