namespace Custodian.Vault.Service.Store;

/// <summary>
/// Deletes what deleted accounts had. An account can have gigabytes in the database, so each step deletes a little in a transaction of its
/// own, and other calls write in between. After a crash between two steps, <c>removed_accounts</c> still lists the account, and the next
/// start goes on. The account's files are listed for <see cref="FileRemoval"/>, and its grants move to <see cref="EndedGrantTable"/>.
/// Thread-safe.
/// </summary>
internal sealed class AccountRemoval(VaultStore store, TimeProvider time)
{
    private const string Grants = "grants";

    private const string Row = "(SELECT row FROM accounts WHERE id = ?1)";

    /// <summary>The tables, and how to find an account's rows in them: key, length, and file if there is one.</summary>
    private static readonly (string Table, string Rows)[] Parts =
    [
        (SlotTable.Name, "SELECT id, length(slot), '' FROM slots WHERE account = ?1"),
        ("uploads", $"SELECT id, 0, file FROM uploads WHERE row = {Row}"),
        ("asks", $"SELECT id, length(ask), '' FROM asks WHERE owner = {Row}"),
        ("versions", "SELECT id, bytes - size, file FROM versions WHERE account = ?1 ORDER BY counter"),
        (Grants, "SELECT id, bytes, '' FROM grants WHERE account = ?1 ORDER BY counter"),
        ("confirmations", "SELECT id, length(list), '' FROM confirmations WHERE id = ?1"),
        (IndexTable.Name, "SELECT id, length(list), '' FROM indexes WHERE id = ?1"),
        ("keyrings", "SELECT id, length(keyring), '' FROM keyrings WHERE account = ?1 ORDER BY counter"),
        ("changes", "SELECT id, bytes, '' FROM changes WHERE account = ?1 ORDER BY counter"),
    ];

    /// <summary>Finishes the removal of the listed accounts, 10,000 at most. If one fails, the others go on.</summary>
    /// <param name="require">Runs first in each step, and throws to prevent it.</param>
    /// <exception cref="StorageException">The last failure.</exception>
    internal async Task RunAsync(Action require, CancellationToken stop)
    {
        StorageException? failed = null;
        foreach (long account in await store.Database.ReadAsync(ReadListed, stop))
        {
            try
            {
                while (await store.WriteAsync((sql, events) => DeleteSome(sql, events, account, require), stop)) { }
            }
            catch (StorageException failure)
            {
                failed = failure;
            }
        }

        if (failed is not null)
        {
            throw failed;
        }
    }

    /// <summary>
    /// Finishes the removal of one account; does nothing if it is not listed. A new account may begin under the same row only after that.
    /// </summary>
    internal async Task RunAsync(byte[] row, CancellationToken stop)
    {
        const string Find = "SELECT id FROM accounts JOIN removed_accounts USING (id) WHERE row = ?1";
        foreach (long account in await store.Database.ReadAsync(c => c.ReadAll(Find, found => found.Number(0), row), stop))
        {
            await RunAsync(account, stop);
        }
    }

    /// <summary>The same for the account whose row has this key. It may be a replaced one.</summary>
    internal async Task RunAsync(long account, CancellationToken stop)
    {
        while (await store.WriteAsync((sql, events) => DeleteSome(sql, events, account), stop)) { }
    }

    /// <summary>
    /// The same, for a call that does not need it. If the database fails, the next hourly run goes on, and no new account begins until
    /// then.
    /// </summary>
    internal async Task TryRunAsync(byte[] row, CancellationToken stop)
    {
        try
        {
            await RunAsync(row, stop);
        }
        catch (StorageException)
        {
            // The account is deleted for everybody already.
        }
    }

    /// <summary>Whether a deleted account still has rows.</summary>
    internal static bool IsGoingOn(Sql sql, long account) => sql.Finds("SELECT 1 FROM removed_accounts WHERE id = ?1", account);

    private static List<long> ReadListed(Sql sql) => sql.ReadAll("SELECT id FROM removed_accounts LIMIT 10000", found => found.Number(0));

    /// <summary>One step. Returns false if it was the last one.</summary>
    private bool DeleteSome(Sql sql, GrantEventWriter events, long account, Action? require = null)
    {
        require?.Invoke();

        // Somebody else may have finished it. Then the person may have begun again under the same key.
        if (!IsGoingOn(sql, account))
        {
            return false;
        }

        if (!Parts.Any(part => DeleteSome(sql, events, part.Table, part.Rows, account)))
        {
            sql.Run("DELETE FROM removed_accounts WHERE id = ?1", account);
            return false;
        }

        return true;
    }

    /// <summary>Deletes the next rows of one table. Returns false if there are none.</summary>
    private bool DeleteSome(Sql sql, GrantEventWriter events, string table, string rows, long account)
    {
        List<(long Id, string File)> next = DeletionStep.Read(sql, rows, found => (found.Number(0), found.Text(2)), account);
        if (table == Grants)
        {
            EndedGrantTable.Keep(sql, events, next.Select(grant => grant.Id), time.GetUtcNow().ToUnixTimeMilliseconds());
        }

        foreach ((long id, string file) in next)
        {
            sql.Run($"DELETE FROM {table} WHERE id = ?1", id);
            if (file.Length > 0)
            {
                UploadTable.Remove(sql, file);
            }
        }

        return next.Count > 0;
    }
}
