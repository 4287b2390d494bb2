using Custodian.Server.Notices;
using Custodian.Server.Revocation;

namespace Custodian.Vault.Service.Store;

/// <summary>The tables of a vault in PostgreSQL. <see cref="VaultSchema"/> explains their columns.</summary>
/// <remarks>
/// <para>They have the same columns as in SQLite. Only <see cref="LogKeyTable"/> and <see cref="UnreferencedObjectTable"/> are new.</para>
/// <para>There are more indexes. PostgreSQL does not end each index with the row's key, as SQLite does. And a search through a whole table
/// would keep all replicas waiting for the lock.</para>
/// <para>Most accounts have few rows. So any index that begins with the account seems as good to the planner as the right one, and each
/// item of a large account would read all its rows. Two measures prevent that. A condition <c>IS NOT NULL</c> keeps an index from queries
/// that do not compare this column. And <c>n_distinct</c> makes the planner expect a hundred rows for each value, or one in the log.</para>
/// </remarks>
internal static class VaultPostgresTables
{
    /// <summary>Makes all tables of schema 5. A table comes after those that it refers to.</summary>
    internal const string Schema5 = $"""
        CREATE TABLE vault (
          id BIGINT PRIMARY KEY CHECK (id = 1),
          vault_id TEXT NOT NULL,
          row_key BYTEA NOT NULL,
          created_ms BIGINT NOT NULL,
          copied_ms BIGINT NOT NULL
        );
        CREATE TABLE accounts (
          id BIGINT PRIMARY KEY,
          row BYTEA NOT NULL UNIQUE,
          counter BIGINT NOT NULL,
          newest BYTEA NOT NULL,
          keys BYTEA NOT NULL,
          keys_change BIGINT NOT NULL,
          reset_ms BIGINT NOT NULL,
          restored_counter BIGINT NOT NULL DEFAULT 0
        );
        CREATE INDEX accounts_of_reset ON accounts (reset_ms) WHERE reset_ms <> 0;
        CREATE TABLE changes (
          id BIGINT PRIMARY KEY,
          account BIGINT NOT NULL REFERENCES accounts (id),
          counter BIGINT NOT NULL,
          bytes BIGINT NOT NULL,
          change BYTEA NOT NULL
        );
        CREATE INDEX changes_of_account ON changes (account, counter, bytes);
        CREATE TABLE keyrings (
          id BIGINT PRIMARY KEY,
          account BIGINT NOT NULL REFERENCES accounts (id),
          counter BIGINT NOT NULL,
          is_former BIGINT NOT NULL,
          keyring BYTEA NOT NULL
        );
        CREATE INDEX keyrings_of_account ON keyrings (account, counter);
        CREATE TABLE versions (
          id BIGINT PRIMARY KEY,
          account BIGINT NOT NULL REFERENCES accounts (id),
          attribute BYTEA NOT NULL,
          version BIGINT NOT NULL,
          counter BIGINT NOT NULL,
          bytes BIGINT NOT NULL,
          size BIGINT NOT NULL,
          content BYTEA NOT NULL,
          file TEXT COLLATE "C" NOT NULL UNIQUE,
          manifest BYTEA NOT NULL,
          card BYTEA NOT NULL,
          key BYTEA NOT NULL
        );
        CREATE INDEX versions_of_account ON versions (account, attribute, version, bytes);
        CREATE INDEX versions_of_content ON versions (account, content) WHERE content IS NOT NULL;
        CREATE INDEX versions_of_change ON versions (account, counter, id) WHERE counter IS NOT NULL;
        ALTER TABLE versions ALTER account SET (n_distinct = -0.01);
        CREATE TABLE grants (
          id BIGINT PRIMARY KEY,
          account BIGINT NOT NULL REFERENCES accounts (id),
          hash BYTEA NOT NULL UNIQUE,
          reader BYTEA NOT NULL,
          attribute BYTEA NOT NULL,
          version BIGINT NOT NULL,
          counter BIGINT NOT NULL,
          withdrawn_counter BIGINT NOT NULL,
          bytes BIGINT NOT NULL,
          signed BYTEA NOT NULL,
          consent BYTEA NOT NULL,
          own_consent BYTEA NOT NULL,
          key BYTEA NOT NULL,
          withdrawal BYTEA NOT NULL
        );
        CREATE INDEX grants_of_account ON grants (account, counter, withdrawn_counter, bytes);
        CREATE INDEX grants_of_withdrawal ON grants (account, withdrawn_counter) WHERE withdrawn_counter IS NOT NULL;
        CREATE INDEX grants_of_version ON grants (account, attribute, version) WHERE attribute IS NOT NULL;
        CREATE INDEX grants_of_reader ON grants (reader, id);
        CREATE INDEX grants_of_pair ON grants (account, reader, bytes) WHERE reader IS NOT NULL;
        ALTER TABLE grants ALTER account SET (n_distinct = -0.01), ALTER reader SET (n_distinct = -0.01);
        CREATE TABLE reads (
          id BIGINT PRIMARY KEY,
          reader BYTEA NOT NULL,
          read BYTEA NOT NULL,
          logged_ms BIGINT NOT NULL
        );
        CREATE UNIQUE INDEX reads_of_reader ON reads (reader, read);
        CREATE INDEX reads_of_time ON reads (logged_ms);
        CREATE TABLE asks (
          id BIGINT PRIMARY KEY,
          ask_id BYTEA NOT NULL,
          owner BYTEA NOT NULL,
          asker BYTEA NOT NULL,
          asked_ms BIGINT NOT NULL,
          ask BYTEA NOT NULL
        );
        CREATE INDEX asks_of_owner ON asks (owner, asker);
        CREATE INDEX asks_of_id ON asks (ask_id);
        CREATE INDEX asks_of_time ON asks (asked_ms);
        ALTER TABLE asks ALTER owner SET (n_distinct = -0.01);
        CREATE TABLE uploads (
          id BIGINT PRIMARY KEY,
          row BYTEA NOT NULL,
          hash BYTEA NOT NULL,
          size BIGINT NOT NULL,
          file TEXT COLLATE "C" NOT NULL UNIQUE,
          started_ms BIGINT NOT NULL,
          is_whole BIGINT NOT NULL
        );
        CREATE UNIQUE INDEX uploads_of_account ON uploads (row, hash);
        CREATE INDEX uploads_of_time ON uploads (started_ms) WHERE started_ms IS NOT NULL;
        CREATE TABLE removals (
          id BIGINT PRIMARY KEY,
          file TEXT COLLATE "C" NOT NULL UNIQUE
        );
        CREATE TABLE unnamed_objects (
          file TEXT COLLATE "C" PRIMARY KEY,
          since_ms BIGINT NOT NULL
        );
        CREATE INDEX unnamed_objects_of_time ON unnamed_objects (since_ms);
        CREATE TABLE log (
          id BIGINT PRIMARY KEY,
          account BIGINT NOT NULL,
          entry BYTEA NOT NULL
        );
        CREATE INDEX log_of_account ON log (account, id);
        ALTER TABLE log ALTER account SET (n_distinct = -1);
        CREATE TABLE log_blocks (
          id BIGINT PRIMARY KEY,
          hash BYTEA NOT NULL
        );
        CREATE TABLE log_checkpoint (
          id BIGINT PRIMARY KEY CHECK (id = 1),
          note TEXT NOT NULL
        );
        CREATE TABLE log_key (
          id BIGINT PRIMARY KEY CHECK (id = 1),
          public_key TEXT NOT NULL
        );
        CREATE TABLE restoration (
          id BIGINT PRIMARY KEY CHECK (id = 1),
          copied_ms BIGINT NOT NULL,
          behind_ms BIGINT NOT NULL,
          accepted_ms BIGINT NOT NULL
        );
        CREATE TABLE safe_checkpoint (
          id BIGINT PRIMARY KEY CHECK (id = 1),
          note TEXT NOT NULL
        );
        CREATE TABLE removed_accounts (
          id BIGINT PRIMARY KEY REFERENCES accounts (id)
        );
        CREATE TABLE confirmations (
          id BIGINT PRIMARY KEY REFERENCES accounts (id),
          list BYTEA NOT NULL
        );
        CREATE TABLE readers (
          id BIGINT PRIMARY KEY,
          row BYTEA NOT NULL UNIQUE,
          newest BIGINT NOT NULL
        );
        CREATE TABLE grant_events (
          id BIGINT PRIMARY KEY,
          reader BIGINT NOT NULL REFERENCES readers (id),
          number BIGINT NOT NULL,
          first BIGINT NOT NULL,
          kind BIGINT NOT NULL,
          hash BYTEA NOT NULL,
          time_ms BIGINT NOT NULL,
          entry BIGINT NOT NULL,
          grant_id BYTEA NOT NULL,
          new_signing TEXT NOT NULL
        );
        CREATE UNIQUE INDEX grant_events_of_reader ON grant_events (reader, number);
        CREATE INDEX grant_events_of_grant ON grant_events (hash, id);
        CREATE INDEX grant_events_of_id ON grant_events (reader, grant_id, id) WHERE grant_id IS NOT NULL;
        ALTER TABLE grant_events ALTER reader SET (n_distinct = -0.01);
        CREATE TABLE ended_grants (
          id BIGINT PRIMARY KEY,
          hash BYTEA NOT NULL UNIQUE,
          owner BYTEA NOT NULL,
          reader BYTEA NOT NULL,
          bytes BIGINT NOT NULL,
          deleted_ms BIGINT NOT NULL,
          signed BYTEA NOT NULL,
          consent BYTEA NOT NULL,
          withdrawal BYTEA NOT NULL
        );
        CREATE INDEX ended_grants_of_pair ON ended_grants (owner, reader, bytes);
        CREATE INDEX ended_grants_of_time ON ended_grants (deleted_ms);
        CREATE TABLE own_answers (
          id BIGINT PRIMARY KEY REFERENCES grants (id) ON DELETE CASCADE,
          answer BYTEA NOT NULL
        );
        {SharedTables.Script}
        """;

