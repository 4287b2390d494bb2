using Custodian.Server.Restore;

namespace Custodian.Node.Store;

/// <summary>
/// A node's part of a restore (protocol.md section 11). A copy has forgotten the attempts that were charged since it was made, and nobody
/// may gain attempts from that. Therefore the first opening limits every record to one attempt. The node refuses Evaluate until the
/// operator has accepted the loss in words. Thread-safe.
/// </summary>
/// <remarks>
/// <para><c>node.is_copy</c> is 1 for a marked copy, 2 after its first opening has limited the records, and 0 after the operator's
/// acceptance. A backup of the database has 1 again. Each step is one transaction. After a crash the step is repeated, and no record gets
/// more attempts by that.</para>
/// <para>A copy from <c>custodian backup</c> is marked, and so is a file that <c>custodian restore</c> put in place. A database file that
/// was put back by other means has no mark. Only a node whose log is witnessed notices that, by what its peers hold.</para>
/// </remarks>
internal sealed class NodeRestore(NodeId node, NodeSecrets secrets, TimeProvider time) : RestoreSteps(Words, time)
{
    private const long Marked = 1;
    private const long Limited = 2;

    /// <summary>The first schema with the table <c>restoration</c>.</summary>
    private const int WithRestoration = 2;

    private readonly AuditTable _log = new(secrets);
    private readonly Lock _lock = new();

    /// <summary>The newest epoch that was seen to await an acceptance. Somebody could remove its entry while the node serves.</summary>
    private long _awaited = -1;

    internal static RestorationWords Words { get; } =
        new(
            "attempts made",
            "anybody who tried to guess a secret since then can try once more at this node",
            "every record has at most one attempt until its next Confirm",
            "node",
            "Evaluate",
            "custodian restore"
        );

    /// <summary>Marks a file as a copy, in a transaction of its own.</summary>
    /// <param name="copiedMs">When it was made; 0 if unknown.</param>
    internal static void MarkCopy(Sql copy, long copiedMs) => copy.InTransaction(() => WriteMark(copy, copiedMs));

    /// <summary>How many records are still limited to one attempt, because they had no Confirm since the restore.</summary>
    /// <remarks>A charge that RestoreRule added has a digest of zeros and time zero: forty zeros in a row. No user's charge has such a
    /// digest.</remarks>
    internal static long CountLimited(Sql sql) =>
        sql.Number($"SELECT count(*) FROM records WHERE {sql.Contains("charges", "?1")}", new byte[40]);

    /// <summary>
    /// Limits every account while the database is marked, and records that. From then on the node waits for the operator. A crash before
    /// the end leaves the mark, and the next opening limits all records. Another process may do the same, and get there first.
    /// </summary>
    /// <param name="pageSize">How many accounts wait for the writer at once.</param>
    /// <param name="limit">Applies the rule to the account with this row name.</param>
    /// <returns>How many accounts there were, and how many of them do not authenticate.</returns>
    /// <exception cref="StorageException">An account could not be written. The mark stays.</exception>
    internal static async Task<(int Accounts, int Refused)> LimitAsync(
        Database database,
        long pageSize,
        Func<byte[], Task> limit,
        CancellationToken cancellation
    )
    {
        (int accounts, int refused) = (0, 0);
        for (long? next = RowKeys.Lowest; next is { } from; )
        {
            List<(long Id, byte[] Row)> page = await database
                .ReadAsync(sql => IsMarked(sql) ? AccountPages.ReadOne(sql, from, pageSize) : [], cancellation)
                .ConfigureAwait(false);
            bool[] areRefused = await Task.WhenAll(page.Select(account => IsRefusedAsync(limit(account.Row)))).ConfigureAwait(false);
            (accounts, refused) = (accounts + page.Count, refused + areRefused.Count(isRefused => isRefused));
            next = page.Count == 0 ? null : RowKeys.After(page[^1].Id);
        }

        await database
            .WriteAsync(sql => sql.Run("UPDATE node SET is_copy = ?1 WHERE is_copy = ?2", Limited, Marked), WriteTurn.Patient, cancellation)
            .ConfigureAwait(false);
        return (accounts, refused);
    }

    /// <summary>If the database is marked, begins an epoch: the original may have signed other entries in this place.</summary>
    /// <returns>Whether it is marked. Then <see cref="LimitAsync"/> must follow.</returns>
    internal bool Resume(Sql sql)
    {
        if (!IsMarked(sql))
        {
            return false;
        }

        // With other tables, every write would be refused, as for a damaged account, and no record would be limited.
        NodeSchema.Current.RefuseChanged(sql);
        sql.InTransaction(() => Continue(sql, lastEpoch: 0));
        return true;
    }

    /// <inheritdoc/>
    /// <remarks>No MAC covers the row, so whoever can write the file could accept the loss there. Therefore the log's entry that began the
    /// epoch says too that an acceptance is awaited, and only a later epoch ends that.</remarks>
    internal override Restoration? Read(Sql sql)
    {
        Restoration? row = base.Read(sql);
        AuditEntry? start = _log.ReadEpochStart(sql);
        long epoch = start?.Ms ?? 0;
        lock (_lock)
        {
            _awaited = start is { AwaitsAcceptance: true } ? Math.Max(_awaited, epoch) : _awaited;
            return epoch > _awaited ? row : (row ?? new Restoration(0, 0, 0, Words)) with { AcceptedMs = 0 };
        }
    }

    internal override long ReadEpoch(Sql sql) => _log.ReadEpoch(sql);

    internal override long BeginEpoch(Sql sql, long lastEpoch, bool awaitsAcceptance) =>
        new AuditWriter(sql, node, secrets, Time).Continue(_log.ReadCheckpoint(sql), awaitsAcceptance, lastEpoch).Id;

    protected override void Mark(Sql sql, long copiedMs) => WriteMark(sql, copiedMs);

    /// <inheritdoc/>
    /// <remarks>Nor must an epoch that the upgrade of the copy began.</remarks>
    protected override long ReadNewestMs(Sql sql)
    {
        long nowMs = NowMs;
        return _log.FindNewest(sql, entry => entry.Event.Kind != AuditKind.LogContinued && entry.Ms <= nowMs)?.Ms
            ?? sql.Number("SELECT created_ms FROM node");
    }

    protected override bool IsLimited(Sql sql) => !IsMarked(sql);

    protected override void Unmark(Sql sql) => sql.Run("UPDATE node SET is_copy = 0");

    private static bool IsMarked(Sql sql) => sql.Number("SELECT max(is_copy) FROM node") == Marked;

    internal static void WriteMark(Sql sql, long copiedMs)
    {
        if (sql.SchemaVersion >= WithRestoration)
        {
            NoteCopy(sql, copiedMs);
        }

        sql.Run("UPDATE node SET is_copy = ?1", Marked);
    }

    private static async Task<bool> IsRefusedAsync(Task limiting)
    {
        try
        {
            await limiting.ConfigureAwait(false);
            return false;
        }
        catch (StorageException failure) when (failure.Fault == StorageFault.Tampered)
        {
            // The node refuses every call for this account, now as before.
            return true;
        }
    }
}
