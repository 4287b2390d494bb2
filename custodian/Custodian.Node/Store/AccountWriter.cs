using System.Security.Cryptography;

namespace Custodian.Node.Store;

/// <summary>The result of writing a change.</summary>
/// <param name="Destroyed">Whether key material was destroyed. The write-ahead log still has it until it is truncated.</param>
internal sealed record WrittenChange(bool Destroyed, AuditTail Entry);

/// <summary>
/// Writes a rule's decision: the difference between the loaded and the changed account, and the audit entry. The caller must have loaded
/// the account in an open transaction. Use one thread at a time.
/// </summary>
internal sealed class AccountWriter : IDisposable
{
    /// <summary>
    /// The key of a new account row. It must not be a key that record rows name already: if somebody deleted an account's row, its records
    /// would belong to the next user who enrols. New records and bodies are protected in the same way.
    /// </summary>
    internal static readonly string NewAccountId = RowKeys.New(("accounts", "id"), ("records", "account"));

    internal const string AccountColumnNames = "id, row, highest_generation, forgotten_generation, tombstones, newest_audit, mac";

    private readonly NodeSecrets _secrets;
    private readonly BodyCipher _cipher;
    private readonly AuditWriter _audit;
    private readonly SlotWriter _slots;
    private readonly Statement _insertAccount;
    private readonly Statement _updateAccount;
    private readonly Statement _insertRecord;
    private readonly Statement _updateRecord;
    private readonly Statement _deleteRecord;
    private readonly Statement _insertBody;
    private readonly Statement _deleteBody;

    internal AccountWriter(SqliteConnection connection, NodeId node, NodeSecrets secrets, TimeProvider time)
    {
        _secrets = secrets;
        _cipher = new BodyCipher(secrets);
        _audit = new AuditWriter(connection, node, secrets, time);
        _slots = new SlotWriter(connection);
        _insertAccount = new Statement(
            connection,
            $"INSERT INTO accounts ({AccountColumnNames}) VALUES ({NewAccountId}, ?1, ?2, ?3, ?4, ?5, ?6)"
        );
        _updateAccount = new Statement(
            connection,
            """
            UPDATE accounts SET highest_generation = ?2, forgotten_generation = ?3, tombstones = ?4, newest_audit = ?5, mac = ?6
            WHERE id = ?1
            """
        );
        _insertRecord = new Statement(
            connection,
            $"""
            INSERT INTO records (id, account, record_id, state, charges, last_sequence, confirmed_attempt, confirmed_sequence, stored_ms, slot,
              body_tag, mac)
            VALUES ({RowKeys.New(("records", "id"), ("bodies", "id"))}, ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11)
            """
        );
        _updateRecord = new Statement(
            connection,
            """
            UPDATE records SET state = ?2, charges = ?3, last_sequence = ?4, confirmed_attempt = ?5, confirmed_sequence = ?6,
              stored_ms = ?7, mac = ?8
            WHERE id = ?1
            """
        );
        _deleteRecord = new Statement(connection, "DELETE FROM records WHERE id = ?1");
        _insertBody = new Statement(connection, "INSERT INTO bodies (id, body) VALUES (?1, ?2)");
        _deleteBody = new Statement(connection, "DELETE FROM bodies WHERE id = ?1");
    }

    /// <summary>Whether the audit log still has the entry at which it last ended.</summary>
    internal bool LogContains(AuditTail tail) => _audit.Contains(tail);

    internal WrittenChange Write(LoadedAccount loaded, Change change)
    {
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

    public void Dispose()
    {
        _insertAccount.Dispose();
        _updateAccount.Dispose();
        _insertRecord.Dispose();
        _updateRecord.Dispose();
        _deleteRecord.Dispose();
        _insertBody.Dispose();
        _deleteBody.Dispose();
        _slots.Dispose();
        _audit.Dispose();
        _cipher.Dispose();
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
            _slots.Replace(before.Slot, before.Record.SealedPart.Span, after.SealedPart.Span);
        }

        RecordColumns columns = RecordColumns.Of(after, before.BodyTag);
        byte[] mac = RowMacs.OfRecord(_secrets, row, columns);
        _updateRecord.Write(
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
        (byte[] tag, byte[] ciphertext) = _cipher.Seal(row, record.Id.ToArray(), RecordBody.Of(record).Encode());
        RecordColumns columns = RecordColumns.Of(record, tag);
        return new NewRecord(record.Header.Generation, columns, ciphertext, RowMacs.OfRecord(_secrets, row, columns));
    }

    private void Insert(long account, NewRecord record)
    {
        RecordColumns columns = record.Columns;
        long id = _insertRecord.Write(
            account,
            columns.RecordId,
            (long)columns.State,
            columns.Charges,
            unchecked((long)columns.LastSequence),
            columns.ConfirmedAttempt,
            unchecked((long)columns.ConfirmedSequence),
            columns.StoredMs,
            _slots.Fill(columns.SealedPart),
            columns.BodyTag,
            record.Mac
        );
        _insertBody.Write(id, record.Body);
    }

    private void Destroy(LoadedRecord record)
    {
        _slots.Erase(record.Slot, record.Record.SealedPart.Span);
        _deleteBody.Write(record.Id);
        _deleteRecord.Write(record.Id);
    }

    private (long Id, AuditTail Entry) WriteAccount(LoadedAccount loaded, Change change, List<(ulong Generation, byte[] Mac)> recordMacs)
    {
        AccountColumns columns = AccountColumns.Of(loaded.Row, change.Next, RandomNumberGenerator.GetBytes(AuditEntry.RandomSize));
        byte[] mac = RowMacs.OfAccount(_secrets, columns, recordMacs);
        AuditTail entry = _audit.Append(change, loaded.Newest, columns, mac);
        long highest = unchecked((long)columns.HighestGeneration);
        long forgotten = unchecked((long)columns.ForgottenGeneration);
        if (loaded.Id is not { } id)
        {
            return (_insertAccount.Write(columns.Row, highest, forgotten, columns.Tombstones, columns.NewestAudit, mac), entry);
        }

        _updateAccount.Write(id, highest, forgotten, columns.Tombstones, columns.NewestAudit, mac);
        return (id, entry);
    }
}
