namespace Custodian.Vault.Service.Store;

/// <summary>The rows of accounts.</summary>
internal static class AccountTable
{
    /// <summary>The head of an account; an empty one if it has no row.</summary>
    internal static AccountHead Find(Sql sql, byte[] row) => Read(sql, "row = ?1", row) is [var head] ? head : AccountHead.Empty(row);

    /// <summary>The head of the account whose row has this key.</summary>
    internal static AccountHead Find(Sql sql, long account) => Read(sql, "id = ?1", account)[0];

    /// <summary>
    /// Finds the account that a Change continues: the person's present account, or an older one. A Change brings an older account back by
    /// naming that account's last Change.
    /// </summary>
    internal static AccountHead FindFor(Sql sql, AccountHead present, ObjectHash? previous, long nowMs) =>
        previous is null || previous == present.Newest
            ? present
            : ReadOlder(sql, present, nowMs).Find(older => older.Newest == previous) ?? present;

    /// <summary>
    /// Finds a person's replaced accounts that can still come back. Only accounts that are older than the present one can, unless the
    /// present one is deleted or set aside. Otherwise, a thief who once began an account could take the owner's place again and again.
    /// </summary>
    internal static List<AccountHead> ReadOlder(Sql sql, AccountHead present, long nowMs)
    {
        byte[] end = EndOfReplaced(present.Row);
        long before = present.Keys.Length == 0 || present.IsAside(nowMs) ? long.MaxValue : present.Id;

        // If the query named the key, PostgreSQL might walk through all accounts in the order of their keys.
        IEnumerable<AccountHead> replaced = Read(sql, "row > ?1 AND row < ?2 AND length(keys) > 0", present.Row, end);
        return
        [
            .. replaced
                .Where(head => head.Id < before)
                .OrderBy(head => head.Id)
                .Select(head => head with { Row = present.Row, IsReplaced = true }),
        ];
    }

    /// <summary>
    /// Finds the person's account that holds a pass, also a replaced one. Anybody with the login can see a pass's key, and register it in
    /// a later account. So the oldest account counts.
    /// </summary>
    /// <param name="key">The hash of the pass's public key.</param>
    internal static AccountHead? FindByPass(Sql sql, byte[] row, ObjectHash key)
    {
        const string Holders =
            "row >= ?1 AND row < ?2 AND length(keys) > 0 AND EXISTS (SELECT 1 FROM slots WHERE account = accounts.id AND pass_key = ?3)";
        return Read(sql, Holders, row, EndOfReplaced(row), key.ToArray()).MinBy(head => head.Id) is { } oldest
            ? oldest with
            {
                Row = row,
                IsReplaced = oldest.Row.Length > row.Length,
            }
            : null;
    }

    /// <summary>Whether a person has an account, or a replaced one that can come back.</summary>
    internal static bool HasAny(Sql sql, byte[] row) =>
        sql.Finds("SELECT 1 FROM accounts WHERE row >= ?1 AND row < ?2 AND length(keys) > 0", row, EndOfReplaced(row));

    /// <summary>All accounts of a person, also the replaced and the deleted ones. Each has the name of its own row.</summary>
    internal static List<AccountHead> ReadOfPerson(Sql sql, byte[] row) =>
        Read(sql, "row >= ?1 AND row < ?2", row, EndOfReplaced(row))
            .ConvertAll(head => head with { IsReplaced = head.Row.Length > row.Length });

    /// <summary>The keys of some accounts that a reset set aside before a time, for one step. Suspended ones are left out.</summary>
    internal static List<long> ReadAside(Sql sql, long beforeMs) =>
        DeletionStep.Read(
            sql,
            "SELECT id, length(keys) FROM accounts WHERE reset_ms <> 0 AND reset_ms < ?1 AND suspended_ms = 0",
            found => found.Number(0),
            beforeMs
        );

    internal static IEnumerable<AccountHead> ReadAll(Sql sql) =>
        Paging.Walk(-1, after => Read(sql, $"id > ?1 ORDER BY id LIMIT {Paging.Size}", after), head => head.Id);

    /// <summary>Stores a head, and makes the row if there is none.</summary>
    /// <returns>The head with the key of its row.</returns>
    internal static AccountHead Write(Sql sql, AccountHead head)
    {
        byte[] newest = head.Newest?.ToArray() ?? [];
        if (head.Id == 0)
        {
            string insert = $"""
                INSERT INTO accounts (id, row, counter, newest, keys, keys_change, reset_ms)
                VALUES ({RowKeys.Next("accounts")}, ?1, ?2, ?3, ?4, ?5, ?6) RETURNING id
                """;
            return head with { Id = sql.Number(insert, head.Row, head.Counter, newest, head.Keys, head.KeysChange, head.ResetMs) };
        }

        sql.Write(
            "UPDATE accounts SET row = ?1, counter = ?2, newest = ?3, keys = ?4, keys_change = ?5, reset_ms = ?6 WHERE id = ?7",
            head.Row,
            head.Counter,
            newest,
            head.Keys,
            head.KeysChange,
            head.ResetMs,
            head.Id
        );
        return head;
    }

    /// <summary>If an account's grants are paused, extends the pause over its next Change. Call it before that Change is written.</summary>
    /// <returns>Whether they are paused.</returns>
    internal static bool TryKeepPause(Sql sql, long account, long next) =>
        sql.Finds("UPDATE accounts SET restored_counter = ?2 WHERE id = ?1 AND counter <= restored_counter RETURNING id", account, next);

    /// <summary>Pauses an account's grants, so that nobody can read them. Returns false if they are paused already.</summary>
    internal static bool TryPause(Sql sql, long account) =>
        sql.Finds("UPDATE accounts SET restored_counter = counter WHERE id = ?1 AND restored_counter < counter RETURNING id", account);

    /// <summary>
    /// Lists an account without keys for removal. From then on nobody reads what it had, and <see cref="AccountRemoval"/> deletes all except
    /// the account's own row.
    /// </summary>
    internal static void Remove(Sql sql, AccountHead head) =>
        sql.Run("INSERT INTO removed_accounts (id) VALUES (?1) ON CONFLICT (id) DO NOTHING", head.Id);

    /// <summary>A name above those of all replaced accounts of a person.</summary>
    private static byte[] EndOfReplaced(byte[] row) => [.. row, .. Enumerable.Repeat(byte.MaxValue, ObjectHash.Size + 1)];

    private static List<AccountHead> Read(Sql sql, string which, params ReadOnlySpan<object> values) =>
        sql.ReadAll(
            $"SELECT id, row, counter, newest, keys, keys_change, reset_ms FROM accounts WHERE {which}",
            found => new AccountHead(
                found.Number(0),
                found.Blob(1),
                found.Number(2),
                ObjectHash.TryRead(found.Blob(3), out ObjectHash newest) ? newest : null,
                found.Blob(4),
                found.Number(5),
                found.Number(6)
            ),
            values
        );
}
