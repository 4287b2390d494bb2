namespace Custodian.Node.Store;

/// <summary>A row of the <see cref="SheetTable"/>.</summary>
/// <param name="Account">The name of the row of the sheet's account.</param>
/// <param name="DueMs">When the sheet's next warning is due, in Unix milliseconds; 0 if it gets none.</param>
internal sealed record SheetRow(long Id, byte[] Account, long DueMs);

/// <summary>
/// The index of sheets and their tombstones: it finds an account by a claim key, or by the time of its next warning. A row's
/// <c>name</c> is a keyed hash of the claim key.
/// </summary>
/// <remarks>The rows have no MAC, because every rule reads the account itself. A changed row can keep a sheet shut, but cannot open one.
/// Each change of a sheet's account writes the sheet's row again.</remarks>
internal static class SheetTable
{
    /// <summary>A part of the migration for SQLite.</summary>
    internal const string Script = """
        CREATE TABLE sheet_keys (
          id INTEGER PRIMARY KEY,
          name BLOB NOT NULL UNIQUE,
          account BLOB NOT NULL,
          due_ms INTEGER NOT NULL
        ) STRICT;
        CREATE INDEX sheet_keys_of_time ON sheet_keys (due_ms) WHERE due_ms > 0;
        """;

    /// <summary>The same for PostgreSQL.</summary>
    internal const string PostgresScript = """
        CREATE TABLE sheet_keys (
          id BIGINT PRIMARY KEY,
          name BYTEA NOT NULL UNIQUE,
          account BYTEA NOT NULL,
          due_ms BIGINT NOT NULL
        );
        CREATE INDEX sheet_keys_of_time ON sheet_keys (due_ms) WHERE due_ms > 0;
        """;

    private static readonly string WriteLive = $"""
        INSERT INTO sheet_keys (id, name, account, due_ms) VALUES ({RowKeys.New(("sheet_keys", "id"), ("sheet_keys", "id"))}, ?1, ?2, ?3)
        ON CONFLICT (name) DO UPDATE SET account = ?2, due_ms = ?3
        """;

    /// <summary>A restore can copy a tombstone whose key a sheet in another account has. That sheet keeps the row.</summary>
    private static readonly string WriteDestroyed = $"{WriteLive} WHERE sheet_keys.account = ?2";

    /// <summary>Whether the database has this table. A backup of an older schema lacks it.</summary>
    internal static bool Exists(Sql sql) => sql.SchemaVersion >= NodeSchema.WithSheets;

    /// <summary>The row with this name; null if there is none.</summary>
    internal static SheetRow? Find(Sql sql, byte[] name) =>
        sql.ReadFirst("SELECT id, account, due_ms FROM sheet_keys WHERE name = ?1", Read, name);

    /// <summary>The rows with the next warnings, the earliest first.</summary>
    internal static List<SheetRow> ReadNextDue(Sql sql, long limit) =>
        sql.ReadAll("SELECT id, account, due_ms FROM sheet_keys WHERE due_ms > 0 ORDER BY due_ms LIMIT ?1", Read, limit);

    /// <summary>Changes the time in a row, unless somebody has done so since it was read.</summary>
    internal static void Reschedule(Sql sql, SheetRow row, long dueMs) =>
        sql.Run("UPDATE sheet_keys SET due_ms = ?3 WHERE id = ?1 AND due_ms = ?2", row.Id, row.DueMs, dueMs);

    /// <summary>Makes the rows follow a change of an account, in its transaction. An account without sheets runs no statement here.</summary>
    /// <exception cref="RefusedException">RECORD_CONFLICT: the change stores a sheet whose claim key another account has.</exception>
    internal static void Follow(Sql sql, NodeSecrets secrets, byte[] account, Account before, Account after)
    {
        if (after.Active is { Header.Sheet: { } terms } live)
        {
            byte[] name = RowMacs.NameOfClaimKey(secrets, terms.ClaimPublicKey.Span);
            if (before.Find(live.Id) is null && Find(sql, name) is { } taken && !taken.Account.AsSpan().SequenceEqual(account))
            {
                throw new RefusedException(RefusalReason.RecordConflict);
            }

            sql.Run(WriteLive, name, account, SheetWait.NextWarningMs(live) ?? 0);
        }

        foreach (Tombstone tombstone in after.Tombstones)
        {
            if (tombstone.Sheet is { } sheet && before.FindTombstone(tombstone.Id) is null)
            {
                sql.Run(WriteDestroyed, RowMacs.NameOfClaimKey(secrets, sheet.ClaimKey.Span), account, 0L);
            }
        }

        foreach (ReadOnlyMemory<byte> key in ClaimKeysOf(before))
        {
            if (after.FindSheet(key.Span) is null)
            {
                sql.Run("DELETE FROM sheet_keys WHERE name = ?1 AND account = ?2", RowMacs.NameOfClaimKey(secrets, key.Span), account);
            }
        }
    }

    /// <summary>Removes the rows of an account that cannot be read. This reads the whole table.</summary>
    internal static void RemoveAll(Sql sql, byte[] account) => sql.Run("DELETE FROM sheet_keys WHERE account = ?1", account);

    private static IEnumerable<ReadOnlyMemory<byte>> ClaimKeysOf(Account account)
    {
        if (account.Active?.Header.Sheet is { } terms)
        {
            yield return terms.ClaimPublicKey;
        }

        foreach (Tombstone tombstone in account.Tombstones)
        {
            if (tombstone.Sheet is { } sheet)
            {
                yield return sheet.ClaimKey;
            }
        }
    }

    private static SheetRow Read(Rows found) => new(found.Number(0), found.Blob(1), found.Number(2));
}
