using Custodian.Server.Data.Sqlite;

namespace Custodian.Server.Data;

/// <summary>Says where a server's database is, and opens it with its driver.</summary>
internal sealed record DatabaseOptions
{
    internal static readonly TimeSpan UsualBusyTimeout = TimeSpan.FromSeconds(5);

    /// <summary>The database file. SQLite makes files with the suffixes <c>-wal</c> and <c>-shm</c> beside it.</summary>
    internal required string Path { get; init; }

    internal required Schema Schema { get; init; }

    /// <summary>
    /// SQLite's <c>max_page_count</c>, in pages of 4096 bytes. Writes beyond it fail as if the disk were full. Default 0: no limit.
    /// </summary>
    internal int MaxPageCount { get; init; }

    /// <summary>Whether opening upgrades an older schema. Default false: an older schema is refused.</summary>
    internal bool Migrate { get; init; }

    /// <summary>How many calls share one transaction and its fsync at most. Default 64, at least 1.</summary>
    internal int BatchSize { get; init; } = 64;

    /// <summary>How many calls may wait for the writer. Further ones are refused as busy. Default 1024, at least 1.</summary>
    internal int QueueLength { get; init; } = 1024;

    /// <summary>How many connections serve reads. Default 2, at least 1.</summary>
    internal int Readers { get; init; } = 2;

    /// <summary>How long to wait for a lock that another process holds. Default 5 s.</summary>
    internal TimeSpan BusyTimeout { get; init; } = UsualBusyTimeout;

    /// <summary>Opens a connection that only reads. A command that reads once needs no <see cref="Database"/>.</summary>
    /// <exception cref="StorageException">There is no database, or it is another program's.</exception>
    internal Sql OpenReader() => SqliteFile.OpenReader(this);

    /// <summary>Opens a connection whose commits are durable, and that overwrites what it deletes.</summary>
    /// <exception cref="StorageException">There is no database, or it is another program's.</exception>
    internal Sql OpenWriter() => SqliteFile.OpenWriter(this);

    /// <summary>Reads once, on a connection of its own.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal T Read<T>(Func<Sql, T> read)
    {
        using Sql sql = OpenReader();
        return read(sql);
    }

    /// <inheritdoc cref="SqliteFile.Create"/>
    internal void Create(Action<Sql> fill) => SqliteFile.Create(this, fill);
}
