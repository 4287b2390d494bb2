namespace Custodian.Cli.Files;

/// <summary>Notices if another program changes a file while it is read. The copy would be cut, or half old and half new.</summary>
internal sealed class FileWatch : IDisposable
{
    // A path could lead to another file later, and a link has a time of its own.
    private readonly FileStream _file;
    private readonly (long Length, DateTime Written) _before;

    private FileWatch(FileStream file)
    {
        _file = file;
        _before = Now;
    }

    /// <summary>The length counts too, because some disks keep the time only to two seconds.</summary>
    internal bool HasChanged => Now != _before;

    private (long Length, DateTime Written) Now => (_file.Length, File.GetLastWriteTimeUtc(_file.SafeFileHandle));

    /// <summary>Begins to watch a file. Null for a pipe or a device, and for a file that cannot be opened by this path.</summary>
    internal static FileWatch? TryBegin(string? path)
    {
        try
        {
            return File.Exists(path) && !FileIdentity.IsPipeOrDevice(path) ? new FileWatch(UserFile.Open(path)) : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    public void Dispose() => _file.Dispose();
}
