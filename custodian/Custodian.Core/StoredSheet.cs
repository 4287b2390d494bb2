namespace Custodian.Core;

/// <summary>The warnings of a claim, in their order (sheets.md section 5). The values are stored: never renumber.</summary>
internal enum ClaimWarning : byte
{
    Claimed = 1,
    Halfway = 2,
    Last = 3,
}

/// <summary>A claim of a sheet. Times are Unix milliseconds of this node's clock.</summary>
/// <param name="Warning">The newest warning that the node has stored.</param>
/// <param name="WarnedMs">When it stored that warning.</param>
internal sealed record SheetClaim(long ClaimedMs, ClaimWarning Warning, long WarnedMs);

/// <summary>When a sheet was last evaluated by its token and by the login, in Unix milliseconds; 0 for never.</summary>
internal readonly record struct SheetEvaluations(long ByTokenMs, long ByLoginMs);

/// <summary>What a node keeps of a recovery sheet, beside its record (sheets.md section 5).</summary>
/// <param name="Owner">The main account of the login that deposited the sheet. Notices go there.</param>
internal sealed record StoredSheet(AccountId Owner)
{
    /// <summary>Whether the sheet refuses claims. Then it has none.</summary>
    internal bool IsStopped { get; init; }

    /// <summary>The newest claim, unless a Stop or a restore has ended it. It may have run out: see <see cref="SheetWait"/>.</summary>
    internal SheetClaim? Claim { get; init; }

    /// <summary>When it was last resumed, in Unix milliseconds; 0 for never.</summary>
    internal long ResumedMs { get; init; }

    internal SheetEvaluations Evaluated { get; init; }
}

/// <summary>What a tombstone keeps of a sheet. None of it is secret.</summary>
/// <param name="Set">The sheet's <c>.sheet-N</c> name.</param>
/// <param name="ClaimKey">The public half of the claim key, 33 bytes.</param>
/// <param name="Commitment">The header's commitment, 32 bytes.</param>
internal sealed record DestroyedSheet(SetId Set, ReadOnlyMemory<byte> ClaimKey, ReadOnlyMemory<byte> Commitment, SheetEvaluations Evaluated)
{
    /// <summary>Null if the record is no sheet.</summary>
    internal static DestroyedSheet? Of(StoredRecord record) =>
        record is { Sheet: { } sheet, Header: { Sheet: { } terms } header }
            ? new DestroyedSheet(header.SetId, terms.ClaimPublicKey, header.Commitment, sheet.Evaluated)
            : null;
}
