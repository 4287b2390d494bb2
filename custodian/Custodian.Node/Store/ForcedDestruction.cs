using System.Security.Cryptography;
using Custodian.Server.Log;

namespace Custodian.Node.Store;

/// <summary>
/// Destroys an account whose rows do not authenticate: its key material and its record rows. The new account row is built from the audit
/// log, so that no Deposit brings a destroyed record back.
/// </summary>
/// <remarks>This is one transaction, so a crash leaves the account unchanged or destroyed. Afterwards the write-ahead log is truncated, or
/// at the node's next start.</remarks>
internal sealed class ForcedDestruction(Sql sql, NodeId node, NodeSecrets secrets, TimeProvider time)
{
    /// <summary>Destroys the account. Needs an open transaction.</summary>
    /// <param name="suspects">The rows and parts that may belong to the account.</param>
    /// <param name="own">The sealed parts that belong to it.</param>
    /// <returns>How many record rows were removed, and how many sealed parts were erased.</returns>
    /// <exception cref="StorageException">Somebody changed the tables, or the database failed.</exception>
    internal (int Records, int Erased) Destroy(TamperedAccountRows suspects, IReadOnlyList<CandidateSealedPart> own, KeyNotices? notices)
    {
        // Somebody could have added a trigger that undoes these writes.
        NodeSchema.Current.RefuseChanged(sql);
        int removed = suspects.Rows.Count(Remove);
        int erased = own.Count(Erase);
        WriteAccount(suspects.Account);
        SheetTable.RemoveAll(sql, suspects.Account);
        sql.Run("DELETE FROM refused_accounts WHERE row = ?1", suspects.Account);
        if (removed + erased > 0)
        {
            notices?.NoteDestruction(sql);
        }

        return (removed, erased);
    }

    /// <summary>
    /// Erases a part if it is unchanged since the search. The account's own rows are removed by now. So if a row still points to a part
    /// that the HSM did not open, the part belongs to another account, perhaps one that enrolled meanwhile.
    /// </summary>
    private bool Erase(CandidateSealedPart part)
    {
        string unlessClaimed = part.IsOpened ? "" : "AND NOT EXISTS (SELECT 1 FROM records WHERE slot = ?1)";
        if (!sql.Finds($"SELECT 1 FROM sealed_parts WHERE slot = ?1 AND part = ?2 {unlessClaimed}", part.Slot, part.Stored))
        {
            return false;
        }

        SlotTable.Clear(sql, part.Slot, part.Stored.Length);
        return true;
    }

    /// <summary>Removes a row if it is unchanged since the search. Its key may belong to another record by now.</summary>
    private bool Remove(CandidateRow row)
    {
        sql.Run("DELETE FROM bodies WHERE id = (SELECT id FROM records WHERE id = ?1 AND mac = ?2)", row.Id, row.Mac);
        return sql.TryWrite("DELETE FROM records WHERE id = ?1 AND mac = ?2", row.Id, row.Mac);
    }

    private void WriteAccount(byte[] row)
    {
        var logged = LoggedAccount.Read(sql, secrets, row);
        Account next = BuildFromLog(logged);
        AccountColumns columns = AccountColumns.Of(row, next, RandomNumberGenerator.GetBytes(AuditEntry.RandomSize));
        byte[] mac = RowMacs.OfAccount(secrets, columns, []);
        var audit = new AuditWriter(sql, node, secrets, time);
        var destroyed = new AuditEvent(AuditKind.DestroyedByOperator, default, next.HighestGeneration, null, 0);
        AuditTail entry = audit.Append(new Change(next, destroyed), logged.Newest, columns, mac);
        RemoveEntriesAbove(row, entry.Id);
        sql.Write(
            $"""
            INSERT INTO accounts ({AccountWriter.AccountColumnNames}) VALUES ({AccountWriter.NewAccountId(sql)}, ?1, ?2, ?3, ?4, ?5, ?6)
            ON CONFLICT (row) DO UPDATE SET highest_generation = ?2, forgotten_generation = ?3, tombstones = ?4, newest_audit = ?5, mac = ?6
            """,
            row,
            unchecked((long)columns.HighestGeneration),
            unchecked((long)columns.ForgottenGeneration),
            columns.Tombstones,
            columns.NewestAudit,
            mac
        );
    }

    /// <summary>
    /// Somebody may have moved an old entry above the new one. It would count as the account's newest entry, and the node would still
    /// refuse the account.
    /// </summary>
    private void RemoveEntriesAbove(byte[] row, long newest) =>
        sql.Run("DELETE FROM audit WHERE account = ?1 AND id > ?2", LogTable.KeyOf(row), newest);

    /// <summary>
    /// Builds the new account from tombstones for all records that the log names. The edited rows are ignored: a false generation in them
    /// could make the account unusable for ever.
    /// </summary>
    private static Account BuildFromLog(LoggedAccount logged)
    {
        Tombstone[] all =
        [
            .. logged.Generations.OrderBy(r => r.Value).Select(r => new Tombstone(r.Key, r.Value, DestroyReason.DestroyedByOperator)),
        ];
        return new Account
        {
            Tombstones = [.. all.TakeLast(Account.TombstonesKept)],
            HighestGeneration = all.Length == 0 ? 0 : all[^1].Generation,
            ForgottenGeneration = all.Length <= Account.TombstonesKept ? 0 : all[^(Account.TombstonesKept + 1)].Generation,
        };
    }
}
