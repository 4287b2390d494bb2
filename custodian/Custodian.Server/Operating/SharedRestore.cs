using System.CommandLine;
using Custodian.Server.Data;
using Custodian.Server.Host;
using Custodian.Server.Restore;

namespace Custodian.Server.Operating;

/// <summary>
/// The PostgreSQL part of the commands <c>backup</c> and <c>restore</c>, for node and vault. PostgreSQL's own tools make the backups, and
/// do not flag them as copies. So after restoring a backup, the operator flags the database with <c>restore --mark</c>.
/// </summary>
internal static class SharedRestore
{
    /// <summary>Makes the option <c>--mark</c>.</summary>
    /// <param name="others">The options that cannot be given with it.</param>
    internal static Option<bool> MarkOption(params Option[] others)
    {
        var mark = new Option<bool>("--mark")
        {
            Description =
                "mark the database in place as a restored copy, after you have restored a backup of PostgreSQL; this cannot be undone",
        };
        mark.Validators.Add(given =>
        {
            if (Array.Find(others, other => given.GetResult(other) is { Implicit: false }) is { } other && !given.Implicit)
            {
                given.AddError($"--mark and {other.Name} cannot be given together");
            }
        });
        return mark;
    }

    /// <exception cref="OperatorException">The database is PostgreSQL, whose own tools make its backups.</exception>
    internal static void RefuseBackup(ServerSettings settings) =>
        Refuse(settings, "back it up with PostgreSQL's own tools, such as pg_dump or pg_basebackup");

    /// <exception cref="OperatorException">The database is PostgreSQL, whose own tools restore its backups.</exception>
    internal static void RefusePlacing(ServerSettings settings) =>
        Refuse(
            settings,
            $"stop all replicas, put a backup back with PostgreSQL's own tools, and run '{settings.ProgramName} restore --mark'; for a backup "
                + $"of SQLite, restore it without database:postgres, and then run '{settings.ProgramName} move --to postgres'"
        );

    /// <summary>
    /// Enables a PostgreSQL database again that was disabled when its data moved to an SQLite file. If that file is lost, this database may
    /// be the only copy left. Call it in the transaction that flags the database as restored.
    /// </summary>
    /// <exception cref="OperatorException">
    /// The database is the target of an unfinished data migration, or the SQLite file still exists.
    /// </exception>
    internal static void Revive(DatabaseOptions database, Sql sql)
    {
        if (MoveMark.Read(sql) is not { } mark)
        {
            return;
        }

        if (!mark.IsSource)
        {
            throw new OperatorException($"{mark.Explain(database.Name)}, or put a later backup back");
        }

        if (File.Exists(database.Path))
        {
            throw new OperatorException(
                $"{mark.Explain(database.Name)}; to go on without the newer data, first move {database.Path} elsewhere"
            );
        }

        mark.Remove(sql);
    }

    /// <summary>Prints that the database is flagged as restored, and the command that accepts the loss.</summary>
    internal static void PrintMarked(ServerSettings settings, Restoration restoration, bool json)
    {
        var marked = new
        {
            Database = settings.Database.Name,
            BehindSince = Restoration.FormatTime(restoration.BehindMs),
            Accept = restoration.Words,
        };
        Terminal.Print(json, marked, text =>
        {
            text.WriteLine($"marked    {marked.Database}, as a copy that has forgotten what happened after {marked.BehindSince}");
            text.WriteLine($"limited   {restoration.Texts.Limit}");
            text.WriteLine($"next      {restoration.Texts.Command} --accept \"{marked.Accept}\"");
            text.WriteLine(
                $"          the {restoration.Texts.Server} may start before that, and refuses {restoration.Texts.Calls} until then"
            );
        });
    }

    private static void Refuse(ServerSettings settings, string advice)
    {
        if (settings.Database is { IsShared: true } shared)
        {
            throw new OperatorException($"the database is {shared.Name}; {advice}", ExitCode.Usage);
        }
    }
}
