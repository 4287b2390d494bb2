using Custodian.Vault.Flows;
using Custodian.Vault.Imports;

namespace Custodian.Vault;

// What the user keeps in the vault.
public sealed partial class VaultClient
{
    /// <summary>The space that the account has. Does not ask the vault.</summary>
    public VaultQuota Quota => QuotaCheck.Of(_session);

    /// <summary>
    /// The newest version of each item, in the order of their names. Does not ask the vault. It knows no folders and no trash: for
    /// those, see <see cref="VaultFolders"/>.
    /// </summary>
    public IReadOnlyList<VaultItem> List() => [.. _session.State.List()];

    /// <summary>The versions that have a newer one. They count for the quota. Does not ask the vault.</summary>
    public IReadOnlyList<VaultItem> ListOldVersions() => [.. _session.State.ListOld()];

    /// <summary>Stores a new item.</summary>
    /// <param name="data">The content, read to its end.</param>
    /// <param name="card">The description of the content.</param>
    /// <param name="progress">Gets the progress.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="VaultException">
    /// With <see cref="VaultFailure.TooLarge"/>, it does not fit. If the stream knows its length, nothing was read or encrypted.
    /// </exception>
    /// <exception cref="TemporaryFileException">The device has no room for the ciphertext.</exception>
    public Task<VaultItem> PutAsync(
        Stream data,
        VaultCard card,
        IProgress<VaultProgress>? progress = null,
        CancellationToken cancellation = default
    ) => _storing.PutAsync(itemId: null, data, card, progress, cancellation);

    /// <summary>Stores a new version of an item. Grants stay with the version that they were given for.</summary>
    /// <param name="id">The item.</param>
    /// <param name="data">The content, read to its end.</param>
    /// <param name="card">The new description of the content.</param>
    /// <param name="progress">Gets the progress.</param>
    /// <param name="cancellation">Cancels.</param>
    public Task<VaultItem> PutVersionAsync(
        AttributeId id,
        Stream data,
        VaultCard card,
        IProgress<VaultProgress>? progress = null,
        CancellationToken cancellation = default
    )
    {
        _session.State.Find(id, _session.State.NewestVersion(id));
        return _storing.PutAsync(id, data, card, progress, cancellation);
    }

    /// <summary>Stores a new item under an id from <see cref="AttributeId.Draw"/>, which <see cref="FolderEdit.Expect"/> may have filed.</summary>
    /// <inheritdoc cref="PutVersionAsync"/>
    public Task<VaultItem> PutNewAsync(
        AttributeId id,
        Stream data,
        VaultCard card,
        IProgress<VaultProgress>? progress = null,
        CancellationToken cancellation = default
    ) => _storing.PutAsync(id, data, card, progress, cancellation);

    /// <summary>
    /// Stores all of these contents or none, with one Change. For small files, batches of about 100 are much faster than a call for each.
    /// An interrupted batch cannot be resumed.
    /// </summary>
    /// <param name="contents">
    /// Each has another id: that of an item for its next version, or one from <see cref="AttributeId.Draw"/> for a new item. Each stream is
    /// read to its end before the next is requested.
    /// </param>
    /// <param name="cancellation">Cancels.</param>
    public Task PutAllAsync(
        IAsyncEnumerable<(AttributeId Id, Stream Data, VaultCard Card)> contents,
        CancellationToken cancellation = default
    ) => new BatchUpload(_session).StoreAsync(contents, cancellation);

    /// <summary>
    /// The uploads that broke off, the oldest first. Leaves out those that are being sent now. Needs
    /// <see cref="VaultOptions.UploadFolder"/>. Does not ask the vault.
    /// </summary>
    public IReadOnlyList<WaitingUpload> ListWaitingUploads() => _resuming.List();

    /// <summary>
    /// Finishes the uploads that broke off. Needs <see cref="VaultOptions.UploadFolder"/>. Those that are
    /// <see cref="WaitingUpload.IsOutdated"/> stay on the device until the user decides: see <see cref="ListWaitingUploads"/>.
    /// </summary>
    /// <param name="progress">Gets the progress.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>The items that were stored.</returns>
    /// <exception cref="VaultException">
    /// Some were not stored, and the message names them. With <see cref="VaultFailure.TooLarge"/>, the vault has no room. The others are
    /// stored anyway.
    /// </exception>
    public async Task<IReadOnlyList<VaultItem>> ResumeAsync(
        IProgress<VaultProgress>? progress = null,
        CancellationToken cancellation = default
    ) => await ResumeUploadsAsync(ListWaitingUploads().Where(upload => !upload.IsOutdated), progress, cancellation).ConfigureAwait(false);

    /// <summary>Finishes the uploads that the user chose. Each becomes the newest version of its item, also an outdated one.</summary>
    /// <param name="uploads">From <see cref="ListWaitingUploads"/>. One that has become outdated since then stays on the device.</param>
    /// <param name="progress">Gets the progress.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>The items that were stored. Includes uploads that had reached the vault when the app ended, unknown to the user.</returns>
    /// <exception cref="VaultException">As for <see cref="ResumeAsync"/>.</exception>
    public Task<IReadOnlyList<VaultItem>> ResumeUploadsAsync(
        IEnumerable<WaitingUpload> uploads,
        IProgress<VaultProgress>? progress = null,
        CancellationToken cancellation = default
    ) => _resuming.ResumeAsync(uploads, progress, cancellation);

