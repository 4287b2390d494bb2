using System.Collections.Frozen;

namespace Custodian.Server.Host;

/// <summary>
/// Recognises folders on network file systems. SQLite's write-ahead log needs memory that all its processes share, and these file systems
/// have none. FUSE file systems are accepted, because some of them are local.
/// </summary>
internal static partial class NetworkFolder
{
    private static readonly FrozenSet<string> Formats = FrozenSet.Create(
        StringComparer.Ordinal,
        "afs",
        "ceph",
        "cifs",
        "coda",
        "fhgfs",
        "gpfs",
        "kafs",
        "lustre",
        "nfs",
        "novell",
        "panfs",
        "smb",
        "smb2"
    );

    /// <summary>Warns of a data folder on a network file system.</summary>
    internal static void WarnOf(ILogger logger, string folder)
    {
        if (FormatOf(folder) is { } format)
        {
            LogDataOnNetwork(logger, folder, format);
        }
    }

    /// <summary>Refuses to make data on a network file system.</summary>
    /// <exception cref="OperatorException">The folder is on one.</exception>
    internal static void Refuse(string folder)
    {
        if (FormatOf(folder) is { } format)
        {
            throw new OperatorException(
                $"{folder} is on a network file system ({format}), where SQLite can lose data; name a folder on a local disk as 'data'"
            );
        }
    }

    /// <summary>The network file system that a folder is on, or null.</summary>
    internal static string? FormatOf(string folder) => new DriveInfo(folder).DriveFormat is var format && IsNetwork(format) ? format : null;

    /// <param name="format">A file system's name as .NET gives it.</param>
    internal static bool IsNetwork(string format) => Formats.Contains(format);

    [LoggerMessage(
        11,
        LogLevel.Warning,
        "the data folder {Folder} is on a network file system ({Format}), where SQLite can lose data; move it to a local disk"
    )]
    private static partial void LogDataOnNetwork(ILogger logger, string folder, string format);
}
