namespace Custodian.Node.Store;

/// <summary>
/// Runs rules on accounts, in the writer's transaction. Notices rows and entries that were put back while this process ran. Only the
/// writer's thread may use it, except for <see cref="Load"/>, <see cref="TryLoad"/> and <see cref="IsConfirmed"/>.
/// </summary>
internal sealed class AccountChanges(NodeId node, NodeSecrets secrets, SheetNotices sheetNotices, TimeProvider time)
{
    private const int BodyCacheBytes = 16 * 1024 * 1024;
    private const int RememberedAccounts = 65_536;

    private readonly BodyCache _bodies = new(BodyCacheBytes);
    private readonly AuditMemory _memory = new(RememberedAccounts);

    /// <summary>The newest entry that a committed transaction of this process has read or written.</summary>
    private long _confirmed;

    /// <inheritdoc cref="AccountReader.Load"/>
    internal LoadedAccount Load(Sql sql, byte[] row) => new AccountReader(sql, secrets, _bodies).Load(row);

    /// <summary>The same; null if one of the account's rows does not authenticate.</summary>
    internal LoadedAccount? TryLoad(Sql sql, byte[] row)
    {
        try
        {
            return Load(sql, row);
        }
        catch (StorageException failure) when (failure.Fault == StorageFault.Tampered)
        {
            return null;
        }
    }

    /// <summary>
    /// Whether this process has committed since the account's last change. Standbys receive commits in their order, so a standby that
    /// confirmed that commit has the account as it is.
    /// </summary>
    internal bool IsConfirmed(LoadedAccount loaded) => loaded.Newest.Id <= Volatile.Read(ref _confirmed);

    /// <summary>
    /// Checks that the audit log still ends where this process last committed. On a shared database, <see cref="Server.Log.ReplicaChecks"/>
    /// does that.
    /// </summary>
    /// <exception cref="StorageException"><see cref="StorageFault.Tampered"/>.</exception>
    internal void CheckTail(Sql sql)
    {
        if (_memory.Tail is { } tail && !AuditTable.Contains(sql, tail))
        {
            throw new StorageException(StorageFault.Tampered, "the end of the audit log was cut off or put back while the node ran");
        }
    }

    /// <summary>Has the rule decide, and writes its change.</summary>
    /// <param name="notices">Null if the change is told only where it is a sheet's.</param>
    internal Written<Decision<T>> Decide<T>(Sql sql, byte[] row, Func<Account, Decision<T>> rule, KeyNotices? notices = null)
        where T : class
    {
        LoadedAccount loaded = Load(sql, row);
        if (_memory.IsPutBack(row, loaded.Newest.Id))
        {
            throw new StorageException(
                StorageFault.Tampered,
                "the account is older than this process left it: its rows and entries were put back"
            );
        }

        Decision<T> decision = rule(loaded.Account);
        if (decision.Change is not { } change)
        {
            return new(decision, decision.SaysDestroyed ? WriteEffect.DestroyedBefore : WriteEffect.None)
            {
                Committed = () => Confirm(loaded.Newest.Id),
            };
        }

        WrittenChange written = new AccountWriter(sql, node, secrets, time).Write(loaded, change);
        sheetNotices.Note(sql, loaded.Account, change);
        notices?.Note(sql, loaded.Account, change);
        return new(decision, written.Destroyed ? WriteEffect.Destroyed : WriteEffect.Changed)
        {
            Committed = () =>
            {
                _memory.Note(row, written.Entry);
                Confirm(written.Entry.Id);
            },
        };
    }

    /// <summary>Forgets all entries, because the node goes on from an older database.</summary>
    internal void Forget()
    {
        _memory.Clear();
        Volatile.Write(ref _confirmed, 0);
    }

    private void Confirm(long entry) => Volatile.Write(ref _confirmed, Math.Max(_confirmed, entry));
}
