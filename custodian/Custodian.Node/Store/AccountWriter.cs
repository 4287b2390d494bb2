using System.Security.Cryptography;

namespace Custodian.Node.Store;

/// <summary>The result of writing a change.</summary>
/// <param name="Destroyed">Whether key material was destroyed. The write-ahead log still has it until it is truncated.</param>
internal sealed record WrittenChange(bool Destroyed, AuditTail Entry);

/// <summary>
/// Writes a rule's decision: the difference between the loaded and the changed account, and the audit entry. The caller must have loaded
/// the account in an open transaction. Use one thread at a time.
/// </summary>
internal sealed class AccountWriter(Sql sql, NodeId node, NodeSecrets secrets, TimeProvider time)
{
    /// <summary>The search for a key can stop at the newest account. The upper bound leaves out keys that only an edit gives.</summary>
    private const string HighestAccountId =
        "coalesce((SELECT id FROM accounts WHERE id BETWEEN 1 AND 1000000000000 ORDER BY id DESC LIMIT 1), 1)";

    /// <summary>
    /// The key of a new account row. It must not be a key that record rows name already: if somebody deleted an account's row, its records
    /// would belong to the next user who enrols. New records and bodies are protected in the same way.
    /// </summary>
    internal static string NewAccountId(Sql sql) =>
        RowKeys.New(("accounts", "id"), ("records", "account"), sql.IsShared ? HighestAccountId : null);

    internal const string AccountColumnNames = "id, row, highest_generation, forgotten_generation, tombstones, newest_audit, mac";

    private const string UpdateAccount = """
        UPDATE accounts SET highest_generation = ?2, forgotten_generation = ?3, tombstones = ?4, newest_audit = ?5, mac = ?6
        WHERE id = ?1
        """;

    private const string UpdateRecord = """
        UPDATE records
        SET state = ?2, charges = ?3, last_sequence = ?4, confirmed_attempt = ?5, confirmed_sequence = ?6, stored_ms = ?7, mac = ?8
        WHERE id = ?1
        """;

    private string InsertAccount =>
        $"INSERT INTO accounts ({AccountColumnNames}) VALUES ({NewAccountId(sql)}, ?1, ?2, ?3, ?4, ?5, ?6) RETURNING id";

    private string InsertRecord =>
        $"""
            INSERT INTO records (id, account, record_id, state, charges, last_sequence, confirmed_attempt, confirmed_sequence, stored_ms,
                                 slot, body_tag, mac)
            VALUES ({RowKeys.New(("records", "id"), ("bodies", "id"), RowKeys.Floor(sql))}, ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11)
            RETURNING id
            """;

    /// <exception cref="RefusedException">See <see cref="SheetTable.Follow"/>.</exception>
    internal WrittenChange Write(LoadedAccount loaded, Change change)
    {
        SheetTable.Follow(sql, secrets, loaded.Row, loaded.Account, change.Next);
        Dictionary<RecordId, StoredRecord> next = change.Next.Records.ToDictionary(r => r.Id);
        List<LoadedRecord> gone = [.. loaded.Records.Where(r => !next.ContainsKey(r.Record.Id))];
        List<(ulong Generation, byte[] Mac)> macs = [];
        foreach (LoadedRecord kept in loaded.Records.Where(r => next.ContainsKey(r.Record.Id)))
        {
            macs.Add((kept.Record.Header.Generation, Update(loaded.Row, kept, next[kept.Record.Id])));
            next.Remove(kept.Record.Id);
        }

        List<NewRecord> added = [.. change.Next.Records.Where(r => next.ContainsKey(r.Id)).Select(r => Seal(loaded.Row, r))];
        macs.AddRange(added.Select(r => (r.Generation, r.Mac)));
        gone.ForEach(Destroy);
        (long account, AuditTail entry) = WriteAccount(loaded, change, macs);
        added.ForEach(r => Insert(account, r));
        return new WrittenChange(Destroyed: gone.Count > 0, entry);
    }

    private sealed record NewRecord(ulong Generation, RecordColumns Columns, byte[] Body, byte[] Mac);

    private byte[] Update(byte[] row, LoadedRecord before, StoredRecord after)
    {
        if (ReferenceEquals(before.Record, after))
        {
            return before.Mac;
        }

        if (!ReferenceEquals(before.Record.Header, after.Header))
        {
            throw new InvalidOperationException("a rule changes a record's state and counters, never what was deposited");
        }

        if (!before.Record.SealedPart.Equals(after.SealedPart))
        {
            SlotTable.Replace(sql, before.Slot, before.Record.SealedPart.Span, after.SealedPart.Span);
        }

        RecordColumns columns = RecordColumns.Of(after, before.BodyTag);
        byte[] mac = RowMacs.OfRecord(secrets, row, columns);
        sql.Write(
            UpdateRecord,
            before.Id,
            (long)columns.State,
            columns.Charges,
            unchecked((long)columns.LastSequence),
            columns.ConfirmedAttempt,
            unchecked((long)columns.ConfirmedSequence),
            columns.StoredMs,
            mac
        );
        return mac;
    }

    private NewRecord Seal(byte[] row, StoredRecord record)
    {
        (byte[] tag, byte[] ciphertext) = BodyCipher.Seal(secrets, row, record.Id.ToArray(), RecordBody.Of(record).Encode());
        RecordColumns columns = RecordColumns.Of(record, tag);
        return new NewRecord(record.Header.Generation, columns, ciphertext, RowMacs.OfRecord(secrets, row, columns));
    }

    private void Insert(long account, NewRecord record)
    {
        RecordColumns columns = record.Columns;
        long id = sql.Number(
            InsertRecord,
            account,
            columns.RecordId,
            (long)columns.State,
            columns.Charges,
            unchecked((long)columns.LastSequence),
            columns.ConfirmedAttempt,
            unchecked((long)columns.ConfirmedSequence),
            columns.StoredMs,
            SlotTable.Fill(sql, columns.SealedPart),
            columns.BodyTag,
            record.Mac
        );
        sql.Write("INSERT INTO bodies (id, body) VALUES (?1, ?2)", id, record.Body);
    }

    private void Destroy(LoadedRecord record)
    {
        SlotTable.Erase(sql, record.Slot, record.Record.SealedPart.Span);
        sql.Write("DELETE FROM bodies WHERE id = ?1", record.Id);
        sql.Write("DELETE FROM records WHERE id = ?1", record.Id);
    }

    private (long Id, AuditTail Entry) WriteAccount(LoadedAccount loaded, Change change, List<(ulong Generation, byte[] Mac)> recordMacs)
    {
        AccountColumns columns = AccountColumns.Of(loaded.Row, change.Next, RandomNumberGenerator.GetBytes(AuditEntry.RandomSize));
        byte[] mac = RowMacs.OfAccount(secrets, columns, recordMacs);
        AuditTail entry = new AuditWriter(sql, node, secrets, time).Append(change, loaded.Newest, columns, mac);
        long highest = unchecked((long)columns.HighestGeneration);
        long forgotten = unchecked((long)columns.ForgottenGeneration);
        if (loaded.Id is not { } id)
        {
            return (sql.Number(InsertAccount, columns.Row, highest, forgotten, columns.Tombstones, columns.NewestAudit, mac), entry);
        }

        sql.Write(UpdateAccount, id, highest, forgotten, columns.Tombstones, columns.NewestAudit, mac);
        return (id, entry);
    }
}
