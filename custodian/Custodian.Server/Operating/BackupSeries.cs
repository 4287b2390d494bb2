using System.CommandLine;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Custodian.Server.Data;
using Custodian.Server.Files;
using Custodian.Server.Host;

namespace Custodian.Server.Operating;

/// <summary>
/// The backups that <c>backup --keep</c> makes of one database in one folder. A node's are files, and a vault's are folders.
/// </summary>
/// <remarks>
/// A new backup is named <c>unchecked-ID</c> until it has passed its check, and then <c>TIME-ID</c>. So a crash or a finding leaves at most
/// one unchecked backup, and never removes the newest sound one. ID comes from the database. So the series leaves the operator's own
/// backups alone, and also those of another server, or of a database that was lost. A backup with changes that the database lacks may be
/// their only copy. It leaves the series as <c>newer-TIME-ID</c>, and only the operator deletes it.
/// </remarks>
internal sealed class BackupSeries : IDisposable
{
    /// <summary>
    /// A backup must not fill the disk of a serving database. Below this many free bytes, the alert CustodianDiskSpace fires.
    /// </summary>
    private const long ReservedBytes = 1_500_000_000;

    private const string TimeFormat = "yyyy-MM-dd'T'HHmmss.fff'Z'";

    private const string AsidePrefix = "newer-";

    private readonly BackupSource _source;
    private readonly string _folder;
    private readonly string _suffix;
    private readonly int _keep;
    private readonly DataLock _lock;

    private BackupSeries(BackupSource source, string folder, string suffix, int keep, DataLock held) =>
        (_source, _folder, _suffix, _keep, _lock) = (source, folder, suffix, keep, held);

    /// <summary>Where the next backup is written and checked.</summary>
    internal string Unchecked => Path.Combine(_folder, $"unchecked{_suffix}");

    private string LinkToNewest => Path.Combine(_folder, "newest");

    /// <summary>Lists the backups in the order of their making, the newest first. Their names do not tell that if the clock was wrong.</summary>
    private string OrderFile => Path.Combine(_folder, $".order{_suffix}");

    internal static Option<int?> KeepOption() =>
        new("--keep")
        {
            HelpName = "COUNT",
            Description =
                "for a timer: add a backup to the folder --to if 1.5 GB stay free, and verify it. If it passes, "
                + "point the link 'newest' at it, and keep this many of such backups; at least 2",
            CustomParser = given => WholeNumber.Parse<int>(given),
        };

    /// <summary>Locks the folder, and sets aside the backups that are newer than the database.</summary>
    /// <exception cref="OperatorException">The count is below 2, or another process uses the folder.</exception>
    internal static async Task<BackupSeries> OpenAsync(string folder, int keep, BackupSource source, CancellationToken cancellation)
    {
        if (keep < 2)
        {
            throw new OperatorException($"--keep is {keep}; it must be 2 or more", ExitCode.Usage);
        }

        DurableFile.MakeFolder(folder);
        DataLock held = await DataLock.TryTakeAloneAsync(folder, TimeSpan.Zero, cancellation)
            ?? throw new OperatorException($"another process uses {folder}; wait for its end, or choose another folder");
        byte[] id = SHA256.HashData(Encoding.UTF8.GetBytes($"{source.Server} {source.CreatedMs}"));
        var series = new BackupSeries(source, folder, $"-{Convert.ToHexStringLower(id, 0, 4)}", keep, held);
        try
        {
            series.SetNewerAside();
            return series;
        }
        catch
        {
            series.Dispose();
            throw;
        }
    }

    /// <param name="database">The path of the database that will be copied.</param>
    /// <param name="moreBytes">The size of everything else that will be copied.</param>
    /// <exception cref="OperatorException">The backup would leave too little free space.</exception>
    internal void RequireSpace(string database, long moreBytes = 0)
    {
        long needed = SizeOf(database) + SizeOf($"{database}-wal") + moreBytes + ReservedBytes;
        long free = new DriveInfo(_folder).AvailableFreeSpace;
        if (free < needed)
        {
            throw new OperatorException(
                $"{_folder} has {free / 1_000_000} MB free, and a backup needs {needed / 1_000_000} MB with its reserve; "
                    + "no backup was made or removed; enlarge the disk, or move other files away, such as backups named newer-*"
            );
        }

        static long SizeOf(string path) => new FileInfo(path) is { Exists: true } file ? file.Length : 0;
    }

