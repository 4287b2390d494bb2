namespace Custodian.Server.Data;

/// <summary>Says that a database must not serve: its data has moved away, or a move is still filling it.</summary>
/// <remarks>
/// A marked database has the table <c>moving</c>, and 1000 is added to the number of its schema. Every released program refuses a newer
/// schema, and so does the writer of a running server. One transaction sets or removes both.
/// </remarks>
/// <param name="Move">The random name of one move. Its source and its target have the same, until the move has ended.</param>
/// <param name="IsSource">Whether the data has moved away.</param>
/// <param name="Owner">The service that the data belongs to.</param>
/// <param name="Other">The name of the move's other database.</param>
internal sealed record MoveMark(string Move, bool IsSource, string Owner, string Other)
{
    internal const int Offset = 1000;

    private const string Make =
        "CREATE TABLE moving (name TEXT NOT NULL, is_source BIGINT NOT NULL, owner TEXT NOT NULL, other TEXT NOT NULL)";
    private const string Drop = "DROP TABLE moving";
    private const string Ended = "ended";

    /// <summary>Whether this is the number of a marked schema.</summary>
    internal static bool IsIn(int schema) => schema / Offset == 1;

    /// <summary>Refuses a marked database, unless the connection <see cref="Sql.AdmitsMark"/>.</summary>
    /// <exception cref="StorageException"><see cref="StorageFault.NewerSchema"/>.</exception>
    internal static void Refuse(Sql sql)
    {
        if (!sql.AdmitsMark && Read(sql) is { } mark)
        {
            throw new StorageException(StorageFault.NewerSchema, mark.Explain(sql.Name));
        }
    }

    /// <summary>Null if the database has no mark.</summary>
    internal static MoveMark? Read(Sql sql) =>
        IsIn(sql.SchemaVersion)
            ? sql.ReadFirst("SELECT name, is_source, owner, other FROM moving", found => new MoveMark(
                found.Text(0),
                found.Number(1) != 0,
                found.Text(2),
                found.Text(3)
            ))
            : null;

    /// <summary>The step that marks a database of this schema.</summary>
    internal static Migration StepFrom(int schema) => new(schema + Offset, Make, Make);

    /// <summary>Lets the copy of a disabled source be restored like a backup. It may be all that is left of a service.</summary>
    internal static void RemoveFromCopy(Sql copy)
    {
        if (Read(copy) is { IsSource: true } mark)
        {
            copy.InTransaction(() => mark.Remove(copy));
        }
    }

    /// <summary>Marks a database that has no mark. Needs an open transaction, unless the database is being made.</summary>
    internal void Write(Sql sql)
    {
        sql.Migrate(StepFrom(sql.SchemaVersion));
        sql.Write("INSERT INTO moving (name, is_source, owner, other) VALUES (?1, ?2, ?3, ?4)", Move, IsSource ? 1L : 0L, Owner, Other);
    }

    /// <summary>
    /// Takes the move's name from its source, once the target can serve. A backup of the target from the time of the move still has that
    /// name. Together they would look like a move that was broken off, and the stale source would serve again.
    /// </summary>
    internal void End(DatabaseOptions source)
    {
        if (IsSource && Move != Ended)
        {
            using Sql sql = source.OpenWriter();
            sql.InTransaction(() => sql.Run("UPDATE moving SET name = ?1 WHERE name = ?2", Ended, Move));
        }
    }

    /// <summary>Lets the database serve. Needs an open transaction.</summary>
    /// <exception cref="StorageException">The database has another mark, or none.</exception>
    internal void Remove(Sql sql)
    {
        Require(sql);
        sql.Migrate(new Migration(sql.SchemaVersion - Offset, Drop, Drop));
    }

    /// <exception cref="StorageException">The database has another mark, or none.</exception>
    internal void Require(Sql sql)
    {
        if (Read(sql) != this)
        {
            throw new StorageException(
                StorageFault.Unavailable,
                $"another command has changed {sql.Name}; wait for its end, and move again"
            );
        }
    }

    /// <summary>Tells the operator why the database does not serve, and where the data is.</summary>
    internal string Explain(string database) =>
        IsSource
            ? $"the data of {database} has moved to {Other}; let the settings name that database, or run 'move' again if it was broken off"
            : $"{database} is an unfinished copy of {Other}; run the same 'move' again";
}
