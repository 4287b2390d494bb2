using System.Globalization;
using Custodian.Server.Data;
using Npgsql;

namespace Custodian.Testing;

/// <summary>
/// Gives a test a schema of its own in the PostgreSQL that tests/run.sh has started. The schema's name follows from a path, so the same path
/// finds the same data again.
/// </summary>
internal static class TestDatabase
{
    /// <summary>Whether this is the pass in which the harnesses use PostgreSQL.</summary>
    internal static bool IsPostgres { get; } = Environment.GetEnvironmentVariable("TESTS_DATABASE") == "postgres";

    /// <summary>The server's folder, with its socket and the files <c>port</c>, <c>ca.pem</c> and <c>password</c>.</summary>
    internal static string Folder =>
        Environment.GetEnvironmentVariable("TESTS_POSTGRES")
        ?? throw new InvalidOperationException("this test needs the PostgreSQL that tests/run.sh starts");

    internal static int Port => int.Parse(File.ReadAllText(Path.Combine(Folder, "port")), CultureInfo.InvariantCulture);

    /// <summary>Patient settings, over the Unix socket.</summary>
    /// <param name="path">The test's data folder, or another path that only this test has.</param>
    internal static PostgresSettings Postgres(string path) =>
        new()
        {
            Hosts = [new PostgresHost(Folder, Port)],
            Database = "custodian",
            User = "custodian",
            Schema = "t" + Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(path)), 0, 10),
            IdleWrite = Patience.Limit,
            CommitWait = Patience.Limit,
            Lease = Patience.Limit,
        };

    /// <summary>The same as settings of a program, as <c>name=value</c>.</summary>
    internal static string[] Settings(string path) =>
        [
            $"database:postgres:hosts={Folder}:{Port}",
            "database:postgres:database=custodian",
            "database:postgres:user=custodian",
            $"database:postgres:schema={Postgres(path).Schema}",
            $"database:postgres:idle_write_ms={(int)Patience.Limit.TotalMilliseconds}",
            $"database:postgres:commit_wait_ms={(int)Patience.Limit.TotalMilliseconds}",
            $"database:postgres:lease_ms={(int)Patience.Limit.TotalMilliseconds}",
        ];

    /// <summary>The options on PostgreSQL, in the schema of their file's folder.</summary>
    internal static DatabaseOptions OnPostgres(this DatabaseOptions options) =>
        options with
        {
            Postgres = Postgres(Path.GetDirectoryName(options.Path)!),
        };

    /// <summary>The options on the database of this pass.</summary>
    internal static DatabaseOptions OfThisPass(this DatabaseOptions options) => IsPostgres ? options.OnPostgres() : options;

    /// <summary>Connects to the test's schema as PostgreSQL's administrator.</summary>
    internal static NpgsqlConnection Administer(this DatabaseOptions options)
    {
        var connection = new NpgsqlConnection(
            $"Host={Folder};Port={Port};Database=custodian;Username=postgres;Search Path={options.Postgres!.Schema};Pooling=False;"
                + $"Timeout={(int)Patience.Limit.TotalSeconds};Command Timeout={(int)Patience.Limit.TotalSeconds};GSS Encryption Mode=Disable"
        );
        connection.Open();
        return connection;
    }

    /// <summary>Edits the test's schema as another program would. Returns how many rows that changed.</summary>
    internal static int Edit(this DatabaseOptions options, string script)
    {
        using NpgsqlConnection connection = options.Administer();
        using var command = new NpgsqlCommand(script, connection);
        return command.ExecuteNonQuery();
    }
}
