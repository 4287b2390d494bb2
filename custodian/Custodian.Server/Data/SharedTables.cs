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

        """;
}
