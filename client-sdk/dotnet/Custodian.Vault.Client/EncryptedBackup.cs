using System.IO.Compression;
using System.Text.Json;
using Custodian.Vault.Backups;
using Custodian.Vault.Flows;
using Custodian.Vault.Imports;

namespace Custodian.Vault;

/// <summary>
/// An opened file from <see cref="VaultClient.BackupAsync"/>. It needs the root, and no server. <see cref="ExportAsync"/> writes its
/// content into a folder, and <see cref="VaultClient.ImportBackupAsync"/> stores it in a vault. Not thread-safe. Dispose it.
/// </summary>
public sealed class EncryptedBackup : IDisposable
{
    private readonly FileStream _file;
    private DecryptingStream? _content;
    private ExportFile[] _entries = [];

    private EncryptedBackup(FileStream file) => _file = file;

    /// <summary>When the backup was made. Show it to the user, because anybody can put an older backup in the place of a newer one.</summary>
    public DateTimeOffset Time { get; private set; }

    /// <summary>
    /// Whether the backup is under a key that the root has replaced. Warn the user: if that key was stolen, the thief can have forged it.
    /// </summary>
    public bool IsUnderFormerKey { get; private set; }

    /// <summary>The files of its export.</summary>
    internal IEnumerable<ExportFile> Files => _entries.Where(entry => !entry.Path.EndsWith('/'));

    /// <summary>Whether a file begins as a backup does. This needs no key, and checks nothing else.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static bool IsBackup(string path)
    {
        using FileStream file = SharedFile.OpenRead(path);
        return BackupHeader.Begins(file);
    }

    /// <summary>Opens a backup, and checks all of it.</summary>
    /// <param name="path">The file. It cannot be a pipe.</param>
    /// <param name="root">
    /// The root of the vault, also with other line ends, or a later root that carries its key. The backup keeps no copy of it.
    /// </param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="IOException">The file cannot be read.</exception>
    /// <exception cref="VaultException">
    /// With <see cref="VaultCause.BackupRefused"/>, the file is cut or changed, or is no backup. With
    /// <see cref="VaultCause.OtherBackupKey"/>, this root does not open it.
    /// </exception>
    public static async Task<EncryptedBackup> OpenAsync(string path, ReadOnlyMemory<byte> root, CancellationToken cancellation = default)
    {
        var backup = new EncryptedBackup(SharedFile.OpenRead(path));
        try
        {
            await backup.ReadAsync(root, cancellation).ConfigureAwait(false);
            return backup;
        }
        catch (Exception error) when (error is VaultFormatException or InvalidDataException)
        {
            backup.Dispose();
            throw VaultException.BackupDamaged();
        }
        catch
        {
            backup.Dispose();
            throw;
        }
    }

    /// <summary>Writes the folder that <see cref="VaultClient.ExportAsync"/> would have written at the time of the backup.</summary>
    /// <param name="folder">A new or empty folder. Its files are not encrypted. Each is written whole or not at all.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="IOException">A file cannot be written, or exists already.</exception>
    /// <exception cref="VaultException">
    /// With <see cref="VaultException.IsPartial"/>, the backup lacks what the message names, and the folder has everything else.
    /// </exception>
    public async Task ExportAsync(string folder, CancellationToken cancellation = default)
    {
        var target = new ExportFolder(folder);
        foreach (string directory in _entries.Select(entry => entry.Path[..(entry.Path.LastIndexOf('/') + 1)]).Distinct())
        {
            target.Make(directory);
        }

        foreach (ExportFile file in Files.Where(file => file.Path != ExportList.Name))
        {
            await target.WriteAsync(file.Path, copy => ExportFiles.CheckAsync(file, copy, cancellation)).ConfigureAwait(false);
        }

        ExportFile list = Files.First(file => file.Path == ExportList.Name);
        await target.EndAsync(copy => ExportFiles.CheckAsync(list, copy, cancellation)).ConfigureAwait(false);
        await using Stream json = list.Open();
        using JsonDocument document = await JsonDocument.ParseAsync(json, cancellationToken: cancellation).ConfigureAwait(false);
        if (ExportList.ReadMissing(document.RootElement) is [_, ..] missing)
        {
            throw VaultException.OfSome("missing in the backup", missing);
        }
    }

    /// <summary>Forgets the key and closes the file.</summary>
    public void Dispose()
    {
        _content?.Dispose();
        _file.Dispose();
    }

    private static ItemKey? FindPresentKey(BackupHeader header, byte[] root)
    {
        byte[] keyringKey = Keyring.DeriveKey(root, header.Vault);
        ItemKey? key = header.FindKey(keyringKey);
        CryptographicOperations.ZeroMemory(keyringKey);
        return key;
    }

    private static ItemKey? FindFormerKey(BackupHeader header, byte[] root)
    {
        using var carried = CarriedKeys.Of(root);
        return carried.All.Select(header.FindKey).FirstOrDefault(key => key is not null);
    }

    private ItemKey FindKey(BackupHeader header, ReadOnlySpan<byte> root)
    {
        using var spellings = RootSpellings.Of(root);
        ItemKey? present = spellings.All.Select(spelling => FindPresentKey(header, spelling)).FirstOrDefault(key => key is not null);
        IsUnderFormerKey = present is null;
        return present
            ?? spellings.All.Select(spelling => FindFormerKey(header, spelling)).FirstOrDefault(key => key is not null)
            ?? throw VaultException.OtherBackupKey();
    }

    private async Task ReadAsync(ReadOnlyMemory<byte> root, CancellationToken cancellation)
    {
        var header = BackupHeader.Read(_file);
        using ItemKey key = FindKey(header, root.Span);
        Time = VaultTime.Of(header.Time);
        _content = new DecryptingStream(_file, key, header.Vault);
        byte[] buffer = Pinned.Bytes(SegmentCipher.SegmentSize);
        while (await _content.ReadAsync(buffer, cancellation).ConfigureAwait(false) > 0)
        {
            CryptographicOperations.ZeroMemory(buffer);
        }

        // A thief of a former key can have made the zip. Its files must not be larger than it, or lead out of the folder.
        var zip = new ZipArchive(_content, ZipArchiveMode.Read, leaveOpen: true);
        _entries = [.. zip.Entries.Select(entry => new ExportFile(entry.FullName, entry.Length, entry.Open))];
        bool fits = _entries.Sum(entry => (double)unchecked((ulong)entry.Size)) <= _content.Length;
        if (!fits || !_entries.All(entry => ExportFiles.IsSafe(entry.Path)) || !Files.Any(file => file.Path == ExportList.Name))
        {
            throw VaultException.OfBackup("it does not hold a valid export");
        }
    }
}
