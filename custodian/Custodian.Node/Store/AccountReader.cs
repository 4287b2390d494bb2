using System.Security.Cryptography;
using Custodian.Protocol.Wire;
using Custodian.Server.Log;

namespace Custodian.Node.Store;

/// <summary>
/// Loads accounts over one connection, and refuses rows that do not authenticate. The caller must have a transaction open, so that all rows
/// are from one moment. Use one thread at a time.
/// </summary>
internal sealed class AccountReader(Sql sql, NodeSecrets secrets, BodyCache cache)
{
    private const string FindAccount =
        "SELECT id, highest_generation, forgotten_generation, tombstones, newest_audit, mac FROM accounts WHERE row = ?1";

    /// <remarks>With a join or an ORDER BY, PostgreSQL would walk whole tables that it has analysed while they were empty.</remarks>
    private const string FindRecords = """
        SELECT r.id, r.record_id, r.state, r.charges, r.last_sequence, r.confirmed_attempt, r.confirmed_sequence, r.stored_ms,
               r.slot, r.body_tag, r.mac, (SELECT part FROM sealed_parts WHERE slot = r.slot)
        FROM records r WHERE r.account = (SELECT id FROM accounts WHERE row = ?1)
        """;

    private const string FindEntries = "SELECT id, entry, mac FROM audit WHERE account = ?2 AND id <= ?1 ORDER BY id DESC";

    /// <summary>Announces the queries of <see cref="Load"/>. It takes all three, so none is left over when the account is written.</summary>
    internal static void Expect(Sql sql, byte[] row)
    {
        sql.Expect(FindAccount, row);
        sql.Expect(FindRecords, row);
        sql.ExpectDown(FindEntries, long.MaxValue, LogTable.KeyOf(row));
    }

    /// <summary>Loads the account with this row name. An account that was never stored is empty.</summary>
    /// <exception cref="StorageException"><see cref="StorageFault.Tampered"/>: one of its rows does not authenticate.</exception>
    internal LoadedAccount Load(byte[] row)
    {
        try
        {
            return LoadAuthentic(row);
        }
        catch (Exception broken) when (IsBroken(broken))
        {
            // The node never writes a value of this type or form.
            throw Tampered("a row of the account has a value that the node never writes", broken);
        }
    }

    /// <summary>
    /// For an account that <see cref="Load"/> refuses: what is wrong with each of its record rows, with the record_id as the row has it.
    /// Empty if the account's own row is wrong, or the set of its rows.
    /// </summary>
    internal List<(string Record, string What)> FaultsOfRecords(byte[] row)
    {
        List<(string, string)> faults = [];
        using Rows reader = sql.Query(FindRecords, row);
        while (MoveToRecord(reader))
        {
            if (FaultOf(reader, row) is { } what)
            {
                faults.Add((NameIn(reader), what));
            }
        }

        return faults;
    }

    private static StorageException Tampered(string what, Exception? inner = null) => new(StorageFault.Tampered, what, inner);

    private LoadedAccount LoadAuthentic(byte[] row)
    {
        (long Id, AccountColumns Columns, byte[] Mac)? account = ReadAccount(row);
        List<LoadedRecord> records = ReadRecords(row);
        if (account is not { } found)
        {
            return FindNewestEntry(row) is null
                ? new LoadedAccount(null, row, default, Account.Empty, [])
                : throw Tampered("the audit log has entries of an account whose row is gone");
        }

        (long id, AccountColumns columns, byte[] mac) = found;
        if (!RowMacs.AreEqual(RowMacs.OfAccount(secrets, columns, [.. records.Select(r => (r.Record.Header.Generation, r.Mac))]), mac))
        {
            throw Tampered("the account's row does not authenticate: it or one of its record rows was edited, put back, added or removed");
        }

        NewestEntry newest = CheckNewestEntry(row, columns.NewestAudit, mac);
        return new LoadedAccount(id, row, newest, Compose(columns, records), records);
    }

    private static bool IsBroken(Exception thrown) =>
        thrown
            is FormatException
                or InvalidCastException
                or OverflowException
                or ArgumentException
                or InvalidOperationException
                or CryptographicException;

    private static string NameIn(Rows reader)
    {
        try
        {
            return Convert.ToHexStringLower(reader.Blob(1));
        }
        catch (InvalidCastException)
        {
            return "unreadable";
        }
    }

    private string? FaultOf(Rows reader, byte[] row)
    {
        try
        {
            ReadRecord(reader, row);
            return null;
        }
        catch (StorageException tampered) when (tampered.Fault == StorageFault.Tampered)
        {
            return tampered.Message;
        }
        catch (Exception broken) when (IsBroken(broken))
        {
            return broken is CryptographicException
                ? "the record's body does not open: it was edited or exchanged"
                : "the record's row or body has a value that the node never writes";
        }
    }

    private static Account Compose(AccountColumns columns, List<LoadedRecord> records) =>
        new()
        {
            Records = [.. records.Select(r => r.Record)],
            Tombstones = ListColumns.DecodeTombstones(columns.Tombstones),
            HighestGeneration = columns.HighestGeneration,
            ForgottenGeneration = columns.ForgottenGeneration,
        };

