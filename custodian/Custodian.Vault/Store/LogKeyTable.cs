namespace Custodian.Vault.Service.Store;

/// <summary>The public key of the log, in a database that replicas share. All of them must sign with the same key.</summary>
internal static class LogKeyTable
{
    /// <summary>The key in the text form that operators exchange; null if none is stored yet.</summary>
    internal static string? Read(Sql sql) => sql.ReadFirst("SELECT public_key FROM log_key WHERE id = 1", found => found.Text(0));

    /// <summary>Stores a key, unless there is one.</summary>
    internal static void Keep(Sql sql, string key) =>
        sql.Run("INSERT INTO log_key (id, public_key) VALUES (1, ?1) ON CONFLICT (id) DO NOTHING", key);
}
