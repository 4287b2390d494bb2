using System.Globalization;

namespace Custodian.Server.Files;

/// <summary>
/// A lock file that exists only while a process holds it. After a crash an empty file remains, and the next process takes it.
/// </summary>
internal sealed class FileClaim : IDisposable
{
    /// <summary>EWOULDBLOCK, from .NET if another process has locked the file.</summary>
    internal const int Held = 11;

    private readonly string _path;
    private readonly FileStream _file;

    private FileClaim(string path, FileStream file) => (_path, _file) = (path, file);

    /// <summary>Makes the file, or takes one that a crash left.</summary>
    /// <returns>Null if another process holds it.</returns>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    internal static FileClaim? TryTake(string path)
    {
        while (true)
        {
            FileStream file;
            try
            {
                file = new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
            }
            catch (IOException held) when (held.HResult == Held)
            {
                return null;
            }

            if (IsInPlace(file))
            {
                return new FileClaim(path, file);
            }

            file.Dispose();
        }
    }

    /// <summary>Removes the file before unlocking it.</summary>
    public void Dispose()
    {
        try
        {
            File.Delete(_path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // The disk has become read-only. The next process takes the file, as after a crash.
        }

        _file.Dispose();
    }

    /// <summary>
    /// The last holder may have removed the file between this process's opening and locking it. Such a lock is useless, because the next
    /// process makes a new file. Linux marks the name of a removed open file, and NFS renames it.
    /// </summary>
    private static bool IsInPlace(FileStream file)
    {
        string descriptor = file.SafeFileHandle.DangerousGetHandle().ToString(CultureInfo.InvariantCulture);
        string? name = Path.GetFileName(new FileInfo($"/proc/self/fd/{descriptor}").LinkTarget);
        return name is null
            || !(name.EndsWith(" (deleted)", StringComparison.Ordinal) || name.StartsWith(".nfs", StringComparison.Ordinal));
    }
}
