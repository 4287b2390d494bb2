using Custodian.Core.Rules;

namespace Custodian.Node.Store;

/// <summary>
/// Handles a restored copy (protocol.md section 11). The copy has forgotten the attempts that were charged since it was made, and nobody
/// may gain attempts from that. Therefore the first opening limits every record to one attempt. The node refuses Evaluate until the
/// operator has accepted the loss in words.
/// </summary>
/// <remarks>
/// <para><c>node.is_copy</c> is 1 for a marked copy, 2 after its first opening has limited the records, and 0 after the operator's
/// acceptance. A backup of the database has 1 again. Each step is one transaction. After a crash the step is repeated, and no record gets
/// more attempts by that.</para>
/// <para>A copy from <c>custodian backup</c> is marked, and so is a file that <c>custodian restore</c> put in place. A database file that
/// was put back by other means has no mark. Only a node whose log is witnessed notices that, by what its peers hold.</para>
/// </remarks>
internal static class RestoredCopy
{
    private const long BatchSize = 64;
    private const int Marked = 1;
    private const int Limited = 2;

    /// <summary>Marks a file as a copy. If the loss of an earlier copy was never accepted, its time stays.</summary>
    /// <param name="copy">A connection to the copy.</param>
    /// <param name="copiedMs">When it was made; 0 if unknown.</param>
    internal static void Mark(SqliteConnection copy, long copiedMs)
    {
        copy.Run("BEGIN IMMEDIATE");
        WriteMark(copy, copiedMs);
        copy.Run("COMMIT");
    }

    /// <summary>
    /// Marks the database of a serving node, which was put back to an older state, and begins a new epoch of the audit log. Needs an open
    /// transaction. Then the caller limits every account while <see cref="IsMarked"/>, and calls <see cref="EndLimiting"/>. Does nothing if
    /// an earlier call has begun this already: the operator may have accepted the loss since.
    /// </summary>
    /// <param name="audit">Writes to the log.</param>
    /// <param name="lostEpoch">The newest epoch in which the node has signed entries that the database lacks.</param>
    internal static void BeginWhileServing(SqliteConnection connection, NodeSecrets secrets, AuditWriter audit, long nowMs, long lostEpoch)
    {
        if (audit.NewestEpoch() <= lostEpoch)
        {
            WriteMark(connection, copiedMs: 0);
            NoteBehind(connection, secrets, nowMs);
            audit.Continue(LogTables.ReadCheckpoint(connection), awaitsAcceptance: true, lostEpoch);
        }
    }

    /// <summary>Whether there may be records to limit. Another process that opened the database may have limited all.</summary>
    internal static bool IsMarked(SqliteConnection connection) => connection.Number("SELECT max(is_copy) FROM node") == Marked;

    /// <summary>
    /// Records that all records are limited. From here on the node waits for the operator, unless another process got here first.
    /// </summary>
    internal static void EndLimiting(SqliteConnection connection) =>
        connection.Run($"UPDATE node SET is_copy = {Limited} WHERE is_copy = {Marked}");

    /// <summary>Applies <see cref="RestoreRule"/> to every account of a marked database. Then the node waits for the operator.</summary>
    /// <exception cref="StorageException">An account could not be written. The mark stays.</exception>
    internal static void LimitAttempts(
        SqliteConnection connection,
        NodeSecrets secrets,
        AuditWriter audit,
        BatchTransaction transaction,
        long nowMs,
        ILogger logger
    )
    {
        if (IsMarked(connection))
        {
            // With other tables, every write would be refused, as for a damaged account, and no record would be limited.
            Schema.RefuseChanged(connection, NodeSchema.Migrations);
            NoteBehind(connection, secrets, nowMs);

            // The original may have signed other entries in this place. A crash from here on begins one epoch more.
            audit.Continue(LogTables.ReadCheckpoint(connection), awaitsAcceptance: true);
            LimitAllAttempts(connection, transaction, logger);
            EndLimiting(connection);
        }
    }

