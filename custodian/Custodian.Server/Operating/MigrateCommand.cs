using System.CommandLine;
using Custodian.Server.Data;
using Custodian.Server.Host;
using Custodian.Server.Replicas;

namespace Custodian.Server.Operating;

/// <summary>The command <c>migrate</c> of both programs: upgrades the schema of a database that replicas share.</summary>
internal static class MigrateCommand
{
    internal static Command Build<T>(ServerOptions<T> options)
        where T : ServerSettings =>
        options.Build(
            "migrate",
            """
            Upgrades the schema in PostgreSQL. 'serve' does not start on an older schema.
            It refuses while a replica runs a program that does not know the new schema. Afterwards, such a program does not start any more.
            An SQLite database needs no such step: 'serve' upgrades it.
            """,
            [],
            (parsed, configuration, _) =>
            {
                configuration.RequireDatabase();
                Print(configuration.Database, Run(configuration.Database), parsed.GetValue(options.Json));
                return Task.FromResult(ExitCode.Done);
            },
            sectionsWithFiles: []
        );

    /// <summary>Upgrades a shared database in one transaction. A crash leaves the former schema or the newest one.</summary>
    /// <returns>The schema that it had.</returns>
    /// <exception cref="OperatorException">A live replica does not know the newest schema.</exception>
    /// <exception cref="StorageException">The database failed, or has a newer schema than this program.</exception>
    internal static int Run(DatabaseOptions database)
    {
        Schema schema = database.Schema;
        using Sql sql = database.IsShared ? database.OpenWriter() : database.OpenReader();
        schema.RefuseNewer(sql);
        int found = sql.SchemaVersion;
        if (database.IsShared && found < schema.Newest)
        {
            // A heartbeat needs the same lock, and checks the schema under it. So an older replica is in the list, or is refused later.
            sql.InTransaction(() =>
            {
                RefuseOlder(ReplicaTable.ReadLive(sql, database.Clock.GetUtcNow()), schema.Newest);
                schema.Upgrade(sql);
            });
        }

        return found;
    }

    private static void RefuseOlder(List<Replica> live, int schema)
    {
        if (live.FindAll(replica => replica.Schema < schema) is { Count: > 0 } older)
        {
            throw new OperatorException(
                $"these replicas run a program that does not know schema {schema}: "
                    + string.Join(", ", older.Select(replica => $"{replica.Id} on {replica.Host} (schema {replica.Schema})"))
                    + "; upgrade or stop them, and migrate again; nothing was changed"
            );
        }
    }

    private static void Print(DatabaseOptions database, int found, bool json)
    {
        int newest = database.Schema.Newest;
        var result = new
        {
            Database = database.Name,
            FormerSchema = found,
            Schema = database.IsShared ? newest : found,
        };
        Terminal.Print(json, result, text => text.WriteLine(
                found == newest ? $"{database.Name} has the newest schema, {newest}"
                : database.IsShared ? $"{database.Name} had schema {found}, and has schema {newest} now"
                : $"{database.Name} has schema {found}; the next start of 'serve' upgrades it to schema {newest}"
            ));
    }
}
