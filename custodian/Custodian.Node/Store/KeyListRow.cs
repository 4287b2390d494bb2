namespace Custodian.Node.Store;

/// <summary>Reads and writes the row with the <see cref="KeyList"/> and its MAC.</summary>
internal static class KeyListRow
{
    /// <summary>Returns null if the list is missing or does not authenticate.</summary>
    internal static KeyList? Read(Sql sql, NodeSecrets secrets)
    {
        if (sql.SchemaVersion < NodeSchema.WithKeyList)
        {
            return null;
        }

        return sql.ReadFirst("SELECT list, mac FROM key_list WHERE id = 1", found =>
        {
            byte[] list = found.Blob(0);
            return RowMacs.AreEqual(RowMacs.OfKeyList(secrets, list), found.Blob(1)) ? KeyList.Decode(list) : null;
        });
    }

    internal static void Write(Sql sql, NodeSecrets secrets, KeyList keys)
    {
        byte[] list = keys.Encode();
        sql.Write(
            "INSERT INTO key_list (id, list, mac) VALUES (1, ?1, ?2) ON CONFLICT (id) DO UPDATE SET list = ?1, mac = ?2",
            list,
            RowMacs.OfKeyList(secrets, list)
        );
    }

    /// <summary>
    /// Makes the first list for a database of an older schema: the first version of each key, as 'custodian init' made it. If the token has
    /// two such keys, neither is listed. If the token has a later version, or data is under one, the list is empty: then somebody may have
    /// deleted a list and set the schema number back. In these cases the operator must run 'custodian keys adopt'.
    /// </summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal static KeyList MakeFirst(KeyInventory keys, DatabaseOptions options) =>
        keys.Fit.Any(k => k.Version > 1) || HoldsLater(options)
            ? KeyList.Empty
            : KeyList.Of(
                keys.Fit.Where(k => k.Version == 1).GroupBy(k => k.Purpose).Where(same => same.Count() == 1).Select(same => same.Single())
            );

    private static bool HoldsLater(DatabaseOptions options)
    {
        try
        {
            KeyUse use = options.Read(KeyTables.ReadUse);
            return use.Holding(KeyPurpose.Seal).Concat(use.Holding(KeyPurpose.Wrap)).Any(version => version > 1);
        }
        catch (StorageException damaged) when (damaged.Driver is { IsDamage: true })
        {
            // The damaged part may be under a later version.
            return true;
        }
    }
}
