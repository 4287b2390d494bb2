namespace Custodian.Vault.Service.Store;

/// <summary>One version of an item as it is stored.</summary>
/// <param name="Id">The key of its row.</param>
/// <param name="Size">The length of its content in bytes.</param>
/// <param name="Content">SHA-256 of its content.</param>
/// <param name="File">The name of the content's file.</param>
/// <param name="Manifest">The owner's JWS.</param>
/// <param name="Key">The item's key as JWE, wrapped for the owner.</param>
internal sealed record StoredVersion(long Id, long Size, ObjectHash Content, string File, byte[] Manifest, byte[] Card, byte[] Key)
{
    /// <summary>The size that the version counts for the quota, in bytes.</summary>
    internal long Bytes => Size + ObjectBytes;

    /// <summary>The part of it that is in the database.</summary>
    internal long ObjectBytes => Manifest.Length + Card.Length + Key.Length;
}

/// <summary>The rows of items' versions.</summary>
internal static class VersionTable
{
    private const string FindOne =
        "SELECT id, size, content, file, manifest, card, key FROM versions WHERE account = ?1 AND attribute = ?2 AND version = ?3";

    private const string FindNewest = "SELECT coalesce(max(version), 0) FROM versions WHERE account = ?1 AND attribute = ?2";

    private static string InsertOne(Sql sql) =>
        $"""
            INSERT INTO versions (id, account, attribute, version, counter, bytes, size, content, file, manifest, card, key)
            VALUES ({RowKeys.Rising(sql, "versions")}, ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11)
            """;

    /// <summary>Announces <see cref="Find"/>.</summary>
    internal static void Expect(Sql sql, long account, AttributeId itemId, uint version) =>
        sql.Expect(FindOne, account, itemId.ToArray(), (long)version);

    internal static StoredVersion? Find(Sql sql, long account, AttributeId itemId, uint version) =>
        sql.ReadFirst(
            FindOne,
            found =>
                ObjectHash.TryRead(found.Blob(2), out ObjectHash content)
                    ? new StoredVersion(
                        found.Number(0),
                        found.Number(1),
                        content,
                        found.Text(3),
                        found.Blob(4),
                        found.Blob(5),
                        found.Blob(6)
                    )
                    : null,
            account,
            itemId.ToArray(),
            (long)version
        );

    /// <summary>Whether a version of the account has this content.</summary>
    internal static bool HasContent(Sql sql, long account, ObjectHash content) =>
        sql.Finds("SELECT 1 FROM versions WHERE account = ?1 AND content = ?2 LIMIT 1", account, content.ToArray());

    /// <summary>Announces <see cref="Newest"/>.</summary>
    internal static void ExpectNewest(Sql sql, long account, AttributeId itemId) => sql.Expect(FindNewest, account, itemId.ToArray());

    /// <summary>The newest version of an item; 0 if there is none.</summary>
    internal static uint Newest(Sql sql, long account, AttributeId itemId) => (uint)sql.Number(FindNewest, account, itemId.ToArray());

    internal static void Insert(Sql sql, long account, AttributeId itemId, uint version, long counter, StoredVersion row) =>
        sql.Write(
            InsertOne(sql),
            account,
            itemId.ToArray(),
            (long)version,
            counter,
            row.Bytes,
            row.Size,
            row.Content.ToArray(),
            row.File,
            row.Manifest,
            row.Card,
            row.Key
        );

    /// <summary>Replaces manifest, card and key.</summary>
    internal static void Update(Sql sql, long counter, StoredVersion row) =>
        sql.Write(
            "UPDATE versions SET counter = ?2, bytes = ?3, manifest = ?4, card = ?5, key = ?6 WHERE id = ?1",
            row.Id,
            counter,
            row.Bytes,
            row.Manifest,
            row.Card,
            row.Key
        );

    /// <summary>Deletes a version, and lists its file for removal.</summary>
    internal static void Delete(Sql sql, StoredVersion row)
    {
        UploadTable.Remove(sql, row.File);
        sql.Write("DELETE FROM versions WHERE id = ?1", row.Id);
    }
}
