namespace Custodian.Node.Store;

/// <summary>
/// Runs the calls about accounts on the writer's connection, in its open transaction. Notices rows and entries that were put back while
/// this process ran. Use one thread at a time.
/// </summary>
internal sealed class AccountBatch(SqliteConnection connection, NodeId node, NodeSecrets secrets, BodyCache cache, TimeProvider time)
    : IAccountCalls
{
    private const int RememberedAccounts = 65_536;

    private readonly AccountReader _reader = new(connection, secrets, cache);
    private readonly AccountWriter _writer = new(connection, node, secrets, time);
    private readonly AuditMemory _memory = new(RememberedAccounts);

    /// <summary>Checks that the audit log still ends where this process last committed.</summary>
    /// <exception cref="StorageException"><see cref="StorageFault.Tampered"/>.</exception>
    public void CheckTail()
    {
        if (_memory.Tail is { } tail && !_writer.LogContains(tail))
        {
            throw new StorageException(StorageFault.Tampered, "the end of the audit log was cut off or put back while the node ran");
        }
    }

    /// <summary>Has the call decide, and writes the change. Returns null if there is nothing to write.</summary>
    public WrittenCall? Run(WriteCall call)
    {
        LoadedAccount loaded = _reader.Load(call.Row);
        if (_memory.IsPutBack(call.Row, loaded.Newest.Id))
        {
            throw new StorageException(
                StorageFault.Tampered,
                "the account is older than this process left it: its rows and entries were put back"
            );
        }

        return ((AccountCall)call).Decide(loaded.Account) is { } change && _writer.Write(loaded, change) is var written
            ? new WrittenCall(written.Destroyed, () => _memory.Note(call.Row, written.Entry))
            : null;
    }

    /// <summary>Forgets all entries, because the node goes on from an older database.</summary>
    public void Forget() => _memory.Clear();

    public void Dispose()
    {
        _writer.Dispose();
        _reader.Dispose();
    }
}
