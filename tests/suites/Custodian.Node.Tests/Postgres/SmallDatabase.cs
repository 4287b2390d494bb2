using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;

namespace Custodian.Node.Tests.Postgres;

/// <summary>A schema with one table of numbers, for tests of the driver.</summary>
internal sealed class SmallDatabase : IDisposable
{
    private readonly Meter _meter = new("small");

    internal SmallDatabase() => Options.Create(sql => Options.Schema.Upgrade(sql));

    internal DatabaseOptions Options { get; } =
        new DatabaseOptions
        {
            Path = $"/{Guid.NewGuid():n}/unused",
            Schema = new Schema(7, [new Migration(1, "", "CREATE TABLE numbers (n BIGINT PRIMARY KEY)")], ""),
            BusyTimeout = Patience.Limit,
        }.OnPostgres();

    /// <summary>The committed numbers.</summary>
    internal List<long> Numbers => Options.Read(sql => sql.ReadAll("SELECT n FROM numbers ORDER BY n", found => found.Number(0)));

    internal static void Add(Sql sql, long number) => sql.Write("INSERT INTO numbers (n) VALUES (?1)", number);

    internal DatabaseOptions With(Func<PostgresSettings, PostgresSettings> change) => Options with { Postgres = change(Options.Postgres!) };

    internal Database Open() => new(Options, _ => { }, checks: null, new StoreMetrics(_meter), NullLogger.Instance);

    /// <summary>Has PostgreSQL run this PL/pgSQL inside each COMMIT that adds a number.</summary>
    internal void AtCommit(string code) =>
        Options.Edit(
            $"""
            CREATE FUNCTION at_commit() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN {code}; RETURN NULL; END';
            CREATE CONSTRAINT TRIGGER at_commit AFTER INSERT ON numbers INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION at_commit()
            """
        );

    /// <summary>Asks as the administrator.</summary>
    internal object? Ask(string query)
    {
        using NpgsqlConnection connection = Options.Administer();
        using var command = new NpgsqlCommand(query, connection);
        return command.ExecuteScalar();
    }

    /// <summary>Ends a session, and waits for its end.</summary>
    internal void End(long session) =>
        Assert.Equal(true, Ask($"SELECT pg_terminate_backend({session}, {(int)Patience.Limit.TotalMilliseconds})"));

    public void Dispose() => _meter.Dispose();
}
