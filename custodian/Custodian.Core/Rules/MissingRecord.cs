namespace Custodian.Core.Rules;

/// <summary>The refusal reason if a call names a record that the account does not have.</summary>
internal static class MissingRecord
{
    internal static RefusalReason Reason(Account account, RecordId record) =>
        account.FindTombstone(record) is null ? RefusalReason.RecordNotFound : RefusalReason.RecordDestroyed;
}
