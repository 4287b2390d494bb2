using Custodian.Server.Data;
using Custodian.Server.Tokens;

namespace Custodian.Server.Revocation;

/// <summary>A person whose logins from before a time are ended.</summary>
/// <param name="Id">The key of the row.</param>
/// <param name="Issued">The <c>iat</c> of the oldest login that still counts.</param>
internal sealed record EndedLogin(long Id, byte[] Person, long Issued);

/// <summary>The rows of ended logins: one for each person.</summary>
/// <remarks>
/// <para>Each write gives its row a key above all others, and at least the time in Unix ms. So a replica finds what is new behind the last
/// key that it has read, even after the database was put back.</para>
/// <para>The rows have no MAC. It could not show that a row was removed, and a forged row can only refuse logins.</para>
/// </remarks>
internal static class EndedLoginTable
{
    /// <summary>A part of each program's migration for SQLite.</summary>
    internal const string Script = """
        CREATE TABLE ended_logins (
          id INTEGER PRIMARY KEY,
          person BLOB NOT NULL UNIQUE,
          issued_s INTEGER NOT NULL
        ) STRICT;
        CREATE INDEX ended_logins_of_time ON ended_logins (issued_s);
        """;

    /// <summary>The same for PostgreSQL.</summary>
    internal const string PostgresScript = """
        CREATE TABLE ended_logins (
          id BIGINT PRIMARY KEY,
          person BYTEA NOT NULL UNIQUE,
          issued_s BIGINT NOT NULL
        );
        CREATE INDEX ended_logins_of_time ON ended_logins (issued_s);
        """;

    internal const int PageSize = 1000;

    /// <summary>
    /// Stores an ending, unless the person has one that is as new. Deletes a page of the endings that no valid login is older than.
    /// </summary>
    /// <returns>Whether it changed anything.</returns>
    internal static bool TryAdd(Sql sql, byte[] person, long issued, long nowMs)
    {
        bool isNew = sql.Finds(
            """
            INSERT INTO ended_logins (id, person, issued_s)
            VALUES (coalesce((SELECT max(id) + 1 FROM ended_logins WHERE id >= ?3), ?3), ?1, ?2)
            ON CONFLICT (person) DO UPDATE SET id = excluded.id, issued_s = ?2 WHERE ended_logins.issued_s < ?2 RETURNING id
            """,
            person,
            issued,
            nowMs
        );
        if (isNew)
        {
            sql.Run(
                $"DELETE FROM ended_logins WHERE id IN (SELECT id FROM ended_logins WHERE issued_s < ?1 LIMIT {PageSize})",
                issued - EndedLogins.KeptSeconds
            );
        }

        return isNew;
    }

    /// <summary>A page of the rows behind a key, without those that no server writes.</summary>
    internal static List<EndedLogin> ReadBehind(Sql sql, long id) =>
        sql.ReadAll(
            $"""
            SELECT id, person, issued_s FROM ended_logins
            WHERE id > ?1 AND length(person) = 32 AND issued_s BETWEEN 0 AND {uint.MaxValue} ORDER BY id LIMIT {PageSize}
            """,
            found => new EndedLogin(found.Number(0), found.Blob(1), found.Number(2)),
            id
        );
}
