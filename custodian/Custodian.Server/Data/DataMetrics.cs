using System.Diagnostics.Metrics;

namespace Custodian.Server.Data;

/// <summary>Measures the data folder of a server: its free disk space, its last backup and the commits that failed.</summary>
internal static class DataMetrics
{
    /// <param name="program">The server's program, for the texts.</param>
    /// <param name="made">When the database was made.</param>
    internal static void Measure(Meter meter, string program, DatabaseOptions options, DateTimeOffset made, TimeProvider time)
    {
        string database = options.Path;
        var disk = new DriveInfo(Path.GetDirectoryName(database)!);
        meter.CreateObservableGauge(
            "custodian.disk.free",
            () => disk.AvailableFreeSpace,
            "By",
            "Free space of the disk with the database."
        );

        // PostgreSQL's own tools make its backups, and no server learns of them.
        if (!options.IsShared)
        {
            meter.CreateObservableGauge(
                "custodian.backup.age",
                () => (time.GetUtcNow() - (DataHistory.LastBackup(database) ?? made)).TotalSeconds,
                "s",
                $"Time since the last '{program} backup', or since '{program} init' if there was none. "
                    + "Replicas on PostgreSQL do not have it: watch the backups of PostgreSQL instead."
            );
        }

        meter.CreateObservableCounter(
            "custodian.store.commit_failures",
            () => DataHistory.FailedCommits(database),
            "{commit}",
            "Failed commits to SQLite since the database was made. Each ends the server, so a file beside the database keeps the "
                + "count."
        );
    }
}
