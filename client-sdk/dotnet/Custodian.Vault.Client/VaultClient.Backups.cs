using Custodian.Vault.Backups;
using Custodian.Vault.Flows;
using Custodian.Vault.Imports;

namespace Custodian.Vault;

// The copy of a vault that outlives its server.
public sealed partial class VaultClient
{
    /// <summary>
    /// Writes all that an export has into one encrypted file, which <see cref="EncryptedBackup"/> opens with the root. The file shows no name
    /// and no content, so it can lie anywhere. Make a new one after the root has changed.
    /// </summary>
    /// <param name="path">A new file, or an earlier backup of this account. Only a complete backup replaces it.</param>
    /// <param name="progress">Gets the progress of each content.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="IOException">The file cannot be written.</exception>
    /// <exception cref="VaultException">
    /// With <see cref="VaultCause.FileNotReplaced"/>, the file is something else. With <see cref="VaultException.IsPartial"/>, something
    /// could not be read: a new file has everything else, and an existing one is unchanged. With
    /// <see cref="VaultFailure.RootIsChanging"/>, a change of the root must end first.
    /// </exception>
    public Task BackupAsync(string path, IProgress<VaultProgress>? progress = null, CancellationToken cancellation = default) =>
        new BackupFlow(_session, NewExport(), progress).WriteAsync(Path.GetFullPath(path), cancellation);

    /// <summary>As <see cref="BackupAsync"/>, but into a stream. Keep the former backup until this has succeeded.</summary>
    /// <param name="destination">It must allow synchronous writes. The caller flushes and disposes it.</param>
    /// <param name="progress">Gets the progress of each content.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="VaultException">
    /// With <see cref="VaultException.IsPartial"/>, something could not be read, and the stream has a backup of everything else. After any
    /// other failure, what was written does not open.
    /// </exception>
    public Task BackupToAsync(Stream destination, IProgress<VaultProgress>? progress = null, CancellationToken cancellation = default) =>
        new BackupFlow(_session, NewExport(), progress).WriteAsync(destination, cancellation);

    /// <summary>As <see cref="ImportAsync"/>, but from a backup. Nothing of it reaches the disk unencrypted.</summary>
    /// <param name="backup">A backup of any vault.</param>
    /// <param name="progress">Gets the progress of each content.</param>
    /// <param name="cancellation">Cancels.</param>
    public Task<VaultImport> ImportBackupAsync(
        EncryptedBackup backup,
        IProgress<VaultProgress>? progress = null,
        CancellationToken cancellation = default
    )
    {
        ArgumentNullException.ThrowIfNull(backup);
        return new ImportFlow(_session).RunAsync(() => ExportFiles.Of(backup.Files), progress, cancellation);
    }

    private ExportFlow NewExport() => new(_session, _storing, _sharing, _reading, _history, Receipts);
}
