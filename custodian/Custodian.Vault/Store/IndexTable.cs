namespace Custodian.Vault.Service.Store;

/// <summary>What the vault knows of an index without reading it.</summary>
/// <param name="Length">In bytes.</param>
internal sealed record IndexHead(ObjectHash Hash, long Length);

/// <summary>The rows of indexes: for each account, its encrypted folders, names and trash (docs/spec/folders.md).</summary>
internal static class IndexTable
{
    internal const string Name = "indexes";

    /// <summary>Hash and length of an account's index; null if it has none.</summary>
    internal static IndexHead? FindHead(Sql sql, long account) =>
        sql.ReadFirst(
            "SELECT hash, length(list) FROM indexes WHERE id = ?1",
            found => new IndexHead(ObjectHash.TryRead(found.Blob(0), out ObjectHash hash) ? hash : default, found.Number(1)),
            account
        );

    /// <summary>The index of an account; empty if it has none.</summary>
    internal static byte[] Read(Sql sql, long account) =>
        sql.ReadFirst("SELECT list FROM indexes WHERE id = ?1", found => found.Blob(0), account) ?? [];

    /// <summary>Replaces the index of an account.</summary>
    internal static void Write(Sql sql, long account, ObjectHash hash, byte[] index) =>
        sql.Write(
            "INSERT INTO indexes (id, hash, list) VALUES (?1, ?2, ?3) ON CONFLICT (id) DO UPDATE SET hash = ?2, list = ?3",
            account,
            hash.ToArray(),
            index
        );
}
