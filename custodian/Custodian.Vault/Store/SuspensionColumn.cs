namespace Custodian.Vault.Service.Store;

/// <summary>
/// The column <c>accounts.suspended_ms</c>: since when the operator has suspended a person, or 0. All accounts of the person have the same
/// value, also the replaced ones.
/// </summary>
internal static class SuspensionColumn
{
    /// <summary>
    /// Released clients know this reason, so they take the call for refused and not for lost. They show "FIELD should be EXPECTED". A vault
    /// must not use the reason for anything else.
    /// </summary>
    internal static Refusal Refusal { get; } =
        new(RefusalReason.WrongState, new FieldFault("suspension", "ended by the vault's operator, who has suspended this account"));

    /// <summary>Whether the database has this column. A backup of an older schema lacks it.</summary>
    internal static bool Exists(Sql sql) => sql.SchemaVersion >= VaultSchema.WithSuspensions;

    /// <summary>Since when a person is suspended, in Unix ms; 0 if they are not.</summary>
    internal static long Read(Sql sql, byte[] row) => sql.Number("SELECT coalesce(max(suspended_ms), 0) FROM accounts WHERE row = ?1", row);

    /// <exception cref="RefusedException">The person is suspended.</exception>
    internal static void Refuse(Sql sql, byte[] row)
    {
        if (Read(sql, row) != 0)
        {
            throw new RefusedException(Refusal);
        }
    }

    internal static void Write(Sql sql, AccountHead head, long sinceMs) =>
        sql.Write("UPDATE accounts SET suspended_ms = ?2 WHERE id = ?1", head.Id, sinceMs);

    /// <summary>The names of the rows of all suspended persons.</summary>
    internal static List<byte[]> ReadAll(Sql sql) =>
        sql.ReadAll($"SELECT row FROM accounts WHERE suspended_ms <> 0 AND length(row) = {AccountRows.Size}", found => found.Blob(0));
}
