using System.Security.Cryptography;

namespace Custodian.Vault.Service.Store;

/// <summary>The single row that says which vault a database belongs to.</summary>
/// <param name="RowKey">The key of <see cref="AccountRows"/>.</param>
/// <param name="CreatedMs">When the database was made, in Unix ms.</param>
/// <param name="CopiedMs">When this copy was made, in Unix ms. 0 if the database is no copy, or if a vault has used the copy since.</param>
internal sealed record VaultIdentity(VaultId Vault, byte[] RowKey, long CreatedMs, long CopiedMs);

/// <summary>Makes a vault's database, and reads which vault it belongs to.</summary>
internal static class VaultDatabase
{
    /// <summary>How many connections serve reads. <see cref="Calls.LongReadLimit"/> shares them out.</summary>
    internal const int Readers = 8;

    internal static DatabaseOptions Options(string dataFolder) =>
        new()
        {
            Path = Path.Combine(dataFolder, "vault.db"),
            Schema = VaultSchema.Current,
            Readers = Readers,
        };

    /// <summary>Makes the database. It appears whole or not at all.</summary>
    /// <param name="logKey">The public key of the log. Only a shared database stores it.</param>
    /// <exception cref="IOException">It exists, or its file cannot be written.</exception>
    internal static void Create(DatabaseOptions options, VaultId vault, string logKey) =>
        options.Create(sql =>
        {
            long now = options.Clock.GetUtcNow().ToUnixTimeMilliseconds();

            VaultSchema.Upgrade(sql);
            sql.Write(
                "INSERT INTO vault (id, vault_id, row_key, created_ms, copied_ms) VALUES (1, ?1, ?2, ?3, 0)",
                vault.Value,
                RandomNumberGenerator.GetBytes(AccountRows.Size),
                now
            );
            new VaultLogWriter(sql, vault, now).Continue(lastEpoch: 0);
            if (options.IsShared)
            {
                LogKeyTable.Keep(sql, logKey);
            }
        });

    /// <exception cref="StorageException">It is not a vault's database, or it has a newer schema.</exception>
    internal static VaultIdentity ReadIdentity(Sql sql)
    {
        VaultSchema.Current.RefuseNewer(sql);
        return sql.ReadFirst("SELECT vault_id, row_key, created_ms, copied_ms FROM vault WHERE id = 1", found =>
            VaultId.TryParse(found.Text(0), out VaultId vault)
                ? new VaultIdentity(vault, found.Blob(1), found.Number(2), found.Number(3))
                : null
        ) ?? throw new StorageException(StorageFault.Unavailable, $"{sql.Name} does not say which vault it belongs to");
    }
}
