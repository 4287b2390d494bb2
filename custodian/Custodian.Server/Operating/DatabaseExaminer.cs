using Custodian.Server.Data;
using Custodian.Server.Files;

namespace Custodian.Server.Operating;

/// <summary>Examines the database for <c>doctor</c>, for <c>status</c> and at a server's start. It changes nothing.</summary>
internal static class DatabaseExaminer
{
    /// <summary>
    /// For <c>doctor</c>, before <c>init</c> or after. Returns nothing for an SQLite file that works. If the database cannot be used at
    /// all, the first finding is unfit and says why.
    /// </summary>
    /// <param name="loss">What the program loses with its last commits; a clause.</param>
    internal static IReadOnlyList<DatabaseFinding> Examine(DatabaseOptions database, string loss)
    {
        const string Needed = "a primary of PostgreSQL";
        try
        {
            if (database.Examine() is not { } facts)
            {
                return ExamineFile(database) is { } finding ? [finding] : [];
            }

            DatabaseFinding primary = new(Needed, $"version {facts.Version}; {DescribeSchema(database)}", DatabaseFitness.Good);
            return
            [
                primary,
                Try(database),
                .. JudgeIndexes(FindMissingIndexes(database)),
                .. PostgresRules.Judge(facts, database.Postgres!, loss),
            ];
        }
        catch (StorageException unusable)
        {
            return [new(Needed, unusable.Message, DatabaseFitness.Unfit)];
        }
    }

    /// <summary>The findings that operators must not miss, so that <c>status</c> and the log repeat them. It writes nothing.</summary>
    /// <exception cref="StorageException">A shared database cannot be reached.</exception>
    internal static DatabaseFinding[] FindWarnings(DatabaseOptions database, string loss) =>
        database.IsShared
            ? [.. JudgeIndexes(FindMissingIndexes(database)), .. FindLosses(database, loss)]
            : [.. JudgeDisk(database), .. DataHistory.ListSetAside(database.Path).Select(JudgeSetAside)];

    /// <summary>The ways in which a shared database may forget commits, unless the operator has accepted them.</summary>
    /// <exception cref="StorageException">The database cannot be reached.</exception>
    internal static DatabaseFinding[] FindLosses(DatabaseOptions shared, string loss) =>
        [.. PostgresRules.FindLosses(shared.Examine()!, shared.Postgres!, loss)];

    /// <summary>Returns none for a file, and before <c>init</c>.</summary>
    /// <exception cref="StorageException">A shared database cannot be reached.</exception>
    internal static IReadOnlyList<IndexShape> FindMissingIndexes(DatabaseOptions database) =>
        database.IsShared && database.Exists() ? database.Read(database.Schema.FindMissingIndexes) : [];

    private static DatabaseFinding? ExamineFile(DatabaseOptions database)
    {
        if (JudgeDisk(database) is [var trouble])
        {
            return trouble;
        }

        if (!database.Exists())
        {
            string meaning =
                $"that is right only before init or a restore; otherwise {DiskTrouble.AdviseMounting(Path.GetDirectoryName(database.Path))}";
            return new("a database", $"there is no {database.Path}", DatabaseFitness.Weaker, meaning);
        }

        return Try(database) is { Fitness: DatabaseFitness.Unfit } unfit ? unfit : null;
    }

    private static DatabaseFinding[] JudgeDisk(DatabaseOptions database) =>
        DiskTrouble.Of(Path.GetDirectoryName(database.Path)) is { } trouble
            ? [new("a disk that takes writes", trouble, DatabaseFitness.Unfit)]
            : [];

    private static DatabaseFinding JudgeSetAside(string backup) =>
        new(
            "no newer backup",
            $"{backup} was set aside, because it had changes that the database lacked, or could not be read",
            DatabaseFitness.Weaker,
            "delete it once you are sure that you have restored the right backup; see docs/operators/backup.md#daily-backups"
        );

    internal static DatabaseFinding[] JudgeIndexes(IReadOnlyList<IndexShape> missing) =>
        MissingIndexes.Describe(missing) is { } found ? [new("a whole schema", found, DatabaseFitness.Unfit, MissingIndexes.Advice)] : [];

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
        return $"{database.Name} has schema {sql.SchemaVersion}";
    }
}
