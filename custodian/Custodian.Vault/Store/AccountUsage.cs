namespace Custodian.Vault.Service.Store;

/// <summary>How much an account has. The quotas limit this.</summary>
internal static class AccountUsage
{
    /// <summary>The size of its contents, objects and Changes, and of what remains of the person's deleted accounts.</summary>
    private const string Bytes = """
        (SELECT coalesce(sum(bytes), 0) FROM versions WHERE account = ?1)
        + (SELECT coalesce(sum(bytes), 0) FROM grants WHERE account = ?1)
        + (SELECT coalesce(sum(bytes), 0) FROM changes WHERE account = ?1)
        + (SELECT coalesce(sum(bytes), 0) FROM ended_grants WHERE owner = ?2)
        """;

    private const string Counts = $"""
        SELECT {Bytes},
          (SELECT count(DISTINCT attribute) FROM versions WHERE account = ?1),
          (SELECT count(*) FROM versions WHERE account = ?1),
          (SELECT count(*) FROM grants WHERE account = ?1 AND withdrawn_counter = 0)
        """;

    /// <summary>One Change can replace the objects of all versions, and those of all grants that are not withdrawn.</summary>
    private const string FindIrreplaceable = """
        SELECT 1 WHERE (SELECT sum(bytes - size) FROM versions WHERE account = ?1) > ?2
        OR (SELECT sum(bytes) FROM grants WHERE account = ?1 AND withdrawn_counter = 0) > ?2
        """;

    /// <inheritdoc cref="Bytes"/>
    internal static long BytesOf(Sql sql, AccountHead head) => sql.Number($"SELECT {Bytes}", head.LiveId, head.Row);

    /// <summary>Its size, and how many items, versions and grants it has. Withdrawn grants count only for the size.</summary>
    internal static (long Bytes, long Attributes, long Versions, long Grants) Read(Sql sql, AccountHead head) =>
        sql.ReadAll(Counts, found => (found.Number(0), found.Number(1), found.Number(2), found.Number(3)), head.LiveId, head.Row)[0];

    /// <summary>Whether the account has more than it may have.</summary>
    internal static bool Exceeds(Sql sql, AccountHead head, Quotas quotas)
    {
        (long bytes, long items, long versions, long grants) = Read(sql, head);
        return bytes > quotas.AccountBytes
            || items > quotas.Attributes
            || versions > ChangeLength.MostVersions
            || grants > ChangeLength.MostGrants
            || (bytes > Quotas.ReplaceableBytes && sql.Finds(FindIrreplaceable, head.Id, Quotas.ReplaceableBytes));
    }
}
