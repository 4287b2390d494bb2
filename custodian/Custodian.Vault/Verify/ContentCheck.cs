using System.Security.Cryptography;
using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Service.Verify;

/// <summary>Compares contents with what their rows say.</summary>
internal static class ContentCheck
{
    /// <summary>The uploads come first: one that becomes a version meanwhile is not missed.</summary>
    private static readonly string[] Tables =
    [
        "SELECT id, file, size, hash FROM uploads WHERE is_whole = 1 AND id > ?1 ORDER BY id LIMIT ?2",
        "SELECT id, file, size, content FROM versions WHERE id > ?1 ORDER BY id LIMIT ?2",
    ];

    /// <summary>Reads every content that the database names. Needs no transaction.</summary>
    /// <returns>How many there are.</returns>
    /// <exception cref="IOException">The disk or the bucket fails.</exception>
    internal static async Task<long> RunAsync(Sql sql, IWholeContents whole, List<string> findings, CancellationToken cancellation)
    {
        long count = 0;
        foreach (NamedContent row in Walk(sql))
        {
            count++;
            if (await FindAsync(whole, row.File, row.Size, row.Hash, cancellation) is { } finding)
            {
                findings.Add(finding);
            }
        }

        return count;
    }

    /// <summary>Reads the rows of all whole contents, page by page.</summary>
    internal static IEnumerable<NamedContent> Walk(Sql sql) => Tables.SelectMany(table => Walk(sql, table));

    /// <summary>Reads the whole content. Returns the finding, or null if the content is right.</summary>
    /// <exception cref="IOException">The disk or the bucket fails.</exception>
    internal static async Task<string?> FindAsync(
        IWholeContents whole,
        string name,
        long size,
        ObjectHash hash,
        CancellationToken cancellation
    )
    {
        await using Stream? content = await whole.OpenAsync(name, 0, cancellation);
        if (content is null)
        {
            return $"content {name} is missing";
        }

        using var digest = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        byte[] buffer = new byte[Math.Clamp(size, 1, 64 * 1024)];
        long length = 0;
        for (int read; (read = await content.ReadAsync(buffer, cancellation)) > 0; length += read)
        {
            digest.AppendData(buffer, 0, read);
        }

        return length == size && digest.GetCurrentHash().AsSpan().SequenceEqual(hash.ToArray()) ? null : $"content {name} is damaged";
    }

    private static IEnumerable<NamedContent> Walk(Sql sql, string table) =>
        Paging.Walk(RowKeys.Lowest, after => sql.ReadAll(table, ReadOne, after, (long)Paging.Size), row => row.Id);

    private static NamedContent ReadOne(Rows found) =>
        new(found.Number(0), found.Text(1), found.Number(2), ObjectHash.TryRead(found.Blob(3), out ObjectHash hash) ? hash : default);

    internal sealed record NamedContent(long Id, string File, long Size, ObjectHash Hash);
}
