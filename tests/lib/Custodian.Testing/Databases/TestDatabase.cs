using System.Globalization;
using System.Text.RegularExpressions;
#pragma warning disable IDE0005 // Only some of the projects that compile this file use the namespace globally.
using Custodian.Server.Data;
#pragma warning restore IDE0005
using Npgsql;

namespace Custodian.Testing;

/// <summary>
/// Gives a test a schema of its own in the PostgreSQL that tests/run.sh --all has started. The schema's name follows from a path, so
/// the same path finds the same data again.
/// </summary>
internal static partial class TestDatabase
{
    /// <summary>Whether this is the pass in which the harnesses use PostgreSQL.</summary>
    internal static bool IsPostgres { get; } = Environment.GetEnvironmentVariable("TESTS_DATABASE") == "postgres";

    /// <summary>The server's folder, with its socket and the files <c>port</c>, <c>ca.pem</c> and <c>password</c>.</summary>
    internal static string Folder =>
        Environment.GetEnvironmentVariable("TESTS_POSTGRES")
        ?? throw new InvalidOperationException("this test needs the PostgreSQL that tests/run.sh --all starts");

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
            ConnectWait = Patience.Limit,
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
    /// <param name="script">It may write blobs as SQLite does.</param>
    internal static int Edit(this DatabaseOptions options, string script)
    {
        using NpgsqlConnection connection = options.Administer();
        const string Functions = """
            CREATE FUNCTION pg_temp.zeroblob(n integer) RETURNS bytea RETURN decode(repeat('00', n), 'hex');
            CREATE FUNCTION pg_temp.randomblob(n integer) RETURNS bytea RETURN substr(decode(repeat(md5(random()::text), n), 'hex'), 1, n);
            """;
        string own = BlobFunction().Replace(script, "pg_temp.$0").Replace(" AS BLOB)", " AS BYTEA)", StringComparison.Ordinal);
        own = BlobLiteral().Replace(own, @"'\x$1'::bytea");
        using var command = new NpgsqlCommand(BlobFunction().IsMatch(script) ? Functions + own : own, connection);
        return command.ExecuteNonQuery();
    }

    [GeneratedRegex(@"\b(?:zero|random)blob\(")]
    private static partial Regex BlobFunction();

    [GeneratedRegex(@"\bx'([0-9A-Fa-f]*)'")]
    private static partial Regex BlobLiteral();
}
