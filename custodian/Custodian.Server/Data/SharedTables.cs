namespace Custodian.Server.Data;

/// <summary>The tables that the replicas of a node and of a vault both need. They exist only in PostgreSQL.</summary>
internal static class SharedTables
{
    /// <summary>A part of each program's first script for PostgreSQL.</summary>
    internal const string Script = """
        CREATE TABLE subject_claims (
          issuer TEXT PRIMARY KEY,
          claim TEXT NOT NULL
        );
        CREATE TABLE leases (
          name TEXT PRIMARY KEY,
          holder TEXT NOT NULL,
          renewed_ms BIGINT NOT NULL,
          until_ms BIGINT NOT NULL
        );
        CREATE TABLE replicas (
          id TEXT PRIMARY KEY,
          host TEXT NOT NULL,
          seen_ms BIGINT NOT NULL,
          until_ms BIGINT NOT NULL,
          known_schema BIGINT NOT NULL,
          is_ready BIGINT NOT NULL,
          report BYTEA NOT NULL
        );
        CREATE TABLE shown_checkpoints (
          name TEXT PRIMARY KEY,
          note TEXT NOT NULL
        );

        """;
}