    /// <summary>
    /// The backup that the next one will replace; null while the series is not full. It is never the one that passed last.
    /// </summary>
    internal string? FindOldest() => ListPassed().Skip(_keep - 1).LastOrDefault();

    /// <summary>Gives the unchecked backup its final name, and then removes the oldest backups.</summary>
    /// <returns>Its path.</returns>
    internal string Accept(DateTimeOffset made)
    {
        string[] passed = [.. ListPassed()];
        string name = NameOf(made.UtcDateTime);
        string path = Path.Combine(_folder, name);

        // A crash after this leaves the name of a backup that does not exist, and the next run drops it.
        DurableFile.Replace(OrderFile, string.Join('\n', passed.Select(Path.GetFileName).Prepend(name)));

        // This also renames a file.
        Directory.Move(Unchecked, path);
        if (new FileInfo(LinkToNewest).LinkTarget is not null)
        {
            File.Delete(LinkToNewest);
        }

        File.CreateSymbolicLink(LinkToNewest, name);
        DurableFile.SyncFolderOf(path);
        SetNewerAside();
        Array.ForEach([.. ListPassed().Skip(_keep)], Remove);
        DurableFile.SyncFolderOf(path);
        return path;
    }

    /// <summary>The error for an unchecked backup that has findings.</summary>
    internal OperatorException Rejection() =>
        new($"the backup has findings; it stays as {Unchecked} until the next run, and so do the backups that passed", ExitCode.Findings);

    public void Dispose() => _lock.Dispose();

    private string NameOf(DateTime made) => made.ToString(TimeFormat, CultureInfo.InvariantCulture) + _suffix;

    /// <summary>
    /// Spares the backup that passed last, because the link must stay usable until another one has passed. A crash between the steps
    /// leaves a backup that <c>status</c> names only after the next run.
    /// </summary>
    private void SetNewerAside()
    {
        // An unchecked backup that cannot be read is usually one that a crash has left half written.
        string[] backups = [.. ListPassed().Skip(1), Unchecked];
        foreach (string backup in backups.Where(each => _source.IsOlderThan(each, ifUnreadable: each != Unchecked)))
        {
            string name = backup == Unchecked ? NameOf(File.GetLastWriteTimeUtc(backup)) : Path.GetFileName(backup);
            Directory.Move(backup, Path.Combine(_folder, AsidePrefix + name));
        }

        DataHistory.NoteSetAside(_source.Database.Path, Directory.GetFileSystemEntries(_folder, $"{AsidePrefix}*{_suffix}"));
    }

    /// <summary>A folder first loses its name, so that a crash leaves no half-deleted backup that seems to have passed.</summary>
    private void Remove(string backup)
    {
        if (Directory.Exists(backup))
        {
            Directory.Move(backup, Unchecked);
            Directory.Delete(Unchecked, recursive: true);
        }
        else
        {
            File.Delete(backup);
        }
    }

    /// <summary>The newest comes first. A backup that the list lacks counts as newer than all in it, so it is deleted last.</summary>
    private IEnumerable<string> ListPassed()
    {
        string? newest = new FileInfo(LinkToNewest).LinkTarget;

        // If root has made a backup by hand, the list is root's. The timer's next run replaces it.
        string[] order = File.Exists(OrderFile) && !FileFailure.IsForbidden(OrderFile) ? File.ReadAllLines(OrderFile) : [];
        return new DirectoryInfo(_folder)
            .GetFileSystemInfos($"*{_suffix}")
            .Where(entry => DateTime.TryParseExact(entry.Name[..^_suffix.Length], TimeFormat, CultureInfo.InvariantCulture, default, out _))
            .OrderByDescending(entry => entry.Name == newest)
            .ThenBy(entry => Array.IndexOf(order, entry.Name))
            .ThenByDescending(entry => entry.Name, StringComparer.Ordinal)
            .Select(entry => entry.FullName);
    }
}
