#pragma warning disable IDE0005 // Only some of the projects that compile this file use the namespace globally.
using Custodian.Server.Data;
#pragma warning restore IDE0005
using Npgsql;

namespace Custodian.Testing;

/// <summary>Does to a test's schema what an operator or a failover does to a whole PostgreSQL.</summary>
internal static class DatabaseFaults
{
    /// <summary>Saves all rows of the schema.</summary>
    /// <returns>A script that puts them back.</returns>
    internal static string SaveRows(this DatabaseOptions options)
    {
        string copy = "c" + RandomNumberGenerator.GetHexString(20, lowercase: true);

        // A writer that waits for this row must find it again.
        List<string> tables = options.Read(sql =>
            sql.ReadAll("SELECT tablename::text FROM pg_tables WHERE schemaname = current_schema() AND tablename <> 'log_head'", found =>
                found.Text(0)
            )
        );
        options.Edit(
            $"CREATE SCHEMA {copy}; UPDATE log_head SET writes = writes + 1;"
                + string.Concat(tables.Select(table => $"CREATE TABLE {copy}.{table} AS TABLE {table};"))
        );
        return "SET session_replication_role = replica; UPDATE log_head SET writes = writes + 1;"
            + string.Concat(tables.Select(table => $"DELETE FROM {table}; INSERT INTO {table} TABLE {copy}.{table};"));
    }

    /// <summary>Makes an empty database with the name of the test's schema.</summary>
    /// <returns>That name.</returns>
    internal static string MakeDatabase(this DatabaseOptions options, string encoding)
    {
        string name = options.Postgres!.Schema;
        options.Edit($"CREATE DATABASE {name} OWNER custodian TEMPLATE template0 ENCODING '{encoding}' LOCALE 'C'");
        return name;
    }

    /// <summary>Makes that database one in LATIN1, as a former release could fill it. Its texts must be ASCII.</summary>
    internal static void TurnToLatin1(this DatabaseOptions options) =>
        options.Edit($"UPDATE pg_database SET encoding = pg_char_to_encoding('LATIN1') WHERE datname = '{options.Postgres!.Schema}'");

    /// <summary>Breaks the writer's connection while it is idle. Nobody notices that until the next write.</summary>
    internal static async Task BreakWriterAsync(this Database database)
    {
        long process = await database.WriteAsync(sql => sql.Number("SELECT pg_backend_pid()::bigint"), CancellationToken.None);
        database.Options.Edit($"SELECT pg_terminate_backend({process}, {(long)Patience.Limit.TotalMilliseconds})");
    }

    /// <summary>Takes the writers' lock, lets a write wait for it, and runs a script before that write goes on.</summary>
    internal static async Task<T> EditBeforeWriteAsync<T>(this DatabaseOptions options, string script, Func<Task<T>> write)
    {
        await using NpgsqlConnection holder = options.Administer();
        await RunAsync("BEGIN; UPDATE log_head SET writes = writes + 1");
        Task<T> writing = Task.Run(write);
        await Eventually.HoldsAsync(async () =>
            writing.IsCompleted
            || await RunAsync("SELECT 1 FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))") is not null
        );
        await RunAsync(script + "; COMMIT");
        return await writing;

        async Task<object?> RunAsync(string text)
        {
            await using var command = new NpgsqlCommand(text, holder);
            return await command.ExecuteScalarAsync();
        }
    }
}
