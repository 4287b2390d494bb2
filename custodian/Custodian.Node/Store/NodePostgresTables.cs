namespace Custodian.Node.Store;

/// <summary>The tables of <see cref="NodeSchema"/> for PostgreSQL.</summary>
/// <remarks>Pages keep some room, so that an Evaluate's new rows stay beside the former ones and no index changes. There are no foreign
/// keys: the MACs bind an account's rows to each other. <c>n_distinct</c> keeps the planner from searching the whole log for an account's
/// entries while few accounts have most of them.</remarks>
internal static class NodePostgresTables
{
    internal const string Schema5 = $"""
        CREATE TABLE node (
          id BIGINT PRIMARY KEY CHECK (id = 1),
          node_id TEXT NOT NULL,
          secrets BYTEA NOT NULL,
          created_ms BIGINT NOT NULL,
          is_copy BIGINT NOT NULL DEFAULT 0
        );
        CREATE TABLE accounts (
          id BIGINT PRIMARY KEY,
          row BYTEA NOT NULL UNIQUE,
          highest_generation BIGINT NOT NULL,
          forgotten_generation BIGINT NOT NULL,
          tombstones BYTEA NOT NULL,
          newest_audit BYTEA NOT NULL,
          mac BYTEA NOT NULL
        ) WITH (fillfactor = 85);
        CREATE TABLE records (
          id BIGINT PRIMARY KEY,
          account BIGINT NOT NULL,
          record_id BYTEA NOT NULL,
          state BIGINT NOT NULL,
          charges BYTEA NOT NULL,
          last_sequence BIGINT NOT NULL,
          confirmed_attempt BYTEA NOT NULL,
          confirmed_sequence BIGINT NOT NULL,
          stored_ms BIGINT NOT NULL,
          slot BIGINT NOT NULL,
          body_tag BYTEA NOT NULL,
          mac BYTEA NOT NULL
        ) WITH (fillfactor = 85);
        CREATE INDEX records_of_account ON records (account);
        CREATE INDEX records_of_slot ON records (slot);
        CREATE TABLE bodies (
          id BIGINT PRIMARY KEY,
          body BYTEA NOT NULL
        );
        CREATE TABLE sealed_parts (
          slot BIGINT PRIMARY KEY,
          part BYTEA NOT NULL
        );
        CREATE TABLE free_slots (
          slot BIGINT PRIMARY KEY,
          size BIGINT NOT NULL
        );
        CREATE INDEX free_slots_of_size ON free_slots (size);
        CREATE TABLE audit (
          id BIGINT PRIMARY KEY,
          account BIGINT NOT NULL,
          entry BYTEA NOT NULL,
          mac BYTEA NOT NULL,
          chain BYTEA NOT NULL
        );
        CREATE INDEX audit_of_account ON audit (account, id);
        ALTER TABLE audit ALTER account SET (n_distinct = -1);
        CREATE TABLE restoration (
          id BIGINT PRIMARY KEY CHECK (id = 1),
          copied_ms BIGINT NOT NULL,
          behind_ms BIGINT NOT NULL,
          accepted_ms BIGINT NOT NULL
        );
        CREATE TABLE refused_accounts (
          id BIGINT PRIMARY KEY,
          row BYTEA NOT NULL UNIQUE,
          first_ms BIGINT NOT NULL,
          what TEXT NOT NULL
        );
        CREATE TABLE key_uses (
          purpose BIGINT NOT NULL,
          version BIGINT NOT NULL,
          first_ms BIGINT NOT NULL,
          PRIMARY KEY (purpose, version)
        );
        CREATE TABLE key_list (
          id BIGINT PRIMARY KEY CHECK (id = 1),
          list BYTEA NOT NULL,
          mac BYTEA NOT NULL
        );
        CREATE TABLE log_blocks (
          id BIGINT PRIMARY KEY,
          hash BYTEA NOT NULL,
          mac BYTEA NOT NULL
        );
        CREATE TABLE log_checkpoint (
          id BIGINT PRIMARY KEY CHECK (id = 1),
          note TEXT NOT NULL
        );
        CREATE TABLE witnessed_logs (
          node_id TEXT PRIMARY KEY,
          note TEXT NOT NULL
        );
        CREATE TABLE log_forks (
          origin TEXT PRIMARY KEY,
          node_id TEXT NOT NULL,
          found_ms BIGINT NOT NULL,
          one TEXT NOT NULL,
          other TEXT NOT NULL
        );
        CREATE TABLE safe_checkpoint (
          id BIGINT PRIMARY KEY CHECK (id = 1),
          note TEXT NOT NULL
        );
        CREATE TABLE audit_key_peers (
          node_id TEXT PRIMARY KEY,
          version BIGINT NOT NULL
        );
        {SharedTables.Script}
        """;
}
