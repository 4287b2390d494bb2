using System.Security.Cryptography;
using SQLitePCL;

namespace Custodian.Node.Store;

/// <summary>
/// Destroys an account whose rows do not authenticate: its key material and its record rows. The new account row is built from the audit
/// log, so that no record_id that was ever stored can be stored again.
/// </summary>
/// <remarks>This is one transaction, so a crash leaves the account unchanged or destroyed. Afterwards the write-ahead log is truncated, or
/// at the node's next start.</remarks>
internal sealed class ForcedDestruction(SqliteConnection connection, NodeId node, NodeSecrets secrets, TimeProvider time)
{
    /// <summary>Destroys the account.</summary>
    /// <param name="suspects">The rows and parts that may belong to the account.</param>
    /// <param name="own">The sealed parts that belong to it.</param>
    /// <exception cref="SqliteException">Nothing was changed.</exception>
    /// <exception cref="StorageException">Somebody changed the tables. Nothing was changed.</exception>
    internal Destruction Destroy(Suspects suspects, IReadOnlyList<SuspectPart> own)
    {
        (int removed, int erased) = connection.InTransaction(() =>
        {
            // Somebody could have added a trigger that undoes these writes.
            Schema.RefuseChanged(connection, NodeSchema.Migrations);
            int removed = suspects.Rows.Count(Remove);
            int erased = own.Count(Erase);
            WriteAccount(suspects.Account);
            connection.Run("DELETE FROM refused_accounts WHERE row = ?1", suspects.Account);
            return (removed, erased);
        });
        return new Destruction(removed, erased, TruncateLog());
    }

    /// <summary>
    /// Erases a part if it is unchanged since the search. The account's own rows are removed by now. So if a row still points to a part
    /// that the HSM did not open, the part belongs to another account, perhaps one that enrolled meanwhile.
    /// </summary>
    private bool Erase(SuspectPart part)
    {
        string unlessClaimed = part.IsOpened ? "" : "AND NOT EXISTS (SELECT 1 FROM records WHERE slot = ?1)";
        if (!connection.Finds($"SELECT 1 FROM sealed_parts WHERE slot = ?1 AND part = ?2 {unlessClaimed}", part.Slot, part.Stored))
        {
            return false;
        }

        using var slots = new SlotWriter(connection);
        slots.Clear(part.Slot, part.Stored.Length);
        return true;
    }

    /// <summary>Removes a row if it is unchanged since the search. Its key may belong to another record by now.</summary>
    private bool Remove(SuspectRow row)
    {
        connection.Run("DELETE FROM bodies WHERE id = (SELECT id FROM records WHERE id = ?1 AND mac = ?2)", row.Id, row.Mac);
        connection.Run("DELETE FROM records WHERE id = ?1 AND mac = ?2", row.Id, row.Mac);
        return raw.sqlite3_changes(connection.Handle) > 0;
    }

    private void WriteAccount(byte[] row)
    {
        var logged = LoggedAccount.Read(connection, secrets, row);
        Account next = BuildFromLog(logged);
        AccountColumns columns = AccountColumns.Of(row, next, RandomNumberGenerator.GetBytes(AuditEntry.RandomSize));
        byte[] mac = RowMacs.OfAccount(secrets, columns, []);
        using var audit = new AuditWriter(connection, node, secrets, time);
        var destroyed = new AuditEvent(AuditKind.DestroyedByOperator, default, next.HighestGeneration, null, 0);
        AuditTail entry = audit.Append(new Change(next, destroyed), logged.Newest, columns, mac);
        RemoveEntriesAbove(row, entry.Id);
        connection.Write(
            $"""
            INSERT INTO accounts ({AccountWriter.AccountColumnNames}) VALUES ({AccountWriter.NewAccountId}, ?1, ?2, ?3, ?4, ?5, ?6)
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
        connection.Run("DELETE FROM audit WHERE account = ?1 AND id > ?2", AccountReader.AuditKey(row), newest);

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

    private bool TruncateLog()
    {
        SqliteConnections.SetBusyTimeout(connection, WriteAheadLogErasure.Patience);
        return connection.Number("PRAGMA wal_checkpoint(TRUNCATE)") == raw.SQLITE_OK;
    }
}
