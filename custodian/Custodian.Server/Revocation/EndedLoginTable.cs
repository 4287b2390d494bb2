using Custodian.Server.Data;
using Custodian.Server.Tokens;

namespace Custodian.Server.Revocation;

/// <summary>A person whose logins from before a time are ended.</summary>
/// <param name="Id">The key of the row.</param>
/// <param name="Time">The <c>iat</c> of the oldest login that still counts, or its <c>auth_time</c>.</param>
internal sealed record EndedLogin(long Id, byte[] Person, long Time, bool IsAuthentication);

/// <summary>The rows of ended logins. A person has one for <c>iat</c>, and may have one for <c>auth_time</c>.</summary>
/// <remarks>
/// <para>Each write gives its row a key above all others, and at least the time in Unix ms. So a replica finds what is new behind the last
/// key that it has read, even after the database was put back.</para>
/// <para>The row for <c>auth_time</c> has a zero byte after the person's name, and 2^32 added to its time. So it is never deleted as
/// old.</para>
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

    private const int NameSize = 32;
    private const long AuthenticationBase = 1L << 32;

    /// <summary>
    /// Stores an ending, unless the person has one that is as new. Deletes a page of the endings that no valid login is older than.
    /// </summary>
    /// <returns>Whether it changed anything.</returns>
    internal static bool TryAdd(Sql sql, byte[] person, long issued, long nowMs)
    {
        bool isNew = TryRaise(sql, person, issued, nowMs);
        if (isNew)
        {
            sql.Run(
                $"DELETE FROM ended_logins WHERE id IN (SELECT id FROM ended_logins WHERE issued_s < ?1 LIMIT {PageSize})",
                issued - EndedLogins.KeptSeconds
            );
        }

        return isNew;
    }

    /// <summary>Stores the <c>auth_time</c> of an ending, unless the person has one that is as new.</summary>
    /// <returns>Whether it changed anything.</returns>
    internal static bool TryAddAuthentication(Sql sql, byte[] person, long authenticated, long nowMs) =>
        TryRaise(sql, [.. person, 0], AuthenticationBase + authenticated, nowMs);

    /// <summary>A page of the rows behind a key, without those that no server writes.</summary>
    internal static List<EndedLogin> ReadBehind(Sql sql, long id) =>
        sql.ReadAll(
            $"""
            SELECT id, person, issued_s FROM ended_logins
            WHERE id > ?1 AND (
              length(person) = {NameSize} AND issued_s BETWEEN 0 AND {uint.MaxValue}
              OR length(person) = {NameSize + 1} AND issued_s BETWEEN {AuthenticationBase} AND {AuthenticationBase + uint.MaxValue}
            ) ORDER BY id LIMIT {PageSize}
            """,
            found => Decode(found.Number(0), found.Blob(1), found.Number(2)),
            id
        );

    private static EndedLogin Decode(long id, byte[] name, long time) =>
        new(id, name[..NameSize], time % AuthenticationBase, IsAuthentication: name.Length > NameSize);

    private static bool TryRaise(Sql sql, byte[] name, long time, long nowMs) =>
        sql.Finds(
            """
            INSERT INTO ended_logins (id, person, issued_s)
            VALUES (coalesce((SELECT max(id) + 1 FROM ended_logins WHERE id >= ?3), ?3), ?1, ?2)
            ON CONFLICT (person) DO UPDATE SET id = excluded.id, issued_s = ?2 WHERE ended_logins.issued_s < ?2 RETURNING id
            """,
            name,
            time,
            nowMs
        );
}