    private (long Id, AccountColumns Columns, byte[] Mac)? ReadAccount(byte[] row)
    {
        using Rows reader = sql.Query(FindAccount, row);
        if (!reader.Read())
        {
            return null;
        }

        var columns = new AccountColumns(row, Unsigned(reader, 1), Unsigned(reader, 2), reader.Blob(3), reader.Blob(4));
        return (reader.Number(0), columns, reader.Blob(5));
    }

    private List<LoadedRecord> ReadRecords(byte[] row)
    {
        using Rows reader = sql.Query(FindRecords, row);
        List<LoadedRecord> records = [];
        while (MoveToRecord(reader))
        {
            records.Add(ReadRecord(reader, row));
        }

        return [.. records.OrderBy(record => record.Id)];
    }

    /// <summary>Skips a record whose sealed part is gone. The account's MAC then shows that a record is missing.</summary>
    private static bool MoveToRecord(Rows reader)
    {
        while (reader.Read())
        {
            if (!reader.IsNull(11))
            {
                return true;
            }
        }

        return false;
    }

    private LoadedRecord ReadRecord(Rows reader, byte[] row)
    {
        var columns = new RecordColumns(
            reader.Blob(1),
            checked((byte)reader.Number(2)),
            reader.Blob(3),
            Unsigned(reader, 4),
            reader.Blob(5),
            Unsigned(reader, 6),
            reader.Number(7),
            SealedSlot.Unpad(reader.Blob(11)),
            reader.Blob(9)
        );
        byte[] mac = reader.Blob(10);
        if (!RowMacs.AreEqual(RowMacs.OfRecord(secrets, row, columns), mac))
        {
            throw Tampered("a record's row does not authenticate: it was edited or exchanged");
        }

        long id = reader.Number(0);
        return new LoadedRecord(id, reader.Number(8), columns.BodyTag, mac, Compose(columns, ReadBody(id, row, columns)));
    }

    private static StoredRecord Compose(RecordColumns columns, RecordBody body) =>
        new()
        {
            Header = body.Header,
            SealedPart = columns.SealedPart,
            MaskedShareDigest = body.MaskedShareDigest,
            Envelope = body.Envelope,
            DepositSignature = body.DepositSignature,
            Replacement = body.Replacement,
            StoredMs = columns.StoredMs,
            State = (RecordState)columns.State,
            Charges = body.SheetOwner is null ? ListColumns.DecodeCharges(columns.Charges) : [],
            Sheet = body.SheetOwner is { } owner ? SheetColumns.Decode(columns.Charges, owner) : null,
            LastSequence = columns.LastSequence,
            ConfirmedAttempt = columns.ConfirmedAttempt.Length == 0 ? null : AttemptId.Read(columns.ConfirmedAttempt),
            ConfirmedSequence = columns.ConfirmedSequence,
        };

    private RecordBody ReadBody(long id, byte[] row, RecordColumns columns)
    {
        if (cache.TryGet(id, columns.BodyTag, out RecordBody? cached))
        {
            return cached;
        }

        using Rows reader = sql.Query("SELECT body FROM bodies WHERE id = ?1", id);
        byte[] ciphertext = reader.Read() ? reader.Blob(0) : throw Tampered("a record's body is gone");
        RecordBody body = RecordBody.Decode(BodyCipher.Open(secrets, row, columns.RecordId, columns.BodyTag, ciphertext));
        cache.Put(id, columns.BodyTag, body);
        return body;
    }

    /// <summary>
    /// If somebody puts back an account with all its record rows, its rows authenticate. Only the newer audit entry shows it.
    /// </summary>
    private NewestEntry CheckNewestEntry(byte[] row, byte[] named, byte[] mac)
    {
        return
            FindNewestEntry(row) is { } newest
            && RowMacs.AreEqual(named, newest.Entry.Random.Span)
            && RowMacs.AreEqual(mac, newest.Entry.RowMac.Span)
            ? new NewestEntry(newest.Id, LogTree.Leaf(newest.Entry.Encode()))
            : throw Tampered("the account's row and its newest audit entry do not belong together: one of them was put back");
    }

    private (long Id, AuditEntry Entry)? FindNewestEntry(byte[] row)
    {
        // Two accounts may share the first eight bytes of their names. The entries themselves distinguish them.
        using Rows reader = sql.QueryDown(FindEntries, long.MaxValue, LogTable.KeyOf(row));
        while (reader.Read())
        {
            long id = reader.Number(0);
            byte[] bytes = reader.Blob(1);
            bool isAuthentic = RowMacs.IsOwnEntry(secrets, id, LogTable.KeyOf(row), bytes, reader.Blob(2));
            if (!isAuthentic || !AuditEntry.TryParse(bytes, out AuditEntry? entry))
            {
                throw Tampered("an audit entry of the account was edited or copied");
            }

            if (entry.AccountRow.Span.SequenceEqual(row))
            {
                return (id, entry);
            }
        }

        return null;
    }

    private static ulong Unsigned(Rows reader, int column) => unchecked((ulong)reader.Number(column));
}
