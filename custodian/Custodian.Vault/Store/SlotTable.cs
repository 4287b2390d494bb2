using System.Text;

namespace Custodian.Vault.Service.Store;

/// <summary>The rows of slots. A row whose <c>slot</c> is empty remembers a removal.</summary>
/// <remarks>
/// Replicas serve the schema before this table until <c>migrate</c> has run. After that, the writer of an older program refuses each
/// batch. So no program that lacks slots changes an account that has some.
/// </remarks>
internal static class SlotTable
{
    internal const string Name = "slots";

    /// <summary>Whether the database has the table. Ask this inside the transaction that needs it.</summary>
    internal static bool Exists(Sql sql) => sql.SchemaVersion >= VaultSchema.WithSlots;

    /// <summary>The slots of an account as they were sent, oldest first.</summary>
    internal static List<string> Read(Sql sql, long account) =>
        sql.ReadAll(
            "SELECT slot FROM slots WHERE account = ?1 AND length(slot) > 0 ORDER BY id",
            found => Encoding.UTF8.GetString(found.Blob(0)),
            account
        );

    internal static List<KnownSlot> ReadKnown(Sql sql, long account) =>
        sql.ReadAll(
            "SELECT hash, counter, length(slot) FROM slots WHERE account = ?1",
            found => new KnownSlot(
                ObjectHash.TryRead(found.Blob(0), out ObjectHash id) ? id : default,
                found.Number(1),
                IsRemoved: found.Number(2) == 0
            ),
            account
        );

    internal static void Add(Sql sql, AccountHead head, ObjectHash id, string slot)
    {
        sql.Write(
            $"INSERT INTO slots (id, account, hash, counter, slot) VALUES ({RowKeys.Next(Name)}, ?1, ?2, ?3, ?4)",
            head.Id,
            id.ToArray(),
            head.Counter,
            Encoding.UTF8.GetBytes(slot)
        );
        ForgetOldRemovals(sql, head);
    }

    /// <summary>Remembers the removal of a slot that is not there.</summary>
    internal static void AddRemoved(Sql sql, AccountHead head, ObjectHash id) => Add(sql, head, id, slot: "");

    internal static void Remove(Sql sql, AccountHead head, ObjectHash id)
    {
        sql.Write("UPDATE slots SET slot = ?3 WHERE account = ?1 AND hash = ?2", head.Id, id.ToArray(), Array.Empty<byte>());
        ForgetOldRemovals(sql, head);
    }

    /// <summary>Deletes all rows of an account. Only a Change may do that, because it makes the remembered removals needless.</summary>
    internal static void DeleteAll(Sql sql, long account)
    {
        if (Exists(sql))
        {
            sql.Run("DELETE FROM slots WHERE account = ?1", account);
        }
    }

    /// <summary>The slots of these rows name a Change that is no longer the last one.</summary>
    private static void ForgetOldRemovals(Sql sql, AccountHead head) =>
        sql.Run("DELETE FROM slots WHERE account = ?1 AND counter < ?2 AND length(slot) = 0", head.Id, head.Counter);
}
