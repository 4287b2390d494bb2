using Custodian.Server.Data;

namespace Custodian.Server.Log;

/// <summary>How many peers witness a server's log, and how many must answer after a start. Zeros if the log is not witnessed.</summary>
internal sealed record LogPeers(int Count, int AnswersNeeded);

/// <summary>
/// Holds the tree over this server's own log, and compares the log with the checkpoints that the peers hold of it. If the database is older
/// than it was, marks it as a restored copy. Thread-safe.
/// </summary>
internal sealed class OwnLog(ServerStore store, LogPeers peers, TimeProvider time) : IDisposable
{
    /// <summary>
    /// How long a damaged log is not read again. Several loops ask for it each second, and a long one takes time. An older database that
    /// looks damaged while it is put in place must still be noticed within 5 s.
    /// </summary>
    internal static readonly TimeSpan DamagePause = TimeSpan.FromSeconds(2);

    private readonly SemaphoreSlim _one = new(1);
    private AuditTree? _tree;
    private volatile LogStanding _standing = LogStanding.AtStart(peers.AnswersNeeded);

    /// <summary>Whether <see cref="Restore.RestoreSequence.MarkBehindAsync"/> was begun but not completed.</summary>
    private bool _isMarking;

    /// <summary>The damage that the last failed reading of the log found, and when that was, as a timestamp of the clock.</summary>
    private (string What, long At)? _damage;

    /// <summary>The result of the comparison with the peers so far.</summary>
    internal LogStanding Standing => _standing;

    /// <summary>
    /// Whether the server may answer the calls that need a complete database. False after a start until enough peers have answered, and
    /// while the operator must accept that the database lacks changes.
    /// </summary>
    internal bool IsWhole => _standing.IsChecked && !store.Restore.AwaitsAcceptance;

    /// <summary>
    /// Whether new checkpoints may be signed and offered to witnesses. Not while the operator must accept a loss: if the newer database is
    /// put back instead, it must contain all that they hold.
    /// </summary>
    internal bool MayBeOffered => !store.Restore.AwaitsAcceptance;

    /// <summary>Adds newly committed entries to the tree, and returns it.</summary>
    /// <exception cref="StorageException">The log cannot be read, or it is not the server's own.</exception>
    internal async Task<AuditTree> GrowAsync(CancellationToken cancellation)
    {
        await _one.WaitAsync(cancellation);
        try
        {
            AuditTree tree = await TreeAsync(cancellation);
            await tree.GrowAsync(cancellation);
            return await FollowAsync(tree, cancellation);
        }
        finally
        {
            _one.Release();
        }
    }

    /// <summary>Compares this log with the newest checkpoint that a peer holds of it.</summary>
    /// <param name="shown">Its newest checkpoint, which this server itself signed; null if it holds none.</param>
    /// <returns>Whether the log contains that checkpoint.</returns>
    /// <exception cref="StorageException">The log could not be read, or the database could not be marked. Ask the peer again.</exception>
    internal async Task<bool> HearAsync(NodeId peer, Checkpoint? shown, CancellationToken cancellation)
    {
        await _one.WaitAsync(cancellation);
        try
        {
            AuditTree tree = await TreeAsync(cancellation);

            // The server may have signed a checkpoint up to any committed entry.
            await tree.CatchUpAsync(cancellation);
            bool contains = shown is null || await tree.ContainsAsync(shown, cancellation);
            _standing = _standing.Hear(peer, shown, tree.Epoch, contains);
            await FollowAsync(tree, cancellation);
            return contains;
        }
        finally
        {
            _one.Release();
        }
    }

    /// <summary>
    /// Stores a signed checkpoint, unless an older database was put in place after the tree was read. The checkpoint comes with hashes of
    /// entries that such a database lacks. They would make the log look forged from then on.
    /// </summary>
    /// <param name="tree">The tree that the checkpoint was made from.</param>
    /// <returns>Whether the checkpoint was kept.</returns>
    /// <exception cref="StorageException">Nothing was written.</exception>
    internal async Task<bool> TryKeepAsync(AuditTree tree, string checkpoint, CancellationToken cancellation)
    {
        await _one.WaitAsync(cancellation);
        try
        {
            if (await TreeAsync(cancellation) != tree)
            {
                return false;
            }

            await tree.KeepAsync(checkpoint, cancellation);
            return true;
        }
        finally
        {
            _one.Release();
        }
    }

    public void Dispose() => _one.Dispose();

    /// <summary>
    /// Returns the tree. If somebody put an older database in place while this process ran, the tree has entries that the database lacks.
    /// Then the tree is read again.
    /// </summary>
    private async Task<AuditTree> TreeAsync(CancellationToken cancellation)
    {
        if (_tree is { } tree && peers.Count > 0 && !await tree.IsInPlaceAsync(cancellation))
        {
            // The store may await an acceptance already, but of the database that was there before. This one has no mark.
            (_standing, _tree, _isMarking) = (_standing.Lose(tree.Epoch), null, true);
        }

        return _tree ??= await LoadAsync(cancellation);
    }

    /// <summary>Reads the tree from the store. After it found damage, throws the same for <see cref="DamagePause"/>.</summary>
    private async Task<AuditTree> LoadAsync(CancellationToken cancellation)
    {
        if (_damage is { } known && time.GetElapsedTime(known.At) < DamagePause)
        {
            throw new StorageException(StorageFault.Tampered, known.What);
        }

        try
        {
            return await AuditTree.LoadAsync(store.Database, store.Log, cancellation);
        }
        catch (StorageException failure) when (failure.Fault == StorageFault.Tampered)
        {
            _damage = (failure.Message, time.GetTimestamp());
            throw;
        }
    }

    /// <summary>Marks the database if it is behind.</summary>
    private async Task<AuditTree> FollowAsync(AuditTree tree, CancellationToken cancellation)
    {
        if (!_isMarking && !_standing.MustMark(tree.Epoch, store.Restore.AwaitsAcceptance))
        {
            return tree;
        }

        _isMarking = true;
        await store.Restore.MarkBehindAsync(_standing.LostEpoch, cancellation);
        _isMarking = false;
        _tree = await AuditTree.LoadAsync(store.Database, store.Log, cancellation);
        await _tree.GrowAsync(cancellation);
        return _tree;
    }
}
