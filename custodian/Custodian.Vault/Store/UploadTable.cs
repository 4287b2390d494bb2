using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Service.Store;

/// <summary>An upload that no Change has named yet.</summary>
/// <param name="Size">Its whole length in bytes.</param>
/// <param name="File">The name of its file. It also identifies the upload: SQLite gives the key of a deleted row to the next one.</param>
/// <param name="IsWhole">Whether all bytes have arrived and have the right hash.</param>
internal sealed record StoredUpload(long Size, string File, bool IsWhole);

/// <summary>The rows of uploads, and the list of files to delete.</summary>
internal static class UploadTable
{
    private const string Columns = "size, file, is_whole";

    private const string FindOne = $"SELECT {Columns} FROM uploads WHERE row = ?1 AND hash = ?2";

    /// <summary>Announces <see cref="Find"/>.</summary>
    internal static void Expect(Sql sql, byte[] row, ObjectHash hash) => sql.Expect(FindOne, row, hash.ToArray());

    internal static StoredUpload? Find(Sql sql, byte[] row, ObjectHash hash) => sql.ReadFirst(FindOne, ReadOne, row, hash.ToArray());

    /// <summary>Adds the row of an upload before its file is made, so that every file has a row.</summary>
    internal static StoredUpload Insert(Sql sql, byte[] row, ObjectHash hash, long size, long nowMs)
    {
        string file = ContentFolder.DrawName();
        sql.Write(
            $"""
            INSERT INTO uploads (id, row, hash, size, file, started_ms, is_whole)
            VALUES ({RowKeys.Rising(sql, "uploads")}, ?1, ?2, ?3, ?4, ?5, 0)
            """,
            row,
            hash.ToArray(),
            size,
            file,
            nowMs
        );
        return new StoredUpload(size, file, IsWhole: false);
    }

    /// <summary>Marks an upload as whole. If its row is gone, lists its file for removal, unless a version has the file by now.</summary>
    /// <returns>False if the row is gone.</returns>
    internal static bool Complete(Sql sql, StoredUpload upload)
    {
        bool isThere = sql.Finds("UPDATE uploads SET is_whole = 1 WHERE file = ?1 RETURNING id", upload.File);
        if (!IsNamed(sql, upload.File))
        {
            Remove(sql, upload.File);
        }

        return isThere;
    }

    /// <summary>Deletes the row of an upload. Its file stays.</summary>
    internal static void Delete(Sql sql, StoredUpload upload) => sql.Run("DELETE FROM uploads WHERE file = ?1", upload.File);

    /// <summary>
    /// Deletes the row of an upload, and lists its file for removal. Does nothing if the row is gone: a version may have the file by now.
    /// </summary>
    internal static void Forget(Sql sql, StoredUpload upload)
    {
        sql.Run(
            $"""
            INSERT INTO removals (id, file) SELECT {RowKeys.Rising(sql, "removals")}, file FROM uploads WHERE file = ?1
            ON CONFLICT (file) DO NOTHING
            """,
            upload.File
        );
        Delete(sql, upload);
    }

    /// <summary>The uploads of an account, the oldest first.</summary>
    internal static List<StoredUpload> Read(Sql sql, byte[] row) =>
        sql.ReadAll($"SELECT {Columns} FROM uploads WHERE row = ?1 ORDER BY started_ms, id", ReadOne, row);

    /// <summary>The oldest uploads that began before a time. They are more than the calls that can write at once.</summary>
    internal static List<StoredUpload> ReadOlder(Sql sql, long beforeMs) =>
        sql.ReadAll($"SELECT {Columns} FROM uploads WHERE started_ms < ?1 ORDER BY started_ms LIMIT 256", ReadOne, beforeMs);

    /// <summary>Those of the files whose uploads are not whole yet.</summary>
    internal static HashSet<string> FindUnfinished(Sql sql, IEnumerable<string> files)
    {
        const string Unfinished = "SELECT 1 FROM uploads WHERE file = ?1 AND is_whole = 0";
        return [.. files.Announced(file => sql.Expect(Unfinished, file)).Where(file => sql.Finds(Unfinished, file))];
    }

    /// <summary>Whether a row names a file.</summary>
    internal static bool IsNamed(Sql sql, string file) => sql.Finds(RowsNaming("?1"), file);

    /// <summary>The query for the rows that name a file. It guards every deletion of a content.</summary>
    /// <param name="file">A parameter, or a column of an outer query.</param>
    internal static string RowsNaming(string file) =>
        $"""
            SELECT 1 FROM versions WHERE file = {file} UNION ALL SELECT 1 FROM uploads WHERE file = {file}
            UNION ALL SELECT 1 FROM removals WHERE file = {file}
            """;

    /// <summary>Lists a file for removal. It may be listed already: an upload can be deleted while a Change uses it.</summary>
    internal static void Remove(Sql sql, string file) =>
        sql.Run($"INSERT INTO removals (id, file) VALUES ({RowKeys.Rising(sql, "removals")}, ?1) ON CONFLICT (file) DO NOTHING", file);

    private static StoredUpload ReadOne(Rows found) => new(found.Number(0), found.Text(1), found.Number(2) != 0);
}
