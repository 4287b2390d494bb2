using Custodian.Server.Data;

namespace Custodian.Server.Operating;

/// <summary>The part of <c>doctor</c> that examines the database, before <c>init</c> or after. It changes nothing.</summary>
internal static class DatabaseExaminer
{
    /// <summary>Returns nothing for an SQLite file that works. If the database cannot be used at all, the first finding is unfit and says why.</summary>
    /// <param name="loss">What the program loses with its last commits; a clause.</param>
    internal static IReadOnlyList<DatabaseFinding> Examine(DatabaseOptions database, string loss)
    {
        const string Needed = "a primary of PostgreSQL";
        try
        {
            if (database.Examine() is not { } facts)
            {
                return Try(database) is { Fitness: DatabaseFitness.Unfit } unfit ? [unfit] : [];
            }

            DatabaseFinding primary = new(Needed, $"version {facts.Version}; {DescribeSchema(database)}", DatabaseFitness.Good);
            return [primary, Try(database), .. PostgresRules.Judge(facts, loss)];
        }
        catch (StorageException unusable)
        {
            return [new(Needed, unusable.Message, DatabaseFitness.Unfit)];
        }
    }

    private static DatabaseFinding Try(DatabaseOptions database)
    {
        const string Needed = "a trial of the database";
        try
        {
            database.Try();
            return new(Needed, "the role can write, the encoding fits, and no pooler shares the sessions", DatabaseFitness.Good);
        }
        catch (Exception unusable) when (unusable is StorageException or IOException)
        {
            return new(Needed, unusable.Message, DatabaseFitness.Unfit);
        }
    }

    private static string DescribeSchema(DatabaseOptions database)
    {
        if (!database.Exists())
        {
            return $"{database.Name} waits for 'move', a restored backup, or the 'init' of a new server";
        }

        using Sql sql = database.OpenReader();
        database.Schema.RefuseNewer(sql);
        database.Schema.RefuseOlder(sql, "serve");
        return $"{database.Name} has schema {sql.SchemaVersion}{(sql.SchemaVersion < database.Schema.Newest ? ", which 'migrate' upgrades" : "")}";
    }
}
