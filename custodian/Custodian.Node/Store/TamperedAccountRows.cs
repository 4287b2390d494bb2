namespace Custodian.Node.Store;

/// <summary>A record row that points to the account's row, or has the record_id of one of its records.</summary>
/// <param name="Record">Its record_id; null if it is invalid.</param>
/// <param name="Slot">Where its sealed part should be.</param>
/// <param name="Mac">Its MAC. The row is removed only if its MAC is unchanged.</param>
internal sealed record CandidateRow(long Id, RecordId? Record, long Slot, byte[] Mac);

/// <summary>A sealed part that may belong to the account, because no other account that authenticates has it.</summary>
/// <param name="Stored">The slot's bytes.</param>
/// <param name="IsOpened">Whether the HSM opened it as the account's.</param>
internal sealed record CandidateSealedPart(long Slot, byte[] Stored, bool IsOpened = false);

/// <summary>Data that may belong to an account whose rows do not authenticate.</summary>
/// <param name="Account">The name of its row.</param>
/// <param name="Logged">The records that the audit log names for the account.</param>
/// <param name="Parts">Sealed parts that may belong to it.</param>
internal sealed record TamperedAccountRows(
    byte[] Account,
    IReadOnlySet<RecordId> Logged,
    IReadOnlyList<CandidateRow> Rows,
    IReadOnlyList<CandidateSealedPart> Parts
)
{
    /// <summary>
    /// The sealed parts that belong to the account. The HSM decides: it opens a part only for its own account and record. It opens no
    /// damaged part. Such a part belongs to the account if one of its rows points to it, the record has no other part, and no other row
    /// points to it. <see cref="ForcedDestruction"/> checks the last condition.
    /// </summary>
    internal async Task<IReadOnlyList<CandidateSealedPart>> FindOwnPartsAsync(OpensPart opens, CancellationToken cancellationToken)
    {
        RecordId[] records = [.. Logged.Union(Rows.Select(r => r.Record).OfType<RecordId>())];
        HashSet<RecordId> found = [];
        List<CandidateSealedPart> own = [];
        List<CandidateSealedPart> closed = [];
        foreach (CandidateSealedPart part in Parts)
        {
            RecordId? record = await FindRecordAsync(part, records, opens, cancellationToken).ConfigureAwait(false);
            (record is null ? closed : own).Add(part with { IsOpened = record is not null });
            found.UnionWith(record is { } name ? [name] : []);
        }

        HashSet<RecordId> missing = [.. Logged.Except(found)];
        own.AddRange(closed.Where(p => Rows.Any(r => r.Slot == p.Slot && r.Record is { } name && missing.Contains(name))));
        return own;
    }

    private async Task<RecordId?> FindRecordAsync(
        CandidateSealedPart part,
        RecordId[] records,
        OpensPart opens,
        CancellationToken cancellationToken
    )
    {
        byte[] sealedPart = SealedSlot.TryUnpad(part.Stored) ?? [];
        foreach (RecordId record in records)
        {
            if (await opens(Account, record, sealedPart, cancellationToken).ConfigureAwait(false))
            {
                return record;
            }
        }

        return null;
    }
}
