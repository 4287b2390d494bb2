using Custodian.Server.Data;

namespace Custodian.Server.Log;

/// <summary>
/// The hash tree over a server's audit log (docs/spec/audit-log.md). It contains only entries that it has read from the store after their
/// commit, and that no failover can lose. Thread-safe; one caller at a time grows it.
/// </summary>
internal sealed class AuditTree
{
    private const long MostAtOnce = 1_000_000;

    private readonly Database _database;
    private readonly LogTable _log;
    private readonly Lock _lock = new();
    private readonly TreeHashes _hashes = new();
    private long _epoch;

    /// <summary>The leaf of the last entry that was taken in.</summary>
    private byte[] _newest = [];

    /// <summary>How many blocks the store has kept.</summary>
    private long _kept;

    private AuditTree(Database database, LogTable log) => (_database, _log) = (database, log);

    /// <summary>Starts with the blocks that the store has kept.</summary>
    /// <exception cref="StorageException">The store cannot be read, or its log is not the one that the blocks were made from.</exception>
    internal static async Task<AuditTree> LoadAsync(Database database, LogTable log, CancellationToken cancellation)
    {
        var tree = new AuditTree(database, log);
        foreach (byte[] block in await database.ReadAsync(log.ReadBlocks, cancellation))
        {
            tree._hashes.AddBlock(block);
        }

        tree._kept = tree._hashes.Blocks;
        if (tree._kept > 0)
        {
            // If entries were removed from the end, the next ones would take their places, and the log would fork.
            List<byte[]> last = await tree.ReadLeavesAsync(tree._kept - 1, cancellation);
            if (last.Count < TreeHashes.BlockSize || !TreeHashes.Fold(last).AsSpan().SequenceEqual(tree._hashes.Block(tree._kept - 1)))
            {
                throw Tampered($"entries up to {tree._hashes.Size} were removed or exchanged");
            }

            tree._newest = last[^1];
        }

        tree._epoch = await database.ReadAsync(sql => log.ReadEpoch(sql, tree._hashes.Size), cancellation);
        return tree;
    }

    /// <summary>Takes in the entries that were committed since, a million at most: then their blocks are kept in one short write.</summary>
    /// <exception cref="StorageException">The log cannot be read, or its next entry is not the node's own.</exception>
    internal async Task GrowAsync(CancellationToken cancellation)
    {
        long size = _hashes.Size;
        long newest = Math.Min(await ReadDurableSizeAsync(cancellation), size + MostAtOnce);
        if (newest <= size)
        {
            return;
        }

        await foreach (
            TreeEntry entry in RowKeys.WalkAsync(
                size + 1,
                from => _database.ReadAsync(sql => IsCutOff(sql) ? [] : _log.ReadPage(sql, from), cancellation),
                each => each.Id
            )
        )
        {
            if (entry.Id != size + 1)
            {
                if (entry.IsOwn)
                {
                    throw Tampered($"entries from {size + 1} to {entry.Id - 1} are missing");
                }

                // Somebody moved an entry far up. The next one that the node writes stands below it.
                continue;
            }

            if (!entry.IsAuthentic)
            {
                throw Tampered($"entry {entry.Id} is not the node's own");
            }

            Add(entry);
            if (++size == newest)
            {
                return;
            }
        }
    }

    /// <summary>Takes in every entry that was committed before this call.</summary>
    /// <exception cref="StorageException">The log cannot be read, or its next entry is not the node's own.</exception>
    internal async Task CatchUpAsync(CancellationToken cancellation)
    {
        long newest = await _database.ReadAsync(_log.ReadNewest, cancellation);
        for (long before = -1; before < _hashes.Size && _hashes.Size < newest; )
        {
            before = _hashes.Size;
            await GrowAsync(cancellation);
        }
    }

    /// <summary>The state of the log as it is now.</summary>
    internal Checkpoint Checkpoint(NodeId node)
    {
        lock (_lock)
        {
            return new Checkpoint($"{node}/log/{_epoch}", _hashes.Size, _hashes.Root());
        }
    }

    /// <summary>How many entries the tree has.</summary>
    internal long Size => _hashes.Size;

    /// <summary>The time of the newest entry that began an epoch; 0 if there is none.</summary>
    internal long Epoch
    {
        get
        {
            lock (_lock)
            {
                return _epoch;
            }
        }
    }

    /// <summary>Whether the store still has the last entry that the tree took in. If not, an older database was put back.</summary>
    /// <exception cref="StorageException">The log cannot be read.</exception>
    internal Task<bool> IsInPlaceAsync(CancellationToken cancellation) => _database.ReadAsync(IsInPlace, cancellation);

    /// <summary>Whether the log begins with the entries of a checkpoint.</summary>
    /// <exception cref="StorageException">The log cannot be read.</exception>
    internal async Task<bool> ContainsAsync(Checkpoint checkpoint, CancellationToken cancellation)
    {
        long size = checkpoint.Size;
        if (size > _hashes.Size)
        {
            return false;
        }

        Func<long, List<byte[]>> leaves = size == 0 ? _ => [] : await ReadBlocksAsync([size - 1], cancellation);
        lock (_lock)
        {
            return LogTree.Root(size, (level, i) => _hashes.Subtree(level, i, leaves)).AsSpan().SequenceEqual(checkpoint.Root.Span);
        }
    }

