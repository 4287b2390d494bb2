using System.Collections.Immutable;
using Custodian.Server.Notices;
using Custodian.Server.Revocation;
using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Service.Store;

/// <summary>The tables of a vault, as a list of migrations from an empty file to the newest schema.</summary>
/// <remarks>
/// <para>Objects are stored exactly as received, because hashes and signatures cover these bytes. A row that came with a Change has the
/// Change's <c>counter</c>, so that a device can ask for newer rows. <c>bytes</c> is the size that the row counts for the quota, its file
/// included.</para>
/// <para><c>row</c>, <c>reader</c>, <c>owner</c> and <c>asker</c> are names of accounts (<see cref="AccountRows"/>). An account that was
/// deleted keeps its row with the counter, so that nobody can replay its old Changes. <c>restored_counter</c> is the counter that the
/// account had when the vault was last restored, or when EndLogins paused it. A Change that keeps the pause raises it. The account's
/// grants count again once its counter is higher.</para>
/// <para><c>uploads.file</c> and <c>versions.file</c> name files of <see cref="ContentFolder"/>. <c>removals</c> lists files to delete: a
/// crash after the commit only delays that. In the same way, <c>removed_accounts</c> lists deleted accounts that still have rows in other
/// tables (<see cref="AccountRemoval"/>).</para>
/// <para><c>log.account</c> is the first eight bytes of the account's name.</para>
/// <para><c>restoration</c> says since when a restored database lacks changes. <c>safe_checkpoint</c> is the newest checkpoint that the
/// witnesses have cosigned. Both tables have the same columns as those of a node.</para>
/// <para><c>grant_events</c> has what the call Received tells. <c>number</c> counts the events of one reader, and <c>readers.newest</c> keeps
/// it from being used twice. <c>first</c> is the number of the first event in the same group, and <c>entry</c> a key of <c>log</c>.
/// <c>ended_grants</c> has the grants of deleted accounts (<see cref="EndedGrantTable"/>). A row of <c>own_answers</c> counts in the
/// <c>bytes</c> of its grant, and is deleted with it.</para>
/// <para><c>slots.hash</c> is a slot's id (<see cref="SlotTable"/>), and <c>kind</c> a <see cref="SlotKind"/>. <c>pass_key</c> is the hash of
/// a pass's public key, and else empty. Slots do not count for the quota: an account has few.</para>
/// <para><c>indexes.list</c> is an account's index of folders, and <c>hash</c> its SHA-256. It does not count for the quota either.</para>
/// </remarks>
internal static class VaultSchema
{
    /// <summary>The first schema with the tables <c>restoration</c> and <c>safe_checkpoint</c>.</summary>
    internal const int WithRestoration = 2;

    /// <summary>The first schema with the table <c>grant_events</c>.</summary>
    internal const int WithGrantEvents = 5;

    /// <summary>The first schema with the columns <c>slots.kind</c> and <c>slots.pass_key</c>.</summary>
    internal const int WithSlotKinds = 7;

    /// <summary>The first schema with the <see cref="TabHalfTable"/>.</summary>
    internal const int WithTabHalves = 7;

    /// <summary>The first schema with the <see cref="SuspensionColumn"/>.</summary>
    internal const int WithSuspensions = 7;

