namespace Custodian.Server.Files;

/// <summary>A file with the node's address, for scripts that wait until the node serves. It is deleted when the node stops.</summary>
internal sealed class ReadyFile : IDisposable
{
    private readonly string? _path;

    private ReadyFile(string? path) => _path = path;

    /// <summary>
    /// Deletes the file that a crash of the last process left. Otherwise a script would not wait until this one serves.
    /// </summary>
    internal static void Forget(string? path)
    {
        if (path is not null)
        {
            File.Delete(path);
        }
    }

    internal static ReadyFile Write(string? path, string address)
    {
        if (path is not null)
        {
            string written = path + ".new";
            File.WriteAllText(written, address);
            File.Move(written, path, overwrite: true);
        }

        return new ReadyFile(path);
    }

    public void Dispose() => Forget(_path);
}
