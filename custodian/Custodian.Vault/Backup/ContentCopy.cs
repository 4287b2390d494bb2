using System.Security.Cryptography;
using Custodian.Server.Files;
using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Service.Backup;

/// <summary>The contents of a backup or a restore.</summary>
/// <param name="Folder">Where they are now.</param>
/// <param name="Contents">How many the database names.</param>
/// <param name="Copied">How many of them were copied this time.</param>
/// <param name="Bytes">The size of all.</param>
/// <param name="Unreadable">The files that are missing, damaged or unreadable where they came from, and have no sound copy.</param>
internal sealed record CopiedVault(string Folder, long Contents, long Copied, long Bytes, IReadOnlyList<string> Unreadable)
{
    /// <summary>The files that are missing or damaged in the vault, while the backup has a sound copy.</summary>
    public IReadOnlyList<string> OnlyInBackup { get; init; } = [];

    /// <summary>The first damage that SQLite finds in the copy of the database; null if there is none.</summary>
    public string? DatabaseDamage { get; init; }

    /// <summary>Which contents are not in the copy.</summary>
    internal string Missing => $"{Unreadable.Count} of {Contents} contents cannot be read: {Name(Unreadable)}";

    /// <summary>The first three files.</summary>
    internal static string Name(IReadOnlyList<string> files) => string.Join(", ", files.Take(3)) + (files.Count > 3 ? " …" : "");
}

/// <summary>Copies the contents that a database names from one folder to another, and compares each copy with its hash.</summary>
/// <remarks>
/// A copy in a backup gets its source's time of modification when both files are sound. While the two times differ, each backup reads both
/// files. So it finds a file that a program has changed, and repeats each finding until somebody has mended it.
/// </remarks>
/// <param name="rotation">Null for a restore, which reads every file.</param>
internal sealed class ContentCopy(ContentFolder source, ContentFolder target, CheckRotation? rotation)
{
    private readonly List<string> _unreadable = [];
    private readonly List<string> _onlyInBackup = [];
    private long _copied;

    /// <summary>
    /// A file that cannot be read does not stop the others: a damaged disk must not keep everybody's data out of the backups.
    /// </summary>
    /// <exception cref="IOException">The target cannot be written.</exception>
    internal CopiedVault Run(string database, CancellationToken cancellation)
    {
        var contents = (VaultDatabase.Options("") with { Path = database }).Read(VaultBackup.ReadContents);
        foreach ((string file, long size, ObjectHash hash) in contents)
        {
            cancellation.ThrowIfCancellationRequested();
            if (rotation is null)
            {
                _ = HashOf(target.PathOf(file)) == hash || TryCopy(file, hash);
            }
            else if (rotation.Value.IsDue(hash) || !IsUnchanged(file, size))
            {
                Stamp(file, BackUp(file, hash) ? TimeOfSource(file) : DateTime.UnixEpoch.AddMilliseconds(rotation.Value.NowMs));
            }
        }

        DurableFile.SyncFolderOf(target.PathOf("any"));
        string folder = Path.GetDirectoryName(target.Content)!;
        return new CopiedVault(folder, contents.Count, _copied, contents.Sum(content => content.Size), _unreadable)
        {
            OnlyInBackup = _onlyInBackup,
        };
    }

    /// <returns>Whether both files are sound now.</returns>
    private bool BackUp(string file, ObjectHash hash)
    {
        if (HashOf(target.PathOf(file)) != hash)
        {
            return TryCopy(file, hash);
        }

        bool isSourceSound = HashOf(source.PathOf(file)) == hash;
        if (!isSourceSound)
        {
            _onlyInBackup.Add(file);
        }

        return isSourceSound;
    }

    /// <summary>A damaged copy replaces no file. If there is none, the copy stays, because its owner may still read a part of it.</summary>
    /// <returns>Whether the copy is sound.</returns>
    private bool TryCopy(string file, ObjectHash hash)
    {
        string unfinished = Path.Combine(target.Uploads, file);
        bool isSound = false;
        try
        {
            DurableFile.CopyPrivately(source.PathOf(file), unfinished);
            isSound = HashOf(unfinished) == hash;
            if (isSound || !File.Exists(target.PathOf(file)))
            {
                File.Move(unfinished, target.PathOf(file), overwrite: true);
                _copied++;
            }
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException && HashOf(source.PathOf(file)) is null)
        {
            // The result names the file.
        }

        if (!isSound)
        {
            File.Delete(unfinished);
            _unreadable.Add(file);
        }

        return isSound;
    }

    private bool IsUnchanged(string file, long size) =>
        new FileInfo(target.PathOf(file)) is { Exists: true } copy && copy.Length == size && copy.LastWriteTimeUtc == TimeOfSource(file);

    /// <summary>In whole seconds, because the backup's file system may keep no finer time.</summary>
    private DateTime TimeOfSource(string file)
    {
        DateTime time = File.GetLastWriteTimeUtc(source.PathOf(file));
        return time.AddTicks(-(time.Ticks % TimeSpan.TicksPerSecond));
    }

    private void Stamp(string file, DateTime time)
    {
        try
        {
            File.SetLastWriteTimeUtc(target.PathOf(file), time);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // There is no copy, or its file system sets no times. The next backup reads the file again.
        }
    }

    /// <summary>Null if the file cannot be read.</summary>
    private static ObjectHash? HashOf(string path)
    {
        try
        {
            using Stream? file = File.Exists(path) ? new FileStream(path, new FileStreamOptions { BufferSize = 64 * 1024 }) : null;
            return file is not null && ObjectHash.TryRead(SHA256.HashData(file), out ObjectHash hash) ? hash : null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
