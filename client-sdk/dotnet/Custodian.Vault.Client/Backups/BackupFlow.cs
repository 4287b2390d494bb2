using System.IO.Compression;
using Custodian.Vault.Flows;
using Custodian.Vault.Transport;

namespace Custodian.Vault.Backups;

/// <summary>Writes an export as one encrypted file (backup.md, section 2).</summary>
internal sealed class BackupFlow(VaultSession session, ExportFlow export, IProgress<VaultProgress>? progress)
{
    /// <exception cref="VaultException">With <see cref="VaultException.IsPartial"/>, the stream is a backup of everything else.</exception>
    internal async Task WriteAsync(Stream destination, CancellationToken cancellation)
    {
        BackupHeader header = await BeginAsync(cancellation).ConfigureAwait(false);
        if (await EncryptAsync(header, destination, cancellation).ConfigureAwait(false) is { } missing)
        {
            throw missing;
        }
    }

    /// <summary>A crash leaves the former file or the new one, and perhaps an encrypted <c>.part</c> file beside it.</summary>
    /// <exception cref="VaultException">With <see cref="VaultException.IsPartial"/>, the file is written only if it is new.</exception>
    internal async Task WriteAsync(string path, CancellationToken cancellation)
    {
        BackupHeader header = await BeginAsync(cancellation).ConfigureAwait(false);
        bool isNew = !File.Exists(path);
        if (!isNew)
        {
            await RequireReplaceableAsync(path, header, cancellation).ConfigureAwait(false);
        }

        string part = Path.Combine(Path.GetDirectoryName(path)!, $".backup-{Path.GetRandomFileName()}.part");
        FileStream file = PrivateAccess.OpenWrite(part, FileMode.CreateNew, replaced: path);
        try
        {
            VaultException? missing;
            await using (file)
            {
                missing = await EncryptAsync(header, file, cancellation).ConfigureAwait(false);
                DiskSync.File(file);
            }

            if (missing is null || isNew)
            {
                SharedFile.Move(part, path, overwrite: !isNew);
                DiskSync.FolderOf(path);
            }

            if (missing is not null)
            {
                throw missing;
            }
        }
        finally
        {
            SharedFile.Delete(part);
        }
    }

    private async Task<BackupHeader> BeginAsync(CancellationToken cancellation)
    {
        await session.SynchroniseAsync(cancellation).ConfigureAwait(false);

        // While the root changes, nobody knows which root will last, and a thief may know the present keys.
        session.RequireWritable();
        AccountIndex index = session.State.Index;
        return session.State.Keyring.Length > 0
            ? new BackupHeader(session.Account.Vault, session.NowMs, index.Counter, index.LastChange!.Value)
            : throw new VaultException(VaultFailure.NotFound, "the account was deleted");
    }

    /// <returns>The failure that names what is missing; null if the backup is complete.</returns>
    private async Task<VaultException?> EncryptAsync(BackupHeader header, Stream destination, CancellationToken cancellation)
    {
        using ItemKey key = header.Write(destination, session.Key);
        await using var encrypting = new EncryptingStream(destination, key, header.Vault);
        VaultException? missing;
        await using (var zip = new ZipArchive(encrypting, ZipArchiveMode.Create, leaveOpen: true))
        {
            missing = await export.WriteAsync(new ExportZip(zip), progress, cancellation).ConfigureAwait(false);
        }

        encrypting.End();
        return missing;
    }

    /// <summary>
    /// A backup may only replace one whose last Change is in the account's past. That rules out another account, a vault that was begun
    /// anew, and one that was restored to an earlier state. In each case, the file may be the only copy of some items.
    /// </summary>
    private async Task RequireReplaceableAsync(string path, BackupHeader next, CancellationToken cancellation)
    {
        if (ReadHeader(path) is not { } former)
        {
            return;
        }

        OpenAnswer answer = await session.Calls.OpenAsync(former.Counter - 1, cancellation, withoutGrants: true).ConfigureAwait(false);
        var changes = answer.Changes.Distinct().ToDictionary(ObjectHash.Of);

        // The device has verified its last Change, and each Change names the one before it. So the vault cannot make up a past.
        ObjectHash? change = next.Change;
        while (change is { } hash && changes.TryGetValue(hash, out string? jws))
        {
            if (hash == former.Change)
            {
                return;
            }

            change = VaultChange.ReadUnverified(jws).Previous;
        }

        throw VaultException.NotReplaced("the file is a backup of another vault, or of this one before it lost data");
    }

    /// <summary>The header of the file that would be replaced; null if the file is empty.</summary>
    private static BackupHeader? ReadHeader(string path)
    {
        using FileStream file = SharedFile.OpenRead(path);
        try
        {
            return file.Length == 0 ? null : BackupHeader.Read(file);
        }
        catch (VaultException)
        {
            throw VaultException.NotReplaced("the file is no backup of a vault, or a damaged one");
        }
    }
}