    /// <summary>All migrations in order.</summary>
    internal static ImmutableArray<Migration> Migrations { get; } =
    [
        new(
            1,
            """
            CREATE TABLE vault (
              id INTEGER PRIMARY KEY CHECK (id = 1),
              vault_id TEXT NOT NULL,
              row_key BLOB NOT NULL,
              created_ms INTEGER NOT NULL,
              copied_ms INTEGER NOT NULL
            ) STRICT;
            CREATE TABLE accounts (
              id INTEGER PRIMARY KEY,
              row BLOB NOT NULL UNIQUE,
              counter INTEGER NOT NULL,
              newest BLOB NOT NULL,
              keys BLOB NOT NULL,
              keys_change INTEGER NOT NULL,
              reset_ms INTEGER NOT NULL,
              restored_counter INTEGER NOT NULL DEFAULT 0
            ) STRICT;
            CREATE TABLE changes (
              id INTEGER PRIMARY KEY,
              account INTEGER NOT NULL REFERENCES accounts (id),
              counter INTEGER NOT NULL,
              bytes INTEGER NOT NULL,
              change BLOB NOT NULL
            ) STRICT;
            CREATE INDEX changes_of_account ON changes (account, counter, bytes);
            CREATE TABLE keyrings (
              id INTEGER PRIMARY KEY,
              account INTEGER NOT NULL REFERENCES accounts (id),
              counter INTEGER NOT NULL,
              is_former INTEGER NOT NULL,
              keyring BLOB NOT NULL
            ) STRICT;
            CREATE INDEX keyrings_of_account ON keyrings (account, counter);
            CREATE TABLE versions (
              id INTEGER PRIMARY KEY,
              account INTEGER NOT NULL REFERENCES accounts (id),
              attribute BLOB NOT NULL,
              version INTEGER NOT NULL,
              counter INTEGER NOT NULL,
              bytes INTEGER NOT NULL,
              size INTEGER NOT NULL,
              content BLOB NOT NULL,
              file TEXT NOT NULL UNIQUE,
              manifest BLOB NOT NULL,
              card BLOB NOT NULL,
              key BLOB NOT NULL
            ) STRICT;
            CREATE INDEX versions_of_account ON versions (account, attribute, version, bytes);
            CREATE INDEX versions_of_content ON versions (account, content);
            CREATE INDEX versions_of_change ON versions (account, counter);
            CREATE TABLE grants (
              id INTEGER PRIMARY KEY,
              account INTEGER NOT NULL REFERENCES accounts (id),
              hash BLOB NOT NULL UNIQUE,
              reader BLOB NOT NULL,
              attribute BLOB NOT NULL,
              version INTEGER NOT NULL,
              counter INTEGER NOT NULL,
              withdrawn_counter INTEGER NOT NULL,
              bytes INTEGER NOT NULL,
              signed BLOB NOT NULL,
              consent BLOB NOT NULL,
              own_consent BLOB NOT NULL,
              key BLOB NOT NULL,
              withdrawal BLOB NOT NULL
            ) STRICT;
            CREATE INDEX grants_of_account ON grants (account, counter, withdrawn_counter, bytes);
            CREATE INDEX grants_of_version ON grants (account, attribute, version);
            CREATE INDEX grants_of_reader ON grants (reader);
            CREATE INDEX grants_of_pair ON grants (account, reader, bytes);
            CREATE TABLE reads (
              id INTEGER PRIMARY KEY,
              reader BLOB NOT NULL,
              read BLOB NOT NULL,
              logged_ms INTEGER NOT NULL
            ) STRICT;
            CREATE UNIQUE INDEX reads_of_reader ON reads (reader, read);
            CREATE TABLE asks (
              id INTEGER PRIMARY KEY,
              ask_id BLOB NOT NULL,
              owner BLOB NOT NULL,
              asker BLOB NOT NULL,
              asked_ms INTEGER NOT NULL,
              ask BLOB NOT NULL
            ) STRICT;
            CREATE INDEX asks_of_owner ON asks (owner, asker);
            CREATE TABLE uploads (
              id INTEGER PRIMARY KEY,
              row BLOB NOT NULL,
              hash BLOB NOT NULL,
              size INTEGER NOT NULL,
              file TEXT NOT NULL UNIQUE,
              started_ms INTEGER NOT NULL,
              is_whole INTEGER NOT NULL
            ) STRICT;
            CREATE UNIQUE INDEX uploads_of_account ON uploads (row, hash);
            CREATE TABLE removals (
              id INTEGER PRIMARY KEY,
              file TEXT NOT NULL UNIQUE
            ) STRICT;
            CREATE TABLE log (
              id INTEGER PRIMARY KEY,
              account INTEGER NOT NULL,
              entry BLOB NOT NULL
            ) STRICT;
            CREATE INDEX log_of_account ON log (account, id);
            CREATE TABLE log_blocks (
              id INTEGER PRIMARY KEY,
              hash BLOB NOT NULL
            ) STRICT;
            CREATE TABLE log_checkpoint (
              id INTEGER PRIMARY KEY CHECK (id = 1),
              note TEXT NOT NULL
            ) STRICT;
            """
        ),
        new(
            2,
            """
            CREATE TABLE restoration (
              id INTEGER PRIMARY KEY CHECK (id = 1),
              copied_ms INTEGER NOT NULL,
              behind_ms INTEGER NOT NULL,
              accepted_ms INTEGER NOT NULL
            ) STRICT;
            CREATE TABLE safe_checkpoint (
              id INTEGER PRIMARY KEY CHECK (id = 1),
              note TEXT NOT NULL
            ) STRICT;
            """
        ),
        new(
            3,
            """
            CREATE TABLE removed_accounts (
              id INTEGER PRIMARY KEY REFERENCES accounts (id)
            ) STRICT;
            """
        ),
        new(
            4,
            """
            CREATE TABLE confirmations (
              id INTEGER PRIMARY KEY REFERENCES accounts (id),
              list BLOB NOT NULL
            ) STRICT;
            """
        ),
        new(
            5,
            """
            CREATE TABLE readers (
              id INTEGER PRIMARY KEY,
              row BLOB NOT NULL UNIQUE,
              newest INTEGER NOT NULL
            ) STRICT;
            CREATE TABLE grant_events (
              id INTEGER PRIMARY KEY,
              reader INTEGER NOT NULL REFERENCES readers (id),
              number INTEGER NOT NULL,
              first INTEGER NOT NULL,
              kind INTEGER NOT NULL,
              hash BLOB NOT NULL,
              time_ms INTEGER NOT NULL,
              entry INTEGER NOT NULL,
              grant_id BLOB NOT NULL,
              new_signing TEXT NOT NULL
            ) STRICT;
            CREATE UNIQUE INDEX grant_events_of_reader ON grant_events (reader, number);
            CREATE INDEX grant_events_of_grant ON grant_events (hash);
            CREATE INDEX grant_events_of_id ON grant_events (reader, grant_id) WHERE grant_id <> x'';
            CREATE TABLE ended_grants (
              id INTEGER PRIMARY KEY,
              hash BLOB NOT NULL UNIQUE,
              owner BLOB NOT NULL,
              reader BLOB NOT NULL,
              bytes INTEGER NOT NULL,
              deleted_ms INTEGER NOT NULL,
              signed BLOB NOT NULL,
              consent BLOB NOT NULL,
              withdrawal BLOB NOT NULL
            ) STRICT;
            CREATE INDEX ended_grants_of_pair ON ended_grants (owner, reader, bytes);
            CREATE INDEX ended_grants_of_time ON ended_grants (deleted_ms);
            CREATE TABLE own_answers (
              id INTEGER PRIMARY KEY REFERENCES grants (id) ON DELETE CASCADE,
              answer BLOB NOT NULL
            ) STRICT;
            CREATE INDEX asks_of_id ON asks (ask_id);
            """,
            VaultPostgresTables.Schema5
        ),
        new(
            6,
            """
            CREATE TABLE slots (
              id INTEGER PRIMARY KEY,
              account INTEGER NOT NULL REFERENCES accounts (id),
              hash BLOB NOT NULL,
              counter INTEGER NOT NULL,
              slot BLOB NOT NULL
            ) STRICT;
            CREATE UNIQUE INDEX slots_of_account ON slots (account, hash);
            """,
            VaultPostgresTables.Step6
        ),
        new(
            7,
            $"""
            ALTER TABLE slots ADD COLUMN kind INTEGER NOT NULL DEFAULT 0;
            ALTER TABLE slots ADD COLUMN pass_key BLOB NOT NULL DEFAULT x'';
            ALTER TABLE accounts ADD COLUMN reminded_ms INTEGER NOT NULL DEFAULT 0;
            ALTER TABLE accounts ADD COLUMN suspended_ms INTEGER NOT NULL DEFAULT 0;
            CREATE TABLE indexes (
              id INTEGER PRIMARY KEY REFERENCES accounts (id),
              hash BLOB NOT NULL,
              list BLOB NOT NULL
            ) STRICT;
            CREATE TABLE tab_halves (
              id INTEGER PRIMARY KEY,
              row BLOB NOT NULL,
              name BLOB NOT NULL,
              half BLOB NOT NULL,
              ends_ms INTEGER NOT NULL
            ) STRICT;
            CREATE UNIQUE INDEX tab_halves_of_person ON tab_halves (row, name);
            CREATE INDEX tab_halves_of_time ON tab_halves (ends_ms);
            {EndedLoginTable.Script}
            {NoticeTables.Script}
            """,
            VaultPostgresTables.Step7
        ),
    ];

    /// <summary>The schema of this program. Its application_id is "CUSV".</summary>
    internal static Schema Current { get; } = new(0x43555356, Migrations, "is a database of another program, or is damaged");

    /// <summary>Upgrades a database to the newest schema. The grants that it has get their events in the same transaction.</summary>
    /// <exception cref="StorageException">The database has a newer schema than this program.</exception>
    internal static void Upgrade(Sql sql)
    {
        // The first schema on PostgreSQL has the events already.
        GrantEventUpgrade? events = !sql.IsShared && sql.SchemaVersion is > 0 and < WithGrantEvents ? GrantEventUpgrade.ReadLog(sql) : null;
        Current.Upgrade(sql, step =>
        {
            if (step == WithGrantEvents)
            {
                events?.Write(sql);
            }
        });
    }
}
