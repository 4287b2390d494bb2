namespace Custodian.Node.Store;

/// <summary>
/// Searches the whole database for data that may belong to an account whose rows do not authenticate. Somebody may have moved the data
/// anywhere, so the search does not trust links between rows.
/// </summary>
internal sealed class TamperedAccountSearch(Sql sql, NodeSecrets secrets, byte[] account)
{
    private const long PageSize = 256;

    private readonly HashSet<long> _authentic = [];
    private readonly HashSet<long> _heldSlots = [];
    private readonly List<CandidateRow> _rows = [];
    private readonly List<CandidateSealedPart> _parts = [];

    internal TamperedAccountRows Run()
    {
        FindAuthenticAccounts();
        HashSet<RecordId> logged = [.. LoggedAccount.Read(sql, secrets, account).Generations.Keys];
        Walk(
            """
            SELECT r.id, r.account, r.record_id, r.slot, r.mac, a.row FROM records r LEFT JOIN accounts a ON a.id = r.account
            WHERE r.id >= ?1 ORDER BY r.id LIMIT ?2
            """,
            row => SortRecord(row, logged)
        );
        Walk("SELECT slot, part FROM sealed_parts WHERE slot >= ?1 ORDER BY slot LIMIT ?2", AddPart);
        return new TamperedAccountRows(account, logged, _rows, _parts);
    }

    private void FindAuthenticAccounts()
    {
        var reader = new AccountReader(sql, secrets, new BodyCache(0));
        foreach (List<(long Id, byte[] Row)> page in AccountPages.Read(sql, PageSize))
        {
            _authentic.UnionWith(sql.InSnapshot(_ => page.FindAll(a => IsAuthentic(reader, a.Row))).Select(a => a.Id));
        }
    }

    private static bool IsAuthentic(AccountReader reader, byte[] row)
    {
        try
        {
            reader.Load(row);
            return true;
        }
        catch (StorageException refused) when (refused.Fault == StorageFault.Tampered)
        {
            return false;
        }
    }

    /// <summary>The search reads single pages. A long read would delay the truncation of a serving node's log.</summary>
    private void Walk(string text, Action<Rows> visit)
    {
        for (long? next = RowKeys.Lowest; next is { } from; )
        {
            next = null;
            using Rows reader = sql.Query(text, from, PageSize);
            while (reader.Read())
            {
                next = RowKeys.After(reader.Number(0));
                visit(reader);
            }
        }
    }

    private void SortRecord(Rows reader, HashSet<RecordId> logged)
    {
        RecordId? record = RecordId.TryRead(reader.Blob(2), out RecordId id) ? id : null;
        long slot = reader.Number(3);
        if (!reader.IsNull(5) && reader.Blob(5).AsSpan().SequenceEqual(account))
        {
            _rows.Add(new CandidateRow(reader.Number(0), record, slot, reader.Blob(4)));
        }
        else if (_authentic.Contains(reader.Number(1)))
        {
            _heldSlots.Add(slot);
        }
        else if (record is { } name && logged.Contains(name))
        {
            _rows.Add(new CandidateRow(reader.Number(0), record, slot, reader.Blob(4)));
        }
    }

    private void AddPart(Rows reader)
    {
        long slot = reader.Number(0);
        if (!_heldSlots.Contains(slot) && reader.Blob(1) is var stored && stored.AsSpan().ContainsAnyExcept((byte)0))
        {
            _parts.Add(new CandidateSealedPart(slot, stored));
        }
    }
}
