namespace Custodian.Node.Keys;

/// <summary>
/// A lock file in the data folder. Only one command at a time may change the node's keys or replace its database. Backups share the lock:
/// no key may be retired while a backup is made under it. The lock ends with the process. It does not stop other programs from using the
/// token.
/// </summary>
internal sealed class KeyLock : IDisposable
{
    private readonly FileStream _file;

    private KeyLock(FileStream file) => _file = file;

    /// <summary>Null if there is no database, and so nothing to protect.</summary>
    /// <exception cref="OperatorException">Another command holds the lock.</exception>
    internal static KeyLock? Take(NodeConfiguration configuration, bool shared = false)
    {
        if (!File.Exists(configuration.DatabaseFile))
        {
            return null;
        }

        string path = Path.Combine(configuration.DataFolder, "keys.lock");
        try
        {
            return new KeyLock(
                shared
                    ? new FileStream(path, FileMode.OpenOrCreate, FileAccess.Read, FileShare.Read)
                    : new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None)
            );
        }
        catch (IOException held) when (File.Exists(path))
        {
            throw new OperatorException(
                "another 'custodian keys', 'custodian restore' or 'custodian backup' is running on this node; wait for its end",
                inner: held
            );
        }
    }

    public void Dispose() => _file.Dispose();
}
