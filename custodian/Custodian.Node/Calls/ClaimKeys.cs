using Custodian.Core.Rules;
using Custodian.Server.Calls;

namespace Custodian.Node.Calls;

/// <summary>A caller with a sheet's token.</summary>
/// <param name="Row">The name of the account's row that the index gives for the key. Only the account itself can confirm that.</param>
/// <param name="ClaimKey">The public key that has signed the token.</param>
internal sealed record ClaimKeyHolder(ReadOnlyMemory<byte> Row, ReadOnlyMemory<byte> ClaimKey) : KeyHolder
{
    /// <summary>Null if the account has the sheet with this key, and the request names that sheet.</summary>
    /// <param name="record">Null for a request that names no record.</param>
    internal Refusal? Check(Account account, SetId set, RecordId? record) =>
        account.FindSheet(ClaimKey.Span) is { } own ? SheetTokenRule.Check(own, set, record) : KeyGate.Unknown;
}

/// <summary>Finds the sheet of a token's claim key (sheets.md section 5).</summary>
internal sealed class ClaimKeys(NodeProfile profile, NodeStore store) : IKeyDirectory
{
    public string TokenType => KeyToken.SheetType;

    public string Audience => profile.Node.Value;

    public bool Allows(string method) => method is "Describe" or "Claim" or "Evaluate";

    public async Task<KeyHolder?> FindAsync(KeyToken token, CancellationToken waiting)
    {
        byte[] name = store.NameOfClaimKey(token.PublicKey);
        SheetRow? found = await store.Database.ReadAsync(sql => SheetTable.Find(sql, name), waiting);
        return found is { Account.Length: RowMacs.Size } ? new ClaimKeyHolder(found.Account, token.PublicKey) : null;
    }

    public async Task<Caller> FindCallerAsync(KeyHolder holder, CancellationToken waiting)
    {
        (ReadOnlyMemory<byte> row, ReadOnlyMemory<byte> key) = (ClaimKeyHolder)holder;
        (Account account, _) = await store.ReadWithStandingAsync(row, waiting);
        return account.Active is { Sheet: { } sheet } live && account.FindSheet(key.Span)?.Id == live.Id
            ? Caller.OfSheets(store.RowOf(sheet.Owner).Span)
            : Caller.OfDeletedSheets;
    }
}
