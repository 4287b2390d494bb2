using Custodian.Protocol.Wire;
using Custodian.Server.Log;

namespace Custodian.Node.Verify;

/// <summary>
/// Loads every account as a call would: its row, its record rows with sealed parts and bodies, and its newest audit entry. If an account
/// does not load, compares it with the audit log.
/// </summary>
internal sealed class AccountCheck(Sql sql, NodeSecrets secrets, Dictionary<long, byte[]> logged, VerificationReport report)
{
    private const long PageSize = 256;

    internal void Run(VerificationProgress progress, CancellationToken cancellationToken)
    {
        long all = sql.Number("SELECT count(*) FROM accounts");
        var reader = new AccountReader(sql, secrets, new BodyCache(0));
        foreach (IReadOnlyList<(long Id, byte[] Row)> page in AccountPages.Read(sql, PageSize))
        {
            cancellationToken.ThrowIfCancellationRequested();
            CheckPage(reader, page);
            progress.Count("accounts", report.Accounts, all);
        }

        foreach (byte[] gone in logged.Values)
        {
            Add("account", gone, null, "the audit log has entries of the account, but its row is gone", FindingAdvice.Account);
            CompareWithLog(gone, null);
        }
    }

    private void CheckPage(AccountReader reader, IReadOnlyList<(long Id, byte[] Row)> page)
    {
        sql.BeginRead();
        try
        {
            foreach ((_, byte[] row) in page.Where(account => account.Row.Length == RowMacs.Size))
            {
                AccountReader.Expect(sql, row);
            }

            foreach ((long id, byte[] row) in page)
            {
                Check(reader, id, row);
            }
        }
        finally
        {
            sql.RollBackIfOpen();
        }
    }

    private void Check(AccountReader reader, long id, byte[] row)
    {
        report.Accounts++;
        if (row.Length != RowMacs.Size)
        {
            Add("account", row, null, "the name of the account's row is no name that the node makes", FindingAdvice.Account);
            return;
        }

        logged.Remove(LogTable.KeyOf(row));
        try
        {
            LoadedAccount loaded = reader.Load(row);
            report.Records += loaded.Records.Count;
            foreach (StoredRecord record in loaded.Account.Records)
            {
                Tally(record);
                CheckSheetRow(row, record);
            }
        }
        catch (StorageException tampered) when (tampered.Fault == StorageFault.Tampered)
        {
            Explain(reader, id, row, tampered.Message);
        }
    }

    /// <summary>Counts keys only for records that were just authenticated, because operators destroy keys by these counts.</summary>
    private void Tally(StoredRecord record)
    {
        if (BlobVersions.TryRead(record.SealedPart.Span, out BlobVersions versions) && BlobVersions.AreOfRecord(record.SealedPart.Span))
        {
            report.RecordsUnder[versions] = report.RecordsUnder.GetValueOrDefault(versions) + 1;
        }
        else
        {
            report.UnreadableRecords++;
        }
    }

    private void CheckSheetRow(byte[] row, StoredRecord record)
    {
        if (record.Header.Sheet is not { } terms)
        {
            return;
        }

        SheetRow? found = SheetTable.Exists(sql) ? SheetTable.Find(sql, RowMacs.NameOfClaimKey(secrets, terms.ClaimPublicKey.Span)) : null;
        if (found is null || !found.Account.AsSpan().SequenceEqual(row) || found.DueMs != (SheetWait.NextWarningMs(record) ?? 0))
        {
            Add("sheet", row, record.Id.ToString(), "the sheet's row in the table sheet_keys is gone or was edited", FindingAdvice.Sheet);
        }
    }

    private void Explain(AccountReader reader, long id, byte[] row, string refusal)
    {
        List<(string Record, string What)> faults = reader.FaultsOfRecords(row);
        faults.ForEach(f => Add("record", row, f.Record, f.What, FindingAdvice.Account));
        if (faults.TrueForAll(f => f.What != refusal))
        {
            Add("account", row, null, refusal, FindingAdvice.Account);
        }

        CompareWithLog(row, id);
    }

    /// <summary>Names missing records, and records that should not exist.</summary>
    private void CompareWithLog(byte[] row, long? id)
    {
        IReadOnlyDictionary<RecordId, RecordState> live = LoggedAccount.Read(sql, secrets, row).Live;
        HashSet<string> present =
        [
            .. id is { } account
                ? sql.ReadAll("SELECT record_id FROM records WHERE account = ?1", found => Convert.ToHexStringLower(found.Blob(0)), account)
                : [],
        ];
        foreach ((RecordId record, RecordState state) in live.Where(r => !present.Contains(r.Key.ToString())))
        {
            Add(
                "record",
                row,
                record.ToString(),
                $"the audit log says that the record is {state.ToString().ToUpperInvariant()}, but its row is gone",
                FindingAdvice.Account
            );
        }

        foreach (string record in present.Except(live.Keys.Select(r => r.ToString())))
        {
            Add(
                "record",
                row,
                record,
                "by the audit log the record does not exist any more: its row was put back or added",
                FindingAdvice.Account
            );
        }
    }

    private void Add(string part, byte[] row, string? record, string what, string next) =>
        report.Add(new Finding(part, Convert.ToHexStringLower(row.AsSpan(0, Math.Min(8, row.Length))), record, what, next));
}
