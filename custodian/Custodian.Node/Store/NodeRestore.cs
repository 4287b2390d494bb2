using Custodian.Server.Restore;

namespace Custodian.Node.Store;

/// <summary>
/// A node's part of a restore (protocol.md section 11). A backup lacks the attempts that were made since, and a restore must not give a
/// guesser those attempts back at once. So the node limits every record to one attempt a day when it first opens the copy. It refuses
/// Evaluate until the operator has accepted the loss. Thread-safe.
/// </summary>
/// <remarks>
/// The flag <c>node.is_copy</c> is 1 in a backup or a newly restored database, 2 once all records are limited, and 0 after the operator's
/// acceptance. Each step is one transaction. After a crash the step is repeated, which gives no record more attempts. <c>custodian
/// backup</c> and <c>custodian restore</c> set the flag. A database file that was copied and restored by other means lacks it. A node
/// notices such a file only if witnesses hold newer checkpoints of its log.
/// </remarks>
internal sealed class NodeRestore(NodeId node, NodeSecrets secrets, TimeProvider time) : RestoreSteps(Words, time)
{
    private const long Marked = 1;
    private const long Limited = 2;

    /// <summary>The first schema with the table <c>restoration</c>.</summary>
    private const int WithRestoration = 2;

    private readonly AuditTable _log = new(secrets);
    private readonly Lock _lock = new();

    /// <summary>
    /// The newest log epoch that this process has seen awaiting the operator's acceptance. It is kept in memory, because an attacker could
    /// delete that epoch's log entry while the node serves.
    /// </summary>
    private long _awaitedEpoch = -1;

    internal static RestorationWords Words { get; } =
        new(
            "attempts made",
            "this node lacks the key shares that were stored since then, and "
                + "anybody who tried to guess a secret since then gets those attempts again at this node, one a day, or all at once if its clock is false",
            "every record has at most one attempt a day until its next Confirm",
            "node",
            "recoveries",
            "custodian restore"
        );

    /// <summary>Flags a database file as a copy, in a transaction of its own.</summary>
    /// <param name="copiedMs">When the copy was made; 0 if unknown.</param>
    internal static void MarkCopy(Sql copy, long copiedMs) => copy.InTransaction(() => WriteMark(copy, copiedMs));

    /// <summary>When <c>custodian backup</c> made this copy; 0 if that is unknown, or if the copy was restored and accepted since.</summary>
    internal static long ReadCopiedMs(Sql sql) =>
        sql.SchemaVersion >= WithRestoration && ReadRow(sql, Words) is { AwaitsAcceptance: true } copy ? copy.CopiedMs : 0;

    /// <summary>How many records are still limited to one attempt a day, because they had no Confirm since the restore.</summary>
    /// <remarks>
    /// The query looks for the placeholder attempts that RestoreRule adds. Their digest and time are forty zero bytes in a row, which no
    /// real attempt has.
    /// </remarks>
    internal static long CountLimited(Sql sql) =>
        sql.Number($"SELECT count(*) FROM records WHERE {sql.Contains("charges", "?1")}", new byte[40]);

    /// <summary>
    /// If the database is flagged as newly restored, limits every record's attempts, and then advances the flag. A crash before the end
    /// leaves the flag unchanged, so the next opening repeats the work. Another process may run this at the same time, and finish first.
    /// </summary>
    /// <param name="pageSize">How many accounts are queued for writing at once.</param>
    /// <param name="limit">Limits the attempts of the account with the given row key.</param>
    /// <returns>How many accounts there were, and how many of them were skipped because their rows fail the integrity check.</returns>
    /// <exception cref="StorageException">An account could not be written. The database stays flagged as newly restored.</exception>
    internal static async Task<(int Accounts, int Refused)> LimitAsync(
        Database database,
        long pageSize,
        Func<byte[], Task> limit,
        CancellationToken cancellation
    )
    {
        int refused = 0;
        for (long? next = RowKeys.Lowest; next is { } from; )
        {
            List<(long Id, byte[] Row)> page = await database
                .ReadAsync(sql => IsMarked(sql) ? AccountPages.ReadOne(sql, from, pageSize) : [], cancellation)
                .ConfigureAwait(false);
            bool[] areRefused = await Task.WhenAll(page.Select(account => IsRefusedAsync(limit(account.Row)))).ConfigureAwait(false);
            refused += areRefused.Count(isRefused => isRefused);
            next = page.Count == 0 ? null : RowKeys.After(page[^1].Id);
        }

        await database
            .WriteAsync(sql => sql.Run("UPDATE node SET is_copy = ?1 WHERE is_copy = ?2", Limited, Marked), WriteTurn.Patient, cancellation)
            .ConfigureAwait(false);

        // The pages above end as soon as another process has finished, so they do not tell the number.
        long accounts = await database.ScanAsync(sql => sql.Number("SELECT count(*) FROM accounts"), cancellation).ConfigureAwait(false);
        return ((int)accounts, refused);
    }

    /// <summary>
    /// If the database is flagged as newly restored, begins a new epoch of the audit log. The node may already have signed different
    /// entries at the next positions of the old epoch.
    /// </summary>
    /// <returns>Whether the database is flagged as newly restored. If so, the caller must run <see cref="LimitAsync"/> next.</returns>
    internal bool Resume(Sql sql)
    {
        if (!IsMarked(sql))
        {
            return false;
        }

        // The schema is checked first. If somebody had altered the tables, LimitAsync would skip every account as damaged, and the restore
        // would finish without limiting any record.
        NodeSchema.Current.RefuseChanged(sql);
        sql.InTransaction(() => Continue(sql, lastEpoch: 0));
        return true;
    }

    /// <inheritdoc/>
    /// <remarks>
    /// No MAC protects the table <c>restoration</c>, so anybody who can write the file could forge the acceptance there. Therefore the log
    /// entry that begins the epoch also says that an acceptance is required. The node waits until a later epoch begins.
    /// </remarks>
    internal override Restoration? Read(Sql sql)
    {
        Restoration? row = base.Read(sql);
        AuditEntry? start = _log.ReadEpochStart(sql);
        long epoch = start?.Ms ?? 0;
        lock (_lock)
        {
            if (start is { AwaitsAcceptance: true })
            {
                _awaitedEpoch = Math.Max(_awaitedEpoch, epoch);
            }

            bool logAwaitsAcceptance = epoch <= _awaitedEpoch;
            if (!logAwaitsAcceptance)
            {
                return row;
            }

            Restoration restoration = row ?? new Restoration(0, 0, 0, Words);
            return restoration with { AcceptedMs = 0 };
        }
    }

    internal override long ReadEpoch(Sql sql) => _log.ReadEpoch(sql);

    internal override long BeginEpoch(Sql sql, long lastEpoch, bool awaitsAcceptance) =>
        new AuditWriter(sql, node, secrets, Time).Continue(_log.ReadCheckpoint(sql), awaitsAcceptance, lastEpoch).Id;

    protected override void Mark(Sql sql, long copiedMs) => WriteMark(sql, copiedMs);

    /// <inheritdoc/>
    /// <remarks>
    /// Entries that only begin an epoch are ignored too, because upgrading the copy's schema may just have written such an entry.
    /// </remarks>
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
            // An account whose rows were tampered with needs no limit, because the node refuses every call for it anyway.
            return true;
        }
    }
}
