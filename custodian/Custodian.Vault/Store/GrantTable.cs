using System.Text;

namespace Custodian.Vault.Service.Store;

/// <summary>A grant as it is stored.</summary>
/// <param name="Id">The key of its row.</param>
/// <param name="Account">The key of the owner's row.</param>
/// <param name="Counter">The counter of the Change that brought it.</param>
/// <param name="Reader">The name of the reader's row.</param>
/// <param name="Key">The item's key for the reader; empty once the grant is withdrawn, or expired long ago.</param>
/// <param name="Withdrawal">The withdrawal's JWS; empty while the grant is not withdrawn.</param>
internal sealed record StoredGrant(long Id, long Account, long Counter, byte[] Reader, byte[] Signed, byte[] Key, byte[] Withdrawal)
{
    internal bool IsWithdrawn => Withdrawal.Length > 0;

    /// <summary>Reads the grant. Its signature was checked when it came.</summary>
    internal Grant Read() => Grant.ReadUnverified(Encoding.UTF8.GetString(Signed));
}

/// <summary>The objects that a grant brings.</summary>
/// <param name="OwnAnswer">Empty if the grant comes without an answer.</param>
internal sealed record GrantObjects(byte[] Signed, byte[] Key, byte[] Consent, byte[] OwnConsent, byte[] OwnAnswer)
{
    internal long Bytes => Signed.Length + Key.Length + Consent.Length + OwnConsent.Length + OwnAnswer.Length;
}

/// <summary>The owner's copies of a grant's consent and answer. The answer is empty if there is none.</summary>
internal sealed record OwnCopies(byte[] Consent, byte[] Answer);

/// <summary>The rows of grants.</summary>
internal static class GrantTable
{
    /// <summary>
    /// SQL's condition that the owner's account was not deleted. The first part keeps SQLite from reading the row of each grant that it
    /// skips.
    /// </summary>
    internal const string IsKept =
        "(NOT EXISTS (SELECT 1 FROM removed_accounts) OR NOT EXISTS (SELECT 1 FROM removed_accounts WHERE removed_accounts.id = account))";

    private const string FindOne = "SELECT id, account, counter, reader, signed, key, withdrawal FROM grants WHERE hash = ?1";
    private const string FindAny = "SELECT 1 FROM grants WHERE hash = ?1 UNION ALL SELECT 1 FROM ended_grants WHERE hash = ?1";
    private const string FindHeld =
        "SELECT hash FROM grants WHERE account = ?1 AND attribute = ?2 AND version = ?3 AND withdrawn_counter = 0";

    private const string SumFor = """
        SELECT (SELECT coalesce(sum(bytes), 0) FROM grants WHERE account = ?1 AND reader = ?3)
          + (SELECT coalesce(sum(bytes), 0) FROM ended_grants WHERE owner = ?2 AND reader = ?3)
        """;

    private static string InsertOne(Sql sql) =>
        $"""
            INSERT INTO grants
              (id, account, hash, reader, attribute, version, counter, withdrawn_counter, bytes, signed, consent, own_consent, key, withdrawal)
            VALUES ({RowKeys.Rising(sql, "grants")}, ?1, ?2, ?3, ?4, ?5, ?6, 0, ?7, ?8, ?9, ?10, ?11, ?12)
            """;

    /// <summary>Announces <see cref="Find"/>.</summary>
    internal static void Expect(Sql sql, ObjectHash hash) => sql.Expect(FindOne, hash.ToArray());

    internal static StoredGrant? Find(Sql sql, ObjectHash hash) =>
        sql.ReadFirst(
            FindOne,
            found => new StoredGrant(
                found.Number(0),
                found.Number(1),
                found.Number(2),
                found.Blob(3),
                found.Blob(4),
                found.Blob(5),
                found.Blob(6)
            ),
            hash.ToArray()
        );

    /// <summary>Whether the vault has any of these grants, also from a deleted account.</summary>
    internal static bool HasAny(Sql sql, IEnumerable<ObjectHash> hashes) =>
        hashes.Select(hash => hash.ToArray()).Announced(hash => sql.Expect(FindAny, hash)).Any(hash => sql.Finds(FindAny, hash));

    /// <summary>Null if the account did not give this grant.</summary>
    internal static OwnCopies? FindOwn(Sql sql, long account, ObjectHash hash) =>
        sql.ReadFirst(
            "SELECT own_consent, answer FROM grants LEFT JOIN own_answers USING (id) WHERE hash = ?1 AND account = ?2",
            found => new OwnCopies(found.Blob(0), found.IsNull(1) ? [] : found.Blob(1)),
            hash.ToArray(),
            account
        );

    /// <summary>Reads a column <c>hash</c>.</summary>
    internal static ObjectHash HashOf(byte[] column) => ObjectHash.TryRead(column, out ObjectHash hash) ? hash : default;

    /// <summary>Announces <see cref="ReadHeld"/>.</summary>
    internal static void ExpectHeld(Sql sql, long account, AttributeId itemId, uint version) =>
        sql.Expect(FindHeld, account, itemId.ToArray(), (long)version);

    /// <summary>The grants of a version that are not withdrawn.</summary>
    internal static List<ObjectHash> ReadHeld(Sql sql, long account, AttributeId itemId, uint version) =>
        sql.ReadAll(FindHeld, found => HashOf(found.Blob(0)), account, itemId.ToArray(), (long)version);

    internal static void Insert(Sql sql, long account, long counter, byte[] reader, Grant grant, ObjectHash hash, GrantObjects objects)
    {
        sql.Write(
            InsertOne(sql),
            account,
            hash.ToArray(),
            reader,
            grant.Attribute.ToArray(),
            (long)grant.Version,
            counter,
            objects.Bytes,
            objects.Signed,
            objects.Consent,
            objects.OwnConsent,
            objects.Key,
            Array.Empty<byte>()
        );
        if (objects.OwnAnswer.Length > 0)
        {
            sql.Write("INSERT INTO own_answers (id, answer) SELECT id, ?2 FROM grants WHERE hash = ?1", hash.ToArray(), objects.OwnAnswer);
        }
    }

    /// <summary>How many grants a reader has received, withdrawn ones included.</summary>
    internal static long CountFor(Sql sql, byte[] reader) =>
        sql.Number($"SELECT count(*) FROM grants WHERE reader = ?1 AND {IsKept}", reader);

    /// <summary>How much an owner has ever granted to each of some readers, in bytes. The person's deleted accounts count, too.</summary>
    internal static IEnumerable<long> BytesFor(Sql sql, AccountHead owner, IEnumerable<byte[]> readers) =>
        readers
            .Announced(reader => sql.Expect(SumFor, owner.Id, owner.Row, reader))
            .Select(reader => sql.Number(SumFor, owner.Id, owner.Row, reader));

    /// <summary>Ends a grant: deletes the reader's key, and keeps both consents as proof.</summary>
    internal static void Withdraw(Sql sql, long id, long counter, byte[] withdrawal) =>
        sql.Write(
            "UPDATE grants SET bytes = bytes - length(key) + length(?2), key = ?4, withdrawal = ?2, withdrawn_counter = ?3 WHERE id = ?1",
            id,
            withdrawal,
            counter,
            Array.Empty<byte>()
        );
}
