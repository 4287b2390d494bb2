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
    private long _reconnectionsWhenAllWorked;
    private volatile PeerCheckState _standing = PeerCheckState.AtStart(peers.AnswersNeeded);

    /// <summary>Whether <see cref="Restore.RestoreSequence.MarkBehindAsync"/> was begun but not completed.</summary>
    private volatile bool _isMarking;

    /// <summary>The damage that the last failed reading of the log found, and when that was, as a timestamp of the clock.</summary>
    private (string What, long At)? _damage;

    /// <summary>The result of the comparison with the peers so far.</summary>
    internal PeerCheckState Standing => _standing.After(store.Database.Reconnections);

    /// <summary>
    /// Whether the server may answer the calls that need a complete database. False after a start and after a new connection until enough
    /// peers have answered, and while the operator must accept that the database lacks changes. Only the value inside a transaction tells
    /// of the database that this transaction has reached.
    /// </summary>
    internal bool IsWhole => Standing.IsChecked && !_isMarking && !store.Restore.AwaitsAcceptance;

    /// <summary>
    /// Whether new checkpoints may be signed and offered to witnesses. Not while the operator must accept a loss: if the newer database is
    /// put back instead, it must contain all that they hold.
    /// </summary>
    internal bool MayBeOffered => !store.Restore.AwaitsAcceptance;

    /// <summary>
    /// Refuses a call unless the database <see cref="IsWhole"/>. A write calls this inside its transaction, because what it confirmed would
    /// be lost if the operator put the newer database back.
    /// </summary>
    /// <exception cref="RefusedException">The operator has not accepted the loss yet, or the witnesses have not answered yet.</exception>
    internal void RequireWhole()
    {
        if (!IsWhole)
        {
            string expected = Standing.IsChecked
                ? "as new as it was; the server's operator must first accept the loss of newer changes"
                : "compared with the checkpoints of the server's witnesses, who have not answered yet";
            throw new RefusedException(new Refusal(RefusalReason.StorageUnavailable, new FieldFault("database", expected)));
        }
    }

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

    /// <summary>
    /// Comes right before a peer is asked. If one connection is new, the others are probably broken too. Each would make the peers' answers
    /// void when a call first uses it, so they connect now.
    /// </summary>
    /// <returns>The value for <see cref="HearAsync"/>.</returns>
    /// <exception cref="StorageException">The database failed.</exception>
    internal async Task<PeerCheckState> PrepareQuestionAsync(CancellationToken cancellation)
    {
        if (store.Database.Reconnections > Volatile.Read(ref _reconnectionsWhenAllWorked))
        {
            await store.Database.UseAllConnectionsAsync(cancellation);
            Volatile.Write(ref _reconnectionsWhenAllWorked, store.Database.Reconnections);
        }

        return Standing;
    }

    /// <summary>Compares this log with the newest checkpoint that a peer holds of it.</summary>
    /// <param name="shown">Its newest checkpoint, which this server itself signed; null if it holds none.</param>
    /// <param name="asked">The <see cref="Standing"/> when the peer was asked. After a new connection since then, the peer must answer
    /// again.</param>
    /// <returns>Whether the log contains that checkpoint.</returns>
    /// <exception cref="StorageException">The log could not be read, or the database could not be marked. Ask the peer again.</exception>
    internal async Task<bool> HearAsync(NodeId peer, Checkpoint? shown, PeerCheckState asked, CancellationToken cancellation)
    {
        await _one.WaitAsync(cancellation);
        try
        {
            AuditTree tree = await TreeAsync(cancellation);

            // The server may have signed a checkpoint up to any committed entry.
            await tree.CatchUpAsync(cancellation);
            bool contains = shown is null || await tree.ContainsAsync(shown, cancellation);
            PeerCheckState before = Standing;
            PeerCheckState heard = before.Hear(peer, shown, tree.Epoch, contains);

            // In this order, no call finds the log checked while its loss is not noted.
            _isMarking |= heard.MustMark(tree.Epoch, store.Restore.AwaitsAcceptance);
            _standing = asked.Reconnections == before.Reconnections ? heard : before.Lose(heard.LostEpoch);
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
            return await TreeAsync(cancellation) == tree && await tree.KeepAsync(checkpoint, cancellation);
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
        if (store.ReplicaChecks is { } checks && await store.Database.ReadAsync(checks.FindLostEpoch, cancellation) is { } lost)
        {
            // Until the mark, the writer refuses every write, also the one that lets the tree grow.
            (_standing, _tree) = (_standing.Lose(lost), null);
            await MarkAsync(cancellation);
        }

        if (_tree is { } tree && (peers.Count > 0 || store.Database.Options.IsShared) && !await tree.IsInPlaceAsync(cancellation))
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

        await MarkAsync(cancellation);
        _tree = await AuditTree.LoadAsync(store.Database, store.Log, cancellation);
        await _tree.GrowAsync(cancellation);
        return _tree;
    }

    private async Task MarkAsync(CancellationToken cancellation)
    {
        _isMarking = true;
        await store.Restore.MarkBehindAsync(_standing.LostEpoch, cancellation);
        _isMarking = false;
    }
}