    /// <summary>Deletes a waiting upload from the device, for good. The vault deletes its part within a day.</summary>
    /// <returns>False if it no longer waits, or is being sent now.</returns>
    public bool DropUpload(WaitingUpload upload)
    {
        ArgumentNullException.ThrowIfNull(upload);
        return _resuming.Drop(upload);
    }

    /// <summary>Reads the newest version of an item.</summary>
    /// <param name="id">The item.</param>
    /// <param name="destination">Gets the content, once all of it has arrived and was checked.</param>
    /// <param name="progress">Gets the progress.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>The version that was read.</returns>
    /// <exception cref="TemporaryFileException">The device has no room for the ciphertext.</exception>
    public Task<VaultItem> GetAsync(
        AttributeId id,
        Stream destination,
        IProgress<VaultProgress>? progress = null,
        CancellationToken cancellation = default
    ) => GetVersionAsync(id, _session.State.NewestVersion(id), destination, progress, cancellation);

    /// <summary>Reads one version of an item.</summary>
    /// <param name="id">The item.</param>
    /// <param name="version">The version, from 1.</param>
    /// <param name="destination">See <see cref="GetAsync"/>.</param>
    /// <param name="progress">See <see cref="GetAsync"/>.</param>
    /// <param name="cancellation">See <see cref="GetAsync"/>.</param>
    /// <returns>See <see cref="GetAsync"/>.</returns>
    public async Task<VaultItem> GetVersionAsync(
        AttributeId id,
        uint version,
        Stream destination,
        IProgress<VaultProgress>? progress = null,
        CancellationToken cancellation = default
    )
    {
        VaultItem item = _session.State.Find(id, version);
        await _storing.GetAsync(item, destination, progress, cancellation).ConfigureAwait(false);
        return item;
    }

    /// <summary>Deletes all versions of an item, and ends their grants.</summary>
    /// <exception cref="VaultException">
    /// With <see cref="VaultFailure.Outdated"/>, another device has stored a version that this one did not know of. Nothing was deleted.
    /// </exception>
    public Task RemoveAsync(AttributeId id, CancellationToken cancellation = default) => _removal.RemoveAsync(id, cancellation);

    /// <summary>Deletes old versions of an item, and ends their grants. The other versions keep their numbers.</summary>
    /// <param name="id">The item.</param>
    /// <param name="versions">The versions, from <see cref="ListOldVersions"/>.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="ArgumentException">One of them is the newest. Only <see cref="RemoveAsync"/> deletes that.</exception>
    public Task RemoveOldVersionsAsync(AttributeId id, IEnumerable<uint> versions, CancellationToken cancellation = default) =>
        _removal.RemoveOldAsync(id, versions, cancellation);

    /// <summary>
    /// Writes contents in their folders, consents, receipts and history into a folder that anybody can read without this program.
    /// </summary>
    /// <param name="folder">A new or empty folder. Its files are not encrypted. Each is written whole or not at all.</param>
    /// <param name="progress">Gets the progress of each content.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="IOException">A file cannot be written, or exists already.</exception>
    /// <exception cref="VaultException">
    /// With <see cref="VaultException.IsPartial"/>, something could not be read, and the folder has everything else. The message names what
    /// is missing. Else the export ended early: begin it again with a new folder.
    /// </exception>
    public Task ExportAsync(string folder, IProgress<VaultProgress>? progress = null, CancellationToken cancellation = default) =>
        NewExport().WriteAsync(folder, progress, cancellation);

    /// <summary>
    /// Writes the plain download, for people: the newest version of each item, in its folder and under its name. It has no earlier versions
    /// and no trash, and cannot be imported. Tell the user so.
    /// </summary>
    /// <inheritdoc cref="ExportAsync"/>
    public Task ExportPlainAsync(string folder, IProgress<VaultProgress>? progress = null, CancellationToken cancellation = default) =>
        ExportPlainFolderAsync("", folder, progress, cancellation);

    /// <summary>Writes the plain download of one folder of the vault, with its subfolders. See <see cref="ExportPlainAsync"/>.</summary>
    /// <param name="source">A path from <see cref="VaultFolders.ListFolders"/>; empty for the whole vault.</param>
    /// <param name="folder">A new or empty folder on the disk. Its files are not encrypted.</param>
    /// <param name="progress">Gets the progress of each content.</param>
    /// <param name="cancellation">Cancels.</param>
    public Task ExportPlainFolderAsync(
        string source,
        string folder,
        IProgress<VaultProgress>? progress = null,
        CancellationToken cancellation = default
    ) => new PlainDownload(_session, _storing, source).WriteAsync(folder, progress, cancellation);

    /// <summary>
    /// Stores the items of an export, with their versions, folders and names. It leaves out what the account has already, so after a
    /// failure, call it again. Grants, contacts and the history are not imported.
    /// </summary>
    /// <param name="path">A folder or a zip, from <see cref="ExportAsync"/> or from the web app.</param>
    /// <param name="progress">Gets the progress of each content.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="IOException">A file cannot be read.</exception>
    /// <exception cref="VaultException">
    /// With <see cref="VaultCause.ExportRefused"/>, the export is damaged or unsafe, and nothing was stored.
    /// </exception>
    public Task<VaultImport> ImportAsync(
        string path,
        IProgress<VaultProgress>? progress = null,
        CancellationToken cancellation = default
    ) => new ImportFlow(_session).RunAsync(() => ExportFiles.Open(path), progress, cancellation);
}
