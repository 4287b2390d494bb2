#pragma warning disable IDE0005 // Only some of the projects that compile this file use the namespace globally.
using Custodian.Server.Data;
#pragma warning restore IDE0005
using Npgsql;

namespace Custodian.Testing;

/// <summary>A state of PostgreSQL in which a careless query reads ever more rows.</summary>
public enum Hardship
{
    /// <summary>A snapshot stays open, as during <c>pg_dump</c>. PostgreSQL must keep every row that is deleted meanwhile.</summary>
    OldSnapshot,

    /// <summary>The statistics say that the tables are empty, and autovacuum does not correct them.</summary>
    AnalysedWhileEmpty,
}

/// <summary>Counts the rows that a server reads. It has a database of its own, so that its snapshot affects no other test.</summary>
internal sealed class CountedDatabase : IDisposable
{
    private readonly NpgsqlConnection _counter;
    private readonly NpgsqlConnection _holder;

    /// <param name="options">Options on PostgreSQL. Only their schema's name is used.</param>
    internal CountedDatabase(DatabaseOptions options)
    {
        Name = options.MakeDatabase("UTF8");
        (_counter, _holder) = (options.Administer(), options.Administer());
        _counter.ChangeDatabase(Name);
        _holder.ChangeDatabase(Name);
    }

    internal string Name { get; }

    /// <summary>
    /// Runs some rounds of calls, and then four times as many in another database. Returns the tables and indexes whose reads grew much
    /// faster than the calls. Reads that grow with the square of the calls become sixteen times as many.
    /// </summary>
    /// <param name="count">Runs so many rounds, and returns the result of <see cref="CountAsync"/>.</param>
    internal static async Task<List<string>> FindSteepAsync(Func<int, Task<Dictionary<string, long>>> count, Action<string> print)
    {
        const int Rounds = 30;
        Dictionary<string, long> few = await count(Rounds);
        Dictionary<string, long> many = await count(4 * Rounds);
        foreach (string name in many.Keys.Where(name => many[name] > 0).Order(StringComparer.Ordinal))
        {
            print($"{name}: {few[name]} in {Rounds} rounds, {many[name]} in {4 * Rounds}");
        }

        return [.. many.Keys.Where(name => many[name] > (6 * few[name]) + (4 * Rounds)).Order(StringComparer.Ordinal)];
    }

    /// <summary>Call this once the tables exist.</summary>
    internal void Begin(Hardship hardship)
    {
        foreach (string table in Read("SELECT relname, 0::bigint FROM pg_stat_user_tables").Keys)
        {
            Run(_counter, $"ALTER TABLE {table} SET (autovacuum_enabled = off)");
        }

        Run(_holder, hardship == Hardship.OldSnapshot ? "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1" : "VACUUM ANALYZE");
    }

    /// <summary>The entries read from each index, and the rows read by scanning each table. The server must have stopped.</summary>
    internal async Task<Dictionary<string, long>> CountAsync()
    {
        // A connection reports its last counts when it ends.
        const string Open = """
            SELECT DISTINCT 'open', 0::bigint FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'custodian'
            """;
        await Eventually.HoldsAsync(() => Read(Open).Count == 0);
        return Read(
            "SELECT indexrelname, idx_tup_read FROM pg_stat_user_indexes UNION ALL SELECT relname, seq_tup_read FROM pg_stat_user_tables"
        );
    }

    public void Dispose()
    {
        _holder.Dispose();
        _counter.Dispose();
    }

    private static void Run(NpgsqlConnection connection, string text)
    {
        using var command = new NpgsqlCommand(text, connection);
        command.ExecuteNonQuery();
    }

    private Dictionary<string, long> Read(string text)
    {
        using var command = new NpgsqlCommand(text, _counter);
        using NpgsqlDataReader found = command.ExecuteReader();
        Dictionary<string, long> counts = [];
        while (found.Read())
        {
            counts[found.GetString(0)] = found.GetInt64(1);
        }

        return counts;
    }
}
