using System.Collections.Immutable;
using System.Globalization;
using Custodian.Server.Data.Sqlite;

namespace Custodian.Server.Data;

/// <summary>The statements that change schema <c>To - 1</c> to schema <c>To</c>.</summary>
internal sealed record Migration(int To, string Sql);

/// <summary>Upgrades and checks the tables of a database.</summary>
internal static class Schema
{
    /// <summary>
    /// Upgrades the database to the last of <paramref name="migrations"/>. Each step and its version number are one transaction. After a
    /// crash, the next opening continues.
    /// </summary>
    /// <param name="taken">Gets the number of each step, and can write further data in its transaction.</param>
    /// <exception cref="StorageException"><see cref="StorageFault.NewerSchema"/>: the database has a newer schema than this
    /// program.</exception>
    internal static void Upgrade(SqliteConnection connection, ImmutableArray<Migration> migrations, Action<int>? taken = null)
    {
        RefuseNewer(connection, migrations);
        foreach (Migration step in migrations)
        {
            connection.Run("BEGIN IMMEDIATE");
            try
            {
                // The version is read inside the transaction, because another process may have upgraded the database meanwhile.
                if (VersionOf(connection) < step.To)
                {
                    connection.Run(step.Sql);
                    connection.Run(string.Create(CultureInfo.InvariantCulture, $"PRAGMA user_version = {step.To}"));
                    taken?.Invoke(step.To);
                }

                connection.Run("COMMIT");
            }
            catch
            {
                connection.RollBackIfOpen();
                throw;
            }
        }
    }

    /// <summary>Refuses a database with a newer schema.</summary>
    /// <exception cref="StorageException"><see cref="StorageFault.NewerSchema"/>.</exception>
    internal static void RefuseNewer(SqliteConnection connection, ImmutableArray<Migration> migrations)
    {
        int found = VersionOf(connection);
        int known = migrations[^1].To;
        if (found > known)
        {
            throw new StorageException(
                StorageFault.NewerSchema,
                $"the database {connection.DataSource} has schema {found}, but this program knows only schemas up to {known}; "
                    + "run the newer program again, or restore the backup that was made before it was installed"
            );
        }
    }

    /// <summary>
    /// Refuses a database with an older schema. Most commands do not upgrade it, because an older server may be running beside them.
    /// </summary>
    /// <param name="migrations">The steps to the present schema.</param>
    /// <param name="upgrade">The command that upgrades it.</param>
    /// <exception cref="StorageException"><see cref="StorageFault.Unavailable"/>.</exception>
    internal static void RefuseOlder(SqliteConnection connection, ImmutableArray<Migration> migrations, string upgrade)
    {
        int found = VersionOf(connection);
        if (found < migrations[^1].To)
        {
            throw new StorageException(
                StorageFault.Unavailable,
                $"the database {connection.DataSource} has the older schema {found}; start '{upgrade}' once to upgrade it"
            );
        }
    }

    /// <summary>
    /// Whether the tables, indexes, triggers and views are exactly those of the migrations. For example, an added trigger could undo every
    /// charge inside the node's own transaction.
    /// </summary>
    internal static bool HasExpectedTables(SqliteConnection connection, ImmutableArray<Migration> migrations)
    {
        using var model = new SqliteConnection("Data Source=:memory:;Pooling=False");
        model.Open();
        foreach (Migration step in migrations)
        {
            model.Run(step.Sql);
        }

        return Statements(model).SequenceEqual(Statements(connection), StringComparer.Ordinal);
    }

    /// <summary>Refuses a database whose tables somebody changed.</summary>
    /// <exception cref="StorageException"><see cref="StorageFault.Tampered"/>.</exception>
    internal static void RefuseChanged(SqliteConnection connection, ImmutableArray<Migration> migrations)
    {
        if (!HasExpectedTables(connection, migrations))
        {
            throw new StorageException(
                StorageFault.Tampered,
                $"the tables of {connection.DataSource} are not those that this program makes"
            );
        }
    }

    internal static int VersionOf(SqliteConnection connection) => checked((int)connection.Number("PRAGMA user_version"));

    private static List<string> Statements(SqliteConnection connection)
    {
        using SqliteCommand command = connection.CreateCommand();

        // ANALYZE makes tables of statistics, and changes nothing else.
        command.CommandText =
            "SELECT type || ' ' || name || ' ' || ifnull(sql, '') FROM sqlite_schema WHERE name NOT LIKE 'sqlite_stat%' ORDER BY 1";
        using SqliteDataReader reader = command.ExecuteReader();
        List<string> statements = [];
        while (reader.Read())
        {
            statements.Add(reader.GetString(0));
        }

        return statements;
    }
}
