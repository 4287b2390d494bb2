namespace Custodian.Server.Notices;

/// <summary>The tables of addresses, and of the notices that wait.</summary>
/// <remarks>
/// <para>In <c>notice_addresses</c>, <c>account</c> is the name of the main account's row, and <c>place</c> its set or vault.
/// <c>address</c> is sealed. <c>tag</c> is a keyed hash of it, for counting the accounts that add it. <c>ends_ms</c> is 0 for never.</para>
/// <para><c>notice_mails</c> has one row for each address, kind and <c>topic</c>, which is a sheet's number or 0.
/// <c>events</c> counts what its next mail tells of, and
/// <c>due_ms</c> is the earliest time for that mail. After a mail, the row stays for a day with no events, so that the next one waits.
/// The mail of a merged kind takes along the events of the address's other such rows, also of those that are not due.
/// <c>tries</c> counts the failures since the last mail. It is -1 while the mail server says that the address does not exist.</para>
/// <para><c>notice_webhooks</c> has one row for each event. <c>body</c> is sealed, and <c>name</c> is its <c>webhook-id</c>.</para>
/// </remarks>
internal static class NoticeTables
{
    /// <summary>A part of each program's migration for SQLite.</summary>
    internal const string Script = """
        CREATE TABLE notice_addresses (
          id INTEGER PRIMARY KEY,
          account BLOB NOT NULL,
          place TEXT NOT NULL,
          address BLOB NOT NULL,
          tag BLOB NOT NULL,
          language TEXT NOT NULL,
          added_ms INTEGER NOT NULL,
          is_removed INTEGER NOT NULL,
          ends_ms INTEGER NOT NULL
        ) STRICT;
        CREATE TABLE notice_mails (
          id INTEGER PRIMARY KEY,
          address INTEGER NOT NULL,
          kind INTEGER NOT NULL,
          topic INTEGER NOT NULL,
          events INTEGER NOT NULL,
          first_ms INTEGER NOT NULL,
          last_ms INTEGER NOT NULL,
          until_ms INTEGER NOT NULL,
          due_ms INTEGER NOT NULL,
          tries INTEGER NOT NULL
        ) STRICT;
        CREATE TABLE notice_webhooks (
          id INTEGER PRIMARY KEY,
          place TEXT NOT NULL,
          name TEXT NOT NULL,
          body BLOB NOT NULL,
          stored_ms INTEGER NOT NULL,
          due_ms INTEGER NOT NULL,
          tries INTEGER NOT NULL
        ) STRICT;
        CREATE INDEX notice_addresses_of_account ON notice_addresses (account);
        CREATE INDEX notice_addresses_of_tag ON notice_addresses (tag, added_ms);
        CREATE INDEX notice_addresses_of_end ON notice_addresses (ends_ms) WHERE ends_ms > 0;
        CREATE UNIQUE INDEX notice_mails_of_address ON notice_mails (address, kind, topic);
        CREATE INDEX notice_mails_of_time ON notice_mails (due_ms);
        CREATE INDEX notice_webhooks_of_time ON notice_webhooks (place, due_ms);
        """;

    /// <summary>The same for PostgreSQL.</summary>
    internal static readonly string PostgresScript = Script
        .Replace("INTEGER", "BIGINT", StringComparison.Ordinal)
        .Replace("BLOB", "BYTEA", StringComparison.Ordinal)
        .Replace(" STRICT", "", StringComparison.Ordinal);
}
