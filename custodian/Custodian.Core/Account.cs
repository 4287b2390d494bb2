using System.Collections.Immutable;

namespace Custodian.Core;

/// <summary>
/// Everything that a node stores about one account (protocol.md section 11). It is immutable: a rule returns a changed copy, and the store
/// writes the difference in the transaction that loaded the account.
/// </summary>
internal sealed record Account
{
    internal const int TombstonesKept = Limits.TombstonesKept;

    /// <summary>An account for which the node has never stored anything.</summary>
    internal static Account Empty { get; } = new();

    /// <summary>At most one PENDING and one ACTIVE record, and any number of SUPERSEDED ones.</summary>
    internal ImmutableArray<StoredRecord> Records { get; init; } = [];

    /// <summary>The destroyed records, oldest first. At most <see cref="TombstonesKept"/>.</summary>
    internal ImmutableArray<Tombstone> Tombstones { get; init; } = [];

    /// <summary>The highest generation ever stored. It never decreases.</summary>
    internal ulong HighestGeneration { get; init; }

    /// <summary>
    /// The highest generation whose tombstone was dropped. A new record at or below it is refused as stale, because it might be a destroyed
    /// record that the node no longer knows.
    /// </summary>
    internal ulong ForgottenGeneration { get; init; }

    internal StoredRecord? Pending => InState(RecordState.Pending);

    internal StoredRecord? Active => InState(RecordState.Active);

    internal StoredRecord? Find(RecordId id) => Records.FirstOrDefault(r => r.Id == id);

    internal Tombstone? FindTombstone(RecordId id) => Tombstones.FirstOrDefault(t => t.Id == id);

    /// <summary>The sheet with this claim key, whether it lives or has a tombstone; null if there is none.</summary>
    internal (RecordId Id, SetId Set)? FindSheet(ReadOnlySpan<byte> claimKey)
    {
        if (Active?.Header is { Sheet: { } terms } header && terms.ClaimPublicKey.Span.SequenceEqual(claimKey))
        {
            return (header.RecordId, header.SetId);
        }

        foreach (Tombstone tombstone in Tombstones)
        {
            if (tombstone.Sheet is { } sheet && sheet.ClaimKey.Span.SequenceEqual(claimKey))
            {
                return (tombstone.Id, sheet.Set);
            }
        }

        return null;
    }

    /// <summary>Returns the account with one record replaced by its changed version.</summary>
    internal Account With(StoredRecord changed) => this with { Records = [.. Records.Select(r => r.Id == changed.Id ? changed : r)] };

    /// <summary>Returns the account with another record.</summary>
    internal Account Add(StoredRecord record) =>
        this with
        {
            Records = Records.Add(record),
            HighestGeneration = Math.Max(HighestGeneration, record.Header.Generation),
        };

    /// <summary>Returns the account with a tombstone in place of the record.</summary>
    internal Account Destroy(StoredRecord record, DestroyReason reason)
    {
        var tombstones = Tombstones.Add(new Tombstone(record.Id, record.Header.Generation, reason) { Sheet = DestroyedSheet.Of(record) });
        Account next = this with { Records = Records.Remove(record), Tombstones = tombstones };
        return tombstones.Length <= TombstonesKept ? next : next.ForgetLowestTombstone();
    }

    /// <summary>
    /// Drops the tombstone of the lowest generation. Then a client that chooses a generation above all that it sees is also above all
    /// forgotten ones.
    /// </summary>
    private Account ForgetLowestTombstone()
    {
        Tombstone lowest = Tombstones.MinBy(t => t.Generation)!;
        return this with { Tombstones = Tombstones.Remove(lowest), ForgottenGeneration = Math.Max(ForgottenGeneration, lowest.Generation) };
    }

    private StoredRecord? InState(RecordState state) => Records.FirstOrDefault(r => r.State == state);
}