    /// <summary>Shows that the log at a size begins with the log at a smaller size.</summary>
    /// <exception cref="StorageException">The log cannot be read.</exception>
    internal async Task<IReadOnlyList<byte[]>> ProveConsistencyAsync(long older, long size, CancellationToken cancellation)
    {
        if (older == 0 || older == size)
        {
            return [];
        }

        Func<long, List<byte[]>> leaves = await ReadBlocksAsync([older - 1, size - 1], cancellation);
        lock (_lock)
        {
            return LogTree.ProveConsistency(older, size, (level, i) => _hashes.Subtree(level, i, leaves));
        }
    }

    /// <summary>Has the store keep a signed checkpoint of the whole tree, and the blocks that have become whole since the last one.</summary>
    /// <returns>False if another replica has stored a later checkpoint, or has begun another history. Then nothing was written.</returns>
    /// <exception cref="StorageException">Nothing was written.</exception>
    internal async Task<bool> KeepAsync(string checkpoint, CancellationToken cancellation)
    {
        bool isKept = await _database.WriteAsync(sql => new Written<bool>(TryKeep(sql, checkpoint)), WriteTurn.Patient, cancellation);
        _kept = isKept ? _hashes.Blocks : _kept;
        return isKept;
    }

    /// <summary>Shows that an entry is in the log of a checkpoint.</summary>
    /// <exception cref="StorageException">The log cannot be read, or entries beside this one are damaged. With a proof from those, the user
    /// would take the server for a false one.</exception>
    internal async Task<IReadOnlyList<byte[]>> ProveInclusionAsync(
        long index,
        ReadOnlyMemory<byte> entry,
        Checkpoint checkpoint,
        CancellationToken cancellation
    )
    {
        long size = checkpoint.Size;
        Func<long, List<byte[]>> leaves = await ReadBlocksAsync([index, size - 1], cancellation);
        IReadOnlyList<byte[]> proof;
        lock (_lock)
        {
            proof = LogTree.ProveInclusion(index, size, (level, i) => _hashes.Subtree(level, i, leaves));
        }

        return LogTree.IsIncluded(LogTree.Leaf(entry.Span), index, size, proof, checkpoint.Root.Span)
            ? proof
            : throw Tampered($"entries near {index + 1} or {size} were removed or exchanged");
    }

    private static StorageException Tampered(string what) =>
        new(StorageFault.Tampered, $"{what}; the command 'verify' names all that is wrong with the log");

    /// <summary>
    /// How many entries the tree may take. A reader of a shared database may see a commit that no standby has yet. A standby that has a
    /// later commit has that one too, so this asks in a write.
    /// </summary>
    private async Task<long> ReadDurableSizeAsync(CancellationToken cancellation)
    {
        long seen = await _database.ReadAsync(_log.ReadNewest, cancellation);
        return _database.Options.IsShared && seen > Size
            ? await _database.WriteAsync(sql => new Written<long>(_log.ReadNewest(sql)), WriteTurn.Patient, cancellation)
            : seen;
    }

    private bool IsInPlace(Sql sql)
    {
        long size;
        byte[] newest;
        lock (_lock)
        {
            (size, newest) = (_hashes.Size, _newest);
        }

        return size == 0 || _log.HasEntry(sql, size, newest);
    }

    /// <summary>
    /// Whether a shared log goes on in another way than this tree. While a replica is frozen between two steps, the database may be put
    /// back, and the others may fill the lost places.
    /// </summary>
    private bool IsCutOff(Sql sql) => _database.Options.IsShared && !IsInPlace(sql);

    private bool TryKeep(Sql sql, string checkpoint)
    {
        long first = _kept;
        if (_database.Options.IsShared)
        {
            if (IsCutOff(sql) || _log.HasCheckpointAbove(sql, Size))
            {
                return false;
            }

            // Other replicas have stored blocks while they led.
            first = Math.Max(first, LogTable.CountBlocks(sql));
        }

        List<byte[]> blocks = [];
        lock (_lock)
        {
            for (long block = first; block < _hashes.Blocks; block++)
            {
                blocks.Add(_hashes.Block(block));
            }
        }

        _log.Keep(sql, checkpoint, first, blocks);
        return true;
    }

    private void Add(TreeEntry entry)
    {
        lock (_lock)
        {
            _newest = LogTree.Leaf(entry.Bytes.Span);
            _hashes.Add(_newest);
            _epoch = entry.Epoch ?? _epoch;
        }
    }

    /// <summary>The leaves of the blocks that these entries are in.</summary>
    /// <exception cref="StorageException">The log cannot be read, or it lacks entries that the tree has.</exception>
    private async Task<Func<long, List<byte[]>>> ReadBlocksAsync(long[] entries, CancellationToken cancellation)
    {
        long size;
        lock (_lock)
        {
            size = _hashes.Size;
        }

        Dictionary<long, List<byte[]>> leaves = [];
        foreach (long block in entries.Select(entry => entry / TreeHashes.BlockSize))
        {
            leaves[block] = await ReadLeavesAsync(block, cancellation);
            if (leaves[block].Count < Math.Min(TreeHashes.BlockSize, size - (block * TreeHashes.BlockSize)))
            {
                throw Tampered($"entries after {block * TreeHashes.BlockSize} were removed");
            }
        }

        return block => leaves[block];
    }

    private async Task<List<byte[]>> ReadLeavesAsync(long block, CancellationToken cancellation)
    {
        long first = (block * TreeHashes.BlockSize) + 1;
        List<byte[]> entries = await _database.ReadAsync(sql => _log.ReadEntries(sql, first, TreeHashes.BlockSize), cancellation);
        return entries.ConvertAll(bytes => LogTree.Leaf(bytes));
    }
}
