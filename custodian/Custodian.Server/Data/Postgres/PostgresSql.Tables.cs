using System.Collections.Immutable;

namespace Custodian.Server.Data.Postgres;

// Making, opening and migrating the schema as a whole.
internal sealed partial class PostgresSql
{
    internal override int SchemaVersion => _head?.Schema ?? checked((int)Number("SELECT schema FROM log_head WHERE id = 1"));

    internal override long TablesStamp => _head?.Stamp ?? Number($"SELECT {Catalogue.Stamp} FROM log_head WHERE id = 1");

    internal override long Size => Number(Catalogue.Size);

    /// <summary>Connects, whether the schema exists or not.</summary>
    internal static PostgresSql Connect(PostgresSettings settings, TimeSpan lockWait) => new(settings, lockWait);

    /// <exception cref="StorageException">The database cannot be reached.</exception>
    internal static bool Exists(PostgresSettings settings, TimeSpan lockWait)
    {
        using PostgresSql sql = Connect(settings, lockWait);
        return sql.HasHead();
    }

    /// <exception cref="StorageException">The database cannot be reached, or the schema is not this program's.</exception>
    internal static PostgresSql Open(PostgresSettings settings, Schema schema, TimeSpan lockWait)
    {
        PostgresSql sql = Connect(settings, lockWait);
        sql.IsHurried = true;
        try
        {
            const string Check = $"check {PostgresSettings.Section}:schema";
            string? problem =
                !sql.HasHead() ? $"has no tables; {Check}"
                : !sql.Finds("SELECT 1 FROM log_head") ? "lacks its rows, as after an interrupted pg_restore; restore the whole dump again"
                : !sql.Finds("SELECT 1 FROM log_head WHERE id = 1 AND program = ?1", (long)schema.ApplicationId)
                    ? $"is another program's; {Check}"
                : null;
            sql.IsHurried = false;
            return problem is null ? sql : throw new StorageException(StorageFault.Unavailable, $"the database {sql.Name} {problem}");
        }
        catch
        {
            sql.Dispose();
            throw;
        }
    }

    /// <summary>Makes the schema in one transaction, so it appears complete or not at all. An empty schema may be there already.</summary>
    /// <param name="fill">Makes the tables and their first rows.</param>
    /// <exception cref="IOException">The schema has tables.</exception>
    /// <exception cref="StorageException">The database failed.</exception>
    internal static void Create(PostgresSettings settings, Schema schema, TimeSpan lockWait, Action<Sql> fill)
    {
        // Nobody waits for this transaction.
        using PostgresSql sql = Connect(settings with { IdleWrite = TimeSpan.Zero }, lockWait);
        sql.BeginCreating();
        sql.Write("INSERT INTO log_head (id, program, schema, writes) VALUES (1, ?1, 0, 0)", (long)schema.ApplicationId);
        fill(sql);
        sql.CommitOrThrow();
    }

    /// <summary>Drops all tables in one transaction. The schema stays, because the role may lack the right to make it again.</summary>
    /// <param name="require">Runs first in that transaction.</param>
    /// <exception cref="StorageException">The database failed.</exception>
    internal static void Remove(PostgresSettings settings, Schema schema, TimeSpan lockWait, Action<Sql> require)
    {
        using PostgresSql sql = Open(settings, schema, lockWait);
        sql.InTransaction(() =>
        {
            require(sql);
            List<string> tables = sql.ReadAll(
                "SELECT quote_ident(tablename) FROM pg_tables WHERE schemaname::text = ?1",
                found => found.Text(0),
                settings.Schema
            );
            sql.Execute($"DROP TABLE {string.Join(", ", tables)}");
        });
    }

    internal override void Migrate(Migration step)
    {
        if (step.Postgres is { } script)
        {
            Execute(script);
        }

        Write("UPDATE log_head SET schema = ?1 WHERE id = 1", (long)step.To);
        _head = null;
    }

    /// <inheritdoc/>
    /// <remarks>It compares the names of the tables, and refuses all that could run code or lose rows. It does not compare columns and
    /// indexes: a wrong column makes statements fail, and operators rebuild indexes while servers run.</remarks>
    internal override bool HasTablesOf(ImmutableArray<Migration> migrations) =>
        Catalogue.TablesOf(ScriptsOf(migrations)).SetEquals(ReadAll(Catalogue.Objects, found => found.Text(0)));

    internal override IReadOnlyList<IndexShape> FindMissingIndexes(ImmutableArray<Migration> migrations)
    {
        HashSet<string> present = [.. ReadAll(IndexCatalogue.Present, found => found.Text(0))];
        return [.. ScriptsOf(migrations).SelectMany(IndexCatalogue.MadeBy).Where(index => !present.Contains(index.Definition))];
    }

    private static string[] ScriptsOf(ImmutableArray<Migration> migrations) =>
        [Catalogue.HeadTable, .. migrations.Select(step => step.Postgres).OfType<string>()];

    /// <summary>Begins a transaction, and makes the schema and the empty table <c>log_head</c> in it.</summary>
    private void BeginCreating()
    {
        RequireEncoding();
        BeginUnlockedWrite();
        if (!Finds("SELECT 1 FROM pg_namespace WHERE nspname::text = ?1", _settings.Schema))
        {
            Execute($"CREATE SCHEMA \"{_settings.Schema}\"");
        }

        if (Finds(Catalogue.Objects))
        {
            throw new IOException($"the database {Name} has tables already; check {PostgresSettings.Section}:schema");
        }

        Execute(Catalogue.HeadTable);
    }

    private bool HasHead() => Number("SELECT to_regclass(?1) IS NOT NULL", $"\"{_settings.Schema}\".log_head") == 1;
}
