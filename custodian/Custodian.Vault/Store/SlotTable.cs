using System.Text;

namespace Custodian.Vault.Service.Store;

/// <summary>A row that lets a key read an account.</summary>
/// <param name="Account">The key of the account's row.</param>
/// <param name="Key">The hash of the public key.</param>
internal sealed record StoredPass(long Id, long Account, byte[] Key, string Jws);

/// <summary>The rows of slots. A row whose <c>slot</c> is empty remembers a removal.</summary>
internal static class SlotTable
{
    internal const string Name = "slots";

    private static readonly string IsHybridKey = $"(kind = {(int)SlotKind.HybridKey} AND length(slot) > 0)";

    /// <summary>Whether the table has the column <c>kind</c>. A backup of an older schema has only passkeys.</summary>
    internal static bool HasKinds(Sql sql) => sql.SchemaVersion >= VaultSchema.WithSlotKinds;

    /// <summary>The slots of an account as they were sent, by their kinds, and oldest first.</summary>
    internal static ILookup<SlotKind, string> Read(Sql sql, long account) =>
        sql.ReadAll(
                "SELECT kind, slot FROM slots WHERE account = ?1 AND length(slot) > 0 ORDER BY id",
                found => (Kind: KindOf(found.Number(0)), Jws: Encoding.UTF8.GetString(found.Blob(1))),
                account
            )
            .ToLookup(slot => slot.Kind, slot => slot.Jws);

    internal static List<KnownSlot> ReadKnown(Sql sql, long account) =>
        sql.ReadAll(
            "SELECT hash, counter, length(slot), kind FROM slots WHERE account = ?1",
            found => new KnownSlot(
                ObjectHash.TryRead(found.Blob(0), out ObjectHash id) ? id : default,
                found.Number(1),
                IsRemoved: found.Number(2) == 0,
                KindOf(found.Number(3))
            ),
            account
        );

    /// <summary>The passes of all accounts that are not deleted.</summary>
    internal static IEnumerable<StoredPass> ReadAllPasses(Sql sql) =>
        Paging.Walk(
            RowKeys.Lowest,
            after =>
                sql.ReadAll(
                    $"""
                    SELECT slots.id, account, pass_key, slot FROM slots JOIN accounts ON accounts.id = account
                    WHERE slots.id > ?1 AND length(pass_key) > 0 AND length(keys) > 0 ORDER BY slots.id LIMIT {Paging.Size}
                    """,
                    found => new StoredPass(found.Number(0), found.Number(1), found.Blob(2), Encoding.UTF8.GetString(found.Blob(3))),
                    after
                ),
            pass => pass.Id
        );

    internal static void Add(Sql sql, AccountHead head, Slot slot, string jws)
    {
        Insert(sql, head, slot.Id, jws);
        if (slot.Kind != SlotKind.Passkey)
        {
            sql.Write(
                "UPDATE slots SET kind = ?3, pass_key = ?4 WHERE account = ?1 AND hash = ?2",
                head.Id,
                slot.Id.ToArray(),
                (long)slot.Kind,
                slot.PassKey?.ToArray() ?? []
            );
        }
    }

    /// <summary>Remembers the removal of a slot that is not there.</summary>
    internal static void AddRemoved(Sql sql, AccountHead head, ObjectHash id) => Insert(sql, head, id, jws: "");

    internal static void Remove(Sql sql, AccountHead head, ObjectHash id)
    {
        sql.Write("UPDATE slots SET slot = ?3, pass_key = ?3 WHERE account = ?1 AND hash = ?2", head.Id, id.ToArray(), Array.Empty<byte>());
        ForgetOldRemovals(sql, head);
    }

    /// <summary>Deletes all rows of an account. Only a Change may do that, because it makes the remembered removals needless.</summary>
    internal static void DeleteAll(Sql sql, long account, bool keepsHybridKey) =>
        sql.Run($"DELETE FROM slots WHERE account = ?1{(keepsHybridKey ? $" AND NOT {IsHybridKey}" : "")}", account);

    /// <summary>The JWS of the account's hybrid key; empty if it has published none.</summary>
    internal static string ReadHybridKey(Sql sql, long account) =>
        sql.ReadFirst(
            $"SELECT slot FROM slots WHERE account = ?1 AND {IsHybridKey}",
            found => Encoding.UTF8.GetString(found.Blob(0)),
            account
        ) ?? "";

    private static void Insert(Sql sql, AccountHead head, ObjectHash id, string jws)
    {
        sql.Write(
            $"INSERT INTO slots (id, account, hash, counter, slot) VALUES ({RowKeys.Rising(sql, Name)}, ?1, ?2, ?3, ?4)",
            head.Id,
            id.ToArray(),
            head.Counter,
            Encoding.UTF8.GetBytes(jws)
        );
        ForgetOldRemovals(sql, head);
    }

    /// <summary>A number that no server writes gives a kind that no answer has.</summary>
    private static SlotKind KindOf(long stored) => (SlotKind)int.CreateSaturating(stored);

    /// <summary>The slots of these rows name a Change that is no longer the last one.</summary>
    private static void ForgetOldRemovals(Sql sql, AccountHead head) =>
        sql.Run("DELETE FROM slots WHERE account = ?1 AND counter < ?2 AND length(slot) = 0", head.Id, head.Counter);
}