    /// <summary>
    /// Records the operator's acceptance, and begins a new epoch of the audit log. If a crash comes before the commit, the node still
    /// waits.
    /// </summary>
    internal static void Accept(SqliteConnection connection, RestorationReader restorations, long nowMs, AuditWriter audit) =>
        connection.InTransaction(() =>
        {
            if (!IsMarked(connection) && restorations.Read(connection) is { AwaitsAcceptance: true } restoration)
            {
                connection.Write(
                    "INSERT OR REPLACE INTO restoration (id, copied_ms, behind_ms, accepted_ms) VALUES (1, ?1, ?2, ?3)",
                    restoration.CopiedMs,
                    restoration.BehindMs,
                    nowMs
                );
                connection.Run("UPDATE node SET is_copy = 0");
                audit.Continue(LogTables.ReadCheckpoint(connection), awaitsAcceptance: false);
            }
        });

    private static void WriteMark(SqliteConnection connection, long copiedMs)
    {
        if (Schema.VersionOf(connection) >= 2)
        {
            connection.Run(
                """
                INSERT INTO restoration (id, copied_ms, behind_ms, accepted_ms) VALUES (1, ?1, 0, 0)
                ON CONFLICT (id) DO UPDATE SET copied_ms = ?1, behind_ms = 0, accepted_ms = 0 WHERE accepted_ms <> 0
                """,
                copiedMs
            );
        }

        connection.Run($"UPDATE node SET is_copy = {Marked}");
    }

    /// <summary>
    /// Stores the time of the newest entry before the restore itself appends entries. After a crash the stored time is used.
    /// </summary>
    private static void NoteBehind(SqliteConnection connection, NodeSecrets secrets, long nowMs) =>
        connection.Run(
            """
            INSERT INTO restoration (id, copied_ms, behind_ms, accepted_ms) VALUES (1, 0, ?1, 0)
            ON CONFLICT (id) DO UPDATE SET behind_ms = ?1 WHERE behind_ms = 0
            """,
            NewestMs(connection, secrets, nowMs)
        );

    /// <summary>
    /// The time of the newest authentic event that is not in the future. An old entry that was moved up, or a clock that was ahead, must
    /// not change the result. Nor must an epoch that the upgrade of the copy began.
    /// </summary>
    private static long NewestMs(SqliteConnection connection, NodeSecrets secrets, long nowMs)
    {
        using var entries = new Statement(connection, "SELECT id, account, entry, mac FROM audit ORDER BY id DESC");
        using Statement.Rows reader = entries.Query();
        while (reader.Read())
        {
            if (
                RowMacs.IsOwnEntry(secrets, reader)
                && AuditEntry.TryParse(reader.Blob(2), out AuditEntry? entry)
                && entry.Event.Kind != AuditKind.LogContinued
                && entry.Ms <= nowMs
            )
            {
                return entry.Ms;
            }
        }

        return connection.Number("SELECT created_ms FROM node");
    }

    private static void LimitAllAttempts(SqliteConnection connection, BatchTransaction transaction, ILogger logger)
    {
        int accounts = 0;
        int refused = 0;
        foreach (IReadOnlyList<(long Id, byte[] Row)> page in AccountPages.Read(connection, BatchSize))
        {
            accounts += page.Count;
            refused += LimitBatch(transaction, [.. page.Select(r => r.Row)]);
        }

        StorageLog.Restored(logger, accounts, refused);
    }

    private static int LimitBatch(BatchTransaction transaction, byte[][] rows)
    {
        WriteCall<StateAnswer>[] calls = [.. rows.Select(r => new WriteCall<StateAnswer>(r, RestoreRule.Decide))];
        foreach (WriteCall decided in transaction.Run(calls).Decided)
        {
            decided.Complete();
        }

        return calls.Count(IsRefused);
    }

    private static bool IsRefused(WriteCall<StateAnswer> call)
    {
        try
        {
            call.WaitAsync(CancellationToken.None).GetAwaiter().GetResult();
            return false;
        }
        catch (StorageException failure) when (failure.Fault == StorageFault.Tampered)
        {
            // The node refuses every call for this account, now as before.
            return true;
        }
    }
}
