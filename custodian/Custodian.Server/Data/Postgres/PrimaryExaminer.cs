using System.Globalization;

namespace Custodian.Server.Data.Postgres;

/// <summary>Asks the primary for its settings and standbys. The role needs no special right, and the schema need not exist.</summary>
internal static class PrimaryExaminer
{
    /// <summary>A logical subscriber is connected to one database, and cannot be promoted.</summary>
    private const string FindStandbys = """
        SELECT coalesce(r.application_name, '') FROM pg_stat_replication r JOIN pg_stat_activity a USING (pid) WHERE a.datid IS NULL
        """;

    private const string FindIdleSlots = "SELECT slot_name::text FROM pg_replication_slots WHERE slot_type = 'physical' AND NOT active";

    /// <exception cref="StorageException">The database cannot be reached.</exception>
    internal static PostgresFacts Read(PostgresSettings settings, TimeSpan lockWait)
    {
        using var sql = PostgresSql.Connect(settings, lockWait);
        return new PostgresFacts
        {
            Version = Read("server_version")!,
            HasFsync = Read("fsync") == "on",
            HasFullPageWrites = Read("full_page_writes") == "on",
            UsualCommit = Read("synchronous_commit", column: 1)!,
            OwnCommit = Read("synchronous_commit")!,
            StandbyNames = Read("synchronous_standby_names")!,
            Standbys = [.. sql.ReadAll(FindStandbys, found => found.Text(0))],
            IdleSlots = [.. sql.ReadAll(FindIdleSlots, found => found.Text(0))],
            HasPatroni = sql.Finds("SELECT 1 FROM pg_stat_activity WHERE application_name LIKE 'Patroni%'"),
            IdleWriteMs = ReadMs("idle_in_transaction_session_timeout"),
            IdleSessionMs = ReadMs("idle_session_timeout"),
            TransactionMs = ReadMs("transaction_timeout"),
        };

        string? Read(string name, int column = 0) =>
            sql.ReadFirst("SELECT setting, reset_val FROM pg_settings WHERE name = ?1", found => found.Text(column), name);

        long ReadMs(string name) => long.Parse(Read(name) ?? "0", CultureInfo.InvariantCulture);
    }
}
