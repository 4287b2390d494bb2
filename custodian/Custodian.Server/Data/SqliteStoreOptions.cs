namespace Custodian.Server.Data;

/// <summary>Options of a server's SQLite database.</summary>
internal sealed record SqliteStoreOptions
{
    /// <summary>SQLite's application_id of a node's database: "CUST".</summary>
    internal const int NodeApplicationId = 0x43555354;

    /// <summary>The database file. SQLite makes files with the suffixes <c>-wal</c> and <c>-shm</c> beside it.</summary>
    internal required string Path { get; init; }

    /// <summary>SQLite's <c>application_id</c> of such databases. Any other file is refused. Default: that of a node's.</summary>
    internal int ApplicationId { get; init; } = NodeApplicationId;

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
    internal TimeSpan BusyTimeout { get; init; } = TimeSpan.FromSeconds(5);
}
