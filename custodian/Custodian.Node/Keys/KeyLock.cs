using Custodian.Server.Files;
using Custodian.Server.Replicas;

namespace Custodian.Node.Keys;

/// <summary>
/// Only one command at a time may change the node's keys or replace its database. No key may be retired while a backup is made under it.
/// The lock does not stop other programs from using the token.
/// </summary>
/// <remarks>
/// It is a file in the data folder, which backups share, and it ends with the process. If replicas share the database, it is a lease there,
/// because commands may run on any machine.
/// </remarks>
internal sealed class KeyLock : IAsyncDisposable
{
    private const string LeaseName = "keys";
    private const string Held =
        "another 'custodian keys', 'custodian restore' or 'custodian backup' is running on this node; wait for its end";

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(200);

    private readonly FileStream? _file;
    private readonly Lease? _lease;

    private KeyLock(FileStream? file, Lease? lease) => (_file, _lease) = (file, lease);

    /// <summary>Takes the lock. It locks nothing if there is no database, and so nothing to protect.</summary>
    /// <exception cref="OperatorException">Another command holds the lock.</exception>
    /// <exception cref="StorageException">The shared database cannot be reached.</exception>
    internal static async Task<KeyLock> TakeAsync(NodeConfiguration configuration, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        DatabaseOptions database = configuration.Database;
        return !database.Exists() ? new(null, null)
            : database.IsShared ? new(null, await Lease.TryTakeAsync(database, LeaseName) ?? throw new OperatorException(Held))
            : new(TryOpenFile(configuration, shared: false) ?? throw new OperatorException(Held), null);
    }

    /// <summary>Shares the lock for the backup of a file. It waits for other commands, because a timer would only try again a day later.</summary>
    internal static async Task<KeyLock> ShareAsync(NodeConfiguration configuration, CancellationToken cancellation)
    {
        FileStream? file;
        for (int tries = 0; (file = TryOpenFile(configuration, shared: true)) is null; tries++)
        {
            if (tries == 0)
            {
                Terminal.Note("waiting for the end of a 'custodian keys', 'custodian restore' or 'custodian move' on this node");
            }

            await Task.Delay(RetryDelay, TimeProvider.System, cancellation);
        }

        return new(file, null);
    }

    /// <summary>
    /// Comes right before a step that cannot be undone. A read of a shared database may show a commit that no standby has yet, so this
    /// commits once: afterwards no failover takes back what the command has read. It also checks that the lease has not run out.
    /// </summary>
    /// <exception cref="OperatorException">The lease has run out.</exception>
    /// <exception cref="StorageException">No standby confirmed the commit.</exception>
    internal void Confirm()
    {
        if (_lease?.Confirm() == false)
        {
            throw new OperatorException("the command lost its lock while the database was away, and stopped; run it again");
        }
    }

    public ValueTask DisposeAsync()
    {
        _file?.Dispose();
        return _lease?.DisposeAsync() ?? ValueTask.CompletedTask;
    }

    /// <summary>Null if another command holds the lock.</summary>
    private static FileStream? TryOpenFile(NodeConfiguration configuration, bool shared)
    {
        string path = Path.Combine(configuration.DataFolder, "keys.lock");
        try
        {
            return shared
                ? new FileStream(path, FileMode.OpenOrCreate, FileAccess.Read, FileShare.Read)
                : new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException held) when (held.HResult == FileClaim.Held)
        {
            return null;
        }
    }
}
