using System.IO.Compression;
using System.Text;
using Custodian.Vault.Folders;

namespace Custodian.Vault.Imports;

/// <summary>A file of an export.</summary>
/// <param name="Path">Its name, with <c>/</c> between the directories.</param>
/// <param name="Size">Its length in bytes.</param>
/// <param name="Open">Opens its content.</param>
internal sealed record ExportFile(string Path, long Size, Func<Stream> Open);

/// <summary>
/// The files of an export, in a folder or in a zip (export.md, sections 3 and 4). Anybody may have made it. Nothing is unpacked to the
/// disk.
/// </summary>
internal sealed class ExportFiles : IDisposable
{
    /// <summary>The longest list, and the longest directory of a zip, in bytes.</summary>
    internal const int LongestList = 32 << 20;

    private const int MostEntries = 100_000;
    private const long UnpackedAllowance = 64 << 20;
    private const int HighestRatio = 100;

    private readonly Dictionary<string, ExportFile> _files = [];
    private MeteredStream? _zip;
    private int _entries;

    private ExportFiles() { }

    /// <summary>The files by <see cref="KeyOf"/> of their paths, without those that systems add by themselves.</summary>
    internal IReadOnlyDictionary<string, ExportFile> All => _files;

    /// <exception cref="VaultException">It is refused.</exception>
    /// <exception cref="IOException">It cannot be read.</exception>
    internal static ExportFiles Open(string path)
    {
        var files = new ExportFiles();
        try
        {
            if (Directory.Exists(path))
            {
                files.AddFolder(new DirectoryInfo(path), "");
            }
            else
            {
                files.AddZip(new FileInfo(path));
            }

            return files;
        }
        catch
        {
            files.Dispose();
            throw;
        }
    }

    /// <summary>The files of a backup.</summary>
    /// <exception cref="VaultException">Two have the same path.</exception>
    internal static ExportFiles Of(IEnumerable<ExportFile> all)
    {
        var files = new ExportFiles();
        foreach (ExportFile file in all)
        {
            files.Add(file);
        }

        return files;
    }

    /// <summary>The same text for paths that some system takes for the same.</summary>
    internal static string KeyOf(string path) => FolderPath.Fold(path.Replace('\\', '/'));

    /// <summary>Whether a path stays inside the export on every system.</summary>
    internal static bool IsSafe(string path) =>
        path is not ("" or ['/' or '\\', ..] or [(>= 'A' and <= 'Z') or (>= 'a' and <= 'z'), ':', ..])
        && !path.Contains('\0', StringComparison.Ordinal)
        && !path.Split('/', '\\').Contains("..");

    /// <summary>Reads a whole file, and compares it with what the zip or the folder says of it.</summary>
    /// <exception cref="VaultException">It has another size or checksum.</exception>
    internal static async Task CheckAsync(ExportFile file, Stream destination, CancellationToken cancellation)
    {
        (byte[] buffer, long size) = (new byte[1 << 16], 0);
        try
        {
            await using Stream content = file.Open();
            while (size <= file.Size && await content.ReadAsync(buffer, cancellation).ConfigureAwait(false) is > 0 and var count)
            {
                size += count;
                await destination.WriteAsync(buffer.AsMemory(0, count), cancellation).ConfigureAwait(false);
            }
        }
        catch (InvalidDataException)
        {
            // A zip's stream also throws this if the CRC-32 differs.
            size = -1;
        }

        if (size != file.Size)
        {
            throw VaultException.OfExport($"{Shown(file.Path)} is damaged, or packed in an unknown way");
        }
    }

    public void Dispose() => _zip?.Dispose();

    private static string Shown(string path) => path.Length > 200 ? $"{path[..200]}…" : path;

    private static bool IsAddedBySystem(string path) =>
        path.StartsWith("__MACOSX/", StringComparison.Ordinal)
        || path[(path.LastIndexOf('/') + 1)..] is ".DS_Store" or "Thumbs.db" or "desktop.ini" or ['.', '_', ..];

    private static VaultException NoZip() => VaultException.OfExport("it is neither a folder nor a whole zip");

    private static VaultException Link(string path) => VaultException.OfExport($"{Shown(path)} is a symbolic link");

    private void AddFolder(DirectoryInfo folder, string above)
    {
        foreach (FileSystemInfo entry in folder.EnumerateFileSystemInfos())
        {
            Count(1);
            string path = FolderPath.Join(above, entry.Name);
            if (entry.LinkTarget is not null)
            {
                throw Link(path);
            }

            if (entry is FileInfo file)
            {
                // A pipe or a device has the length 0, and opening one may never end.
                Add(new ExportFile(path, file.Length, () => file.Length == 0 ? Stream.Null : SharedFile.OpenRead(file.FullName)));
            }
            else
            {
                AddFolder((DirectoryInfo)entry, path);
            }
        }
    }

    private void AddZip(FileInfo file)
    {
        _zip = file.Length > 0 || file.LinkTarget is not null ? new MeteredStream(SharedFile.OpenRead(file.FullName)) : throw NoZip();
        ZipArchiveEntry[] entries = ReadDirectory(Encoding.UTF8);
        Count(entries.Length);
        if (entries.Sum(entry => (double)unchecked((ulong)entry.Length)) > UnpackedAllowance + (HighestRatio * (double)_zip.Length))
        {
            throw VaultException.OfExport($"its files would be more than {HighestRatio} times as large as the zip");
        }

        if (entries.Sum(entry => (double)unchecked((ulong)entry.CompressedLength)) > _zip.Length || entries.Any(entry => entry.IsEncrypted))
        {
            throw VaultException.OfExport("the files in the zip overlap, or are encrypted");
        }

        // Windows writes names in its old code page.
        ZipArchiveEntry[] old = entries.Any(IsMisread) ? ReadDirectory(CodePagesEncodingProvider.Instance.GetEncoding(437)!) : entries;
        foreach (ZipArchiveEntry entry in entries.Zip(old, (modern, other) => IsMisread(modern) ? other : modern))
        {
            AddEntry(entry, entry.FullName.Replace('\\', '/'));
        }

        static bool IsMisread(ZipArchiveEntry entry) => entry.FullName.Contains('\uFFFD', StringComparison.Ordinal);
    }

    private ZipArchiveEntry[] ReadDirectory(Encoding names)
    {
        try
        {
            _zip!.Allowance = LongestList;
            ZipArchiveEntry[] entries = [.. new ZipArchive(_zip, ZipArchiveMode.Read, leaveOpen: true, names).Entries];
            _zip.Allowance = long.MaxValue;
            return entries;
        }
        catch (InvalidDataException)
        {
            throw NoZip();
        }
    }

    private void AddEntry(ZipArchiveEntry entry, string path)
    {
        const int UnixType = 0xF000;
        const int UnixLink = 0xA000;
        if (!IsSafe(path))
        {
            throw VaultException.OfExport($"the name {Shown(path)} leads out of the zip");
        }

        if (((entry.ExternalAttributes >> 16) & UnixType) == UnixLink)
        {
            throw Link(path);
        }

        if (!path.EndsWith('/'))
        {
            Add(new ExportFile(path, entry.Length, entry.Open));
        }
    }

    private void Add(ExportFile file)
    {
        if (!IsAddedBySystem(file.Path) && !_files.TryAdd(KeyOf(file.Path), file))
        {
            throw VaultException.OfExport($"it has two files called {Shown(file.Path)}");
        }
    }

    private void Count(int entries)
    {
        if ((_entries += entries) > MostEntries)
        {
            throw VaultException.OfExport($"it has more than {MostEntries} files and folders");
        }
    }
}
