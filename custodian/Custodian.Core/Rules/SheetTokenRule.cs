namespace Custodian.Core.Rules;

/// <summary>A sheet's token reaches only its own sheet (sheets.md section 5).</summary>
internal static class SheetTokenRule
{
    /// <summary>Returns null if the request names the token's own sheet.</summary>
    /// <param name="record">Null for a request that names no record.</param>
    internal static Refusal? Check((RecordId Id, SetId Set) own, SetId set, RecordId? record)
    {
        if (set != own.Set)
        {
            return NotAllowed("set_id");
        }

        return record is null || record == own.Id ? null : NotAllowed("record_id");
    }

    /// <summary>The part of the account that Describe shows to the token.</summary>
    internal static Account Visible(Account account, RecordId own) =>
        new() { Records = account.Records.RemoveAll(r => r.Id != own), Tombstones = account.Tombstones.RemoveAll(t => t.Id != own) };

    private static Refusal NotAllowed(string field) => new(RefusalReason.ScopeMissing, new FieldFault(field, "that of the token's sheet"));
}
