namespace Custodian.Vault.Service.Store;

/// <summary>The rows of Changes.</summary>
internal static class ChangeTable
{
    private const string FindOne = "SELECT change FROM changes WHERE account = ?1 AND counter = ?2";

    /// <summary>The counters behind one, each with the size of the Change and of the versions and grants that came with it.</summary>
    private static readonly string FindSizes = $"""
        SELECT counter, bytes
          + (SELECT coalesce(sum(bytes - size), 0) FROM versions WHERE account = ?1 AND counter = changes.counter)
          + (SELECT coalesce(sum(bytes), 0) FROM grants WHERE account = ?1 AND counter = changes.counter)
        FROM changes WHERE account = ?1 AND counter > ?2 ORDER BY counter LIMIT {Paging.Size}
        """;

    /// <summary>The account's Change with this counter, as it was sent; null if there is none.</summary>
    internal static byte[]? Find(Sql sql, long account, long counter) => sql.ReadFirst(FindOne, found => found.Blob(0), account, counter);

    /// <summary>Reads an account's Changes behind a counter, in their order.</summary>
    /// <param name="expect">Announces what the caller reads for the Change with this counter.</param>
    internal static IEnumerable<(long Counter, byte[] Signed)> Read(Sql sql, long account, long after, Action<long>? expect = null)
    {
        return Paging
            .Walk(after, ReadSizes, change => change.Counter)
            .Announced(change => Expect(change.Counter), change => change.Bytes)
            .Select(change => (change.Counter, Find(sql, account, change.Counter) ?? []));

        List<(long Counter, long Bytes)> ReadSizes(long last) =>
            sql.ReadAll(FindSizes, found => (found.Number(0), found.Number(1)), account, last);

        void Expect(long counter)
        {
            sql.Expect(FindOne, account, counter);
            expect?.Invoke(counter);
        }
    }

    /// <summary>Whether the account's Change with this counter is exactly this one.</summary>
    internal static bool HasApplied(Sql sql, AccountHead head, long counter, byte[] signed) =>
        counter >= head.Counter
            ? counter == head.Counter && ObjectHash.Of(signed) == head.Newest
            : Find(sql, head.Id, counter) is { } applied && applied.AsSpan().SequenceEqual(signed);

    internal static void Add(Sql sql, long account, long counter, byte[] signed) =>
        sql.Write(
            $"INSERT INTO changes (id, account, counter, bytes, change) VALUES ({RowKeys.Rising(sql, "changes")}, ?1, ?2, ?3, ?4)",
            account,
            counter,
            (long)signed.Length,
            signed
        );
}
