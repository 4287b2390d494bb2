namespace Custodian.Server.Files;

/// <summary>The suffixes of the files that SQLite may leave beside a database.</summary>
internal static class DatabaseFiles
{
    /// <summary>Its logs. They hold a part of the database.</summary>
    internal static string[] Logs { get; } = ["-wal", "-journal"];

    /// <summary>All of them.</summary>
    internal static string[] Companions { get; } = [.. Logs, "-shm"];
}
