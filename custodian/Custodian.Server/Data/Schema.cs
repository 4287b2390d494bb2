using System.Collections.Immutable;

namespace Custodian.Server.Data;

/// <summary>The statements that change schema <c>To - 1</c> to schema <c>To</c>.</summary>
/// <param name="Script">For SQLite. Never edit or reformat it once it is released: existing databases would count as tampered.</param>
/// <param name="Postgres">For PostgreSQL. Null in the steps before its first schema, whose script makes all tables.</param>
internal sealed record Migration(int To, string Script, string? Postgres = null);

/// <summary>The tables of a server's database. Upgrades and checks them.</summary>
/// <param name="ApplicationId">The number that marks such a database. Any other file is refused.</param>
/// <param name="Migrations">The steps from an empty database to the newest schema. There is no way back.</param>
/// <param name="ForeignText">The message for any other file, behind the file's name.</param>
internal sealed record Schema(int ApplicationId, ImmutableArray<Migration> Migrations, string ForeignText)
{
    /// <summary>The number of the last migration.</summary>
    internal int Newest => Migrations[^1].To;

    /// <summary>The schema of a database that has taken only the steps up to a version.</summary>
    internal Schema UpTo(int version) => this with { Migrations = [.. Migrations.Where(step => step.To <= version)] };

    /// <summary>
    /// Upgrades a database. Each step and its number are one transaction, unless one is open. After a crash, the next opening continues.
    /// </summary>
    /// <remarks>Replicas with an older program may serve a shared database. So it is upgraded only inside the caller's transaction, which
    /// must have found that there are none. Otherwise it is only checked.</remarks>
    /// <param name="taken">Gets the number of each step, and can write further data in its transaction.</param>
    /// <exception cref="StorageException"><see cref="StorageFault.NewerSchema"/>: the database has a newer schema than this
    /// program.</exception>
    internal void Upgrade(Sql sql, Action<int>? taken = null)
    {
        RefuseNewer(sql);
        if (sql.IsShared && !sql.IsInTransaction)
        {
            RefuseOlder(sql, "migrate");
            return;
        }

        foreach (Migration step in Migrations)
        {
            if (sql.IsInTransaction)
            {
                Take(step);
            }
            else
            {
                sql.InTransaction(() => Take(step));
            }
        }

        void Take(Migration step)
        {
            // The version is read inside the transaction, because another process may have upgraded the database meanwhile.
            if (sql.SchemaVersion < step.To)
            {
                sql.Migrate(step);
                taken?.Invoke(step.To);
            }
        }
    }

    /// <summary>Refuses a database with a newer schema, and one with a <see cref="MoveMark"/>.</summary>
    /// <exception cref="StorageException"><see cref="StorageFault.NewerSchema"/>.</exception>
    internal void RefuseNewer(Sql sql)
    {
        (int found, int known) = (sql.SchemaVersion, Newest);
        if (MoveMark.IsIn(found))
        {
            MoveMark.Refuse(sql);
            found -= MoveMark.Offset;
        }

        if (found > known)
        {
            throw new StorageException(
                StorageFault.NewerSchema,
                $"the database {sql.Name} has schema {found}, but this program knows only schemas up to {known}; run the newer program again"
            )
            {
                Restore = (sql.Name, "to go back instead, restore the backup that was made before it was installed"),
            };
        }
    }

    /// <summary>
    /// Refuses a database with an older schema. Most commands do not upgrade it, because an older server may be running beside them.
    /// </summary>
    /// <param name="upgrade">The command that upgrades a file.</param>
    /// <exception cref="StorageException"><see cref="StorageFault.Unavailable"/>.</exception>
    internal void RefuseOlder(Sql sql, string upgrade)
    {
        if (sql.SchemaVersion is var found && found < Newest)
        {
            string advice = sql.IsShared ? "run 'migrate'" : $"start '{upgrade}' once";
            throw new StorageException(
                StorageFault.Unavailable,
                $"the database {sql.Name} has the older schema {found}; {advice} to upgrade it"
            );
        }
    }

    /// <summary>Refuses a database whose tables somebody changed.</summary>
    /// <exception cref="StorageException"><see cref="StorageFault.Tampered"/>.</exception>
    internal void RefuseChanged(Sql sql)
    {
        if (!sql.HasTablesOf(Migrations))
        {
            throw new StorageException(StorageFault.Tampered, $"the tables of {sql.Name} are not those that this program makes");
        }
    }

    /// <summary>Whether the tables are those of the version that the database claims, which may be an older one.</summary>
    internal bool Describes(Sql sql) =>
        sql.SchemaVersion is var found && MoveMark.IsIn(found)
            ? sql.HasTablesOf([.. UpTo(found - MoveMark.Offset).Migrations, MoveMark.StepFrom(found - MoveMark.Offset)])
            : sql.HasTablesOf(UpTo(found).Migrations);

    /// <summary>The indexes and constraints that a shared database lacks, of those that its own version has.</summary>
    internal IReadOnlyList<IndexShape> FindMissingIndexes(Sql sql) =>
        sql.FindMissingIndexes(UpTo(sql.SchemaVersion % MoveMark.Offset).Migrations);
}
