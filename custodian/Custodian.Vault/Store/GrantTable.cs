using System.Text;

namespace Custodian.Vault.Service.Store;

/// <summary>A grant as it is stored.</summary>
/// <param name="Id">The key of its row.</param>
/// <param name="Account">The key of the owner's row.</param>
/// <param name="Counter">The counter of the Change that brought it.</param>
/// <param name="Reader">The name of the reader's row.</param>
/// <param name="Key">The attribute's key for the reader; empty once the grant is withdrawn.</param>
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
    /// SQL's condition that the owner's account was not deleted. The first part keeps SQLite from reading the row of each grant that it skips.
    /// </summary>
    internal const string IsKept = "(NOT EXISTS (SELECT 1 FROM removed_accounts) OR account NOT IN (SELECT id FROM removed_accounts))";

    internal static StoredGrant? Find(Sql sql, ObjectHash hash) =>
        sql.ReadFirst(
            "SELECT id, account, counter, reader, signed, key, withdrawal FROM grants WHERE hash = ?1",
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

    /// <summary>Null if the account did not give this grant.</summary>
    internal static OwnCopies? FindOwn(Sql sql, long account, ObjectHash hash) =>
        sql.ReadFirst(
            "SELECT own_consent, ifnull(answer, x'') FROM grants LEFT JOIN own_answers USING (id) WHERE hash = ?1 AND account = ?2",
            found => new OwnCopies(found.Blob(0), found.Blob(1)),
            hash.ToArray(),
            account
        );

    /// <summary>Reads a column <c>hash</c>.</summary>
    internal static ObjectHash HashOf(byte[] column) => ObjectHash.TryRead(column, out ObjectHash hash) ? hash : default;

    /// <summary>The grants of a version that are not withdrawn.</summary>
    internal static List<ObjectHash> ReadHeld(Sql sql, long account, AttributeId attribute, uint version) =>
        sql.ReadAll(
            "SELECT hash FROM grants WHERE account = ?1 AND attribute = ?2 AND version = ?3 AND withdrawn_counter = 0",
            found => HashOf(found.Blob(0)),
            account,
            attribute.ToArray(),
            (long)version
        );

    internal static void Insert(Sql sql, long account, long counter, byte[] reader, Grant grant, ObjectHash hash, GrantObjects objects)
    {
        long id = sql.Write(
            """
            INSERT INTO grants
              (account, hash, reader, attribute, version, counter, withdrawn_counter, bytes, signed, consent, own_consent, key, withdrawal)
            VALUES (?1, ?2, ?3, ?4, ?5, ?6, 0, ?7, ?8, ?9, ?10, ?11, x'')
            """,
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
            objects.Key
        );
        if (objects.OwnAnswer.Length > 0)
        {
            sql.Write("INSERT INTO own_answers (id, answer) VALUES (?1, ?2)", id, objects.OwnAnswer);
        }
    }

    /// <summary>How many grants of an account are not withdrawn.</summary>
    internal static long CountHeld(Sql sql, long account) =>
        sql.Number("SELECT count(*) FROM grants WHERE account = ?1 AND withdrawn_counter = 0", account);

    /// <summary>How many grants a reader has received, withdrawn ones included.</summary>
    internal static long CountFor(Sql sql, byte[] reader) =>
        sql.Number($"SELECT count(*) FROM grants WHERE reader = ?1 AND {IsKept}", reader);

    /// <summary>How much an account has ever granted to one reader, in bytes.</summary>
    internal static long BytesFor(Sql sql, long account, byte[] reader) =>
        sql.Number("SELECT ifnull(sum(bytes), 0) FROM grants WHERE account = ?1 AND reader = ?2", account, reader);

    /// <summary>Ends a grant: deletes the reader's key, and keeps both consents as proof.</summary>
    internal static void Withdraw(Sql sql, long id, long counter, byte[] withdrawal) =>
        sql.Write(
            "UPDATE grants SET bytes = bytes - length(key) + length(?2), key = x'', withdrawal = ?2, withdrawn_counter = ?3 WHERE id = ?1",
            id,
            withdrawal,
            counter
        );
}