    /// <summary>Changes schema 5 to schema 6.</summary>
    internal const string Step6 = """
        CREATE TABLE slots (
          id BIGINT PRIMARY KEY,
          account BIGINT NOT NULL REFERENCES accounts (id),
          hash BYTEA NOT NULL,
          counter BIGINT NOT NULL,
          slot BYTEA NOT NULL
        );
        CREATE UNIQUE INDEX slots_of_account ON slots (account, hash);
        """;

    /// <summary>Changes schema 6 to schema 7. A column with a constant default rewrites no row.</summary>
    internal static readonly string Step7 = $"""
        ALTER TABLE slots ADD COLUMN kind BIGINT NOT NULL DEFAULT 0;
        ALTER TABLE slots ADD COLUMN pass_key BYTEA NOT NULL DEFAULT '';
        ALTER TABLE accounts ADD COLUMN reminded_ms BIGINT NOT NULL DEFAULT 0;
        ALTER TABLE accounts ADD COLUMN suspended_ms BIGINT NOT NULL DEFAULT 0;
        CREATE TABLE indexes (
          id BIGINT PRIMARY KEY REFERENCES accounts (id),
          hash BYTEA NOT NULL,
          list BYTEA NOT NULL
        );
        CREATE TABLE tab_halves (
          id BIGINT PRIMARY KEY,
          row BYTEA NOT NULL,
          name BYTEA NOT NULL,
          half BYTEA NOT NULL,
          ends_ms BIGINT NOT NULL
        );
        CREATE UNIQUE INDEX tab_halves_of_person ON tab_halves (row, name);
        CREATE INDEX tab_halves_of_time ON tab_halves (ends_ms);
        {EndedLoginTable.PostgresScript}
        {NoticeTables.PostgresScript}
        """;
}
