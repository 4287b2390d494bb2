using Custodian.Vault.Flows;

namespace Custodian.Vault;

// What the user keeps in the vault.
public sealed partial class VaultClient
{
    /// <summary>The newest version of each attribute, in the order of their names. Does not ask the vault.</summary>
    public IReadOnlyList<VaultItem> List() => [.. _session.State.List()];

    /// <summary>Stores a new attribute.</summary>
    /// <param name="data">The content, read to its end.</param>
    /// <param name="card">The description of the content.</param>
    /// <param name="progress">Gets the progress.</param>
    /// <param name="cancellation">Cancels.</param>
    public Task<VaultItem> PutAsync(
        Stream data,
        VaultCard card,
        IProgress<VaultProgress>? progress = null,
        CancellationToken cancellation = default
    ) => _storing.PutAsync(attribute: null, data, card, progress, cancellation);

    /// <summary>Stores a new version of an attribute. Grants stay with the version that they were given for.</summary>
    /// <param name="id">The attribute.</param>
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

    /// <summary>Finishes the uploads that earlier runs of the app began. Needs <see cref="VaultOptions.UploadFolder"/>.</summary>
    /// <param name="progress">Gets the progress.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>The items that were stored.</returns>
    /// <exception cref="VaultException">
    /// Some were not stored, and the message names them. With <see cref="VaultFailure.TooLarge"/>, the vault has no room. With
    /// <see cref="VaultFailure.Outdated"/>, the account has a newer version, or the user removed the attribute. The others are stored all
    /// the same.
    /// </exception>
    public Task<IReadOnlyList<VaultItem>> ResumeAsync(
        IProgress<VaultProgress>? progress = null,
        CancellationToken cancellation = default
    ) => _resuming.ResumeAsync(OutdatedUploads.Keep, progress, cancellation);

    /// <summary>The same, after the user has decided about outdated uploads.</summary>
    /// <param name="outdated">What happens to them.</param>
    /// <param name="progress">Gets the progress.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>The items that were stored.</returns>
    public Task<IReadOnlyList<VaultItem>> ResumeAllAsync(
        OutdatedUploads outdated,
        IProgress<VaultProgress>? progress = null,
        CancellationToken cancellation = default
    ) => _resuming.ResumeAsync(outdated, progress, cancellation);

    /// <summary>Reads the newest version of an attribute.</summary>
    /// <param name="id">The attribute.</param>
    /// <param name="destination">Gets the content, once all of it has arrived and was checked.</param>
    /// <param name="progress">Gets the progress.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>The version that was read.</returns>
    public Task<VaultItem> GetAsync(
        AttributeId id,
        Stream destination,
        IProgress<VaultProgress>? progress = null,
        CancellationToken cancellation = default
    ) => GetVersionAsync(id, _session.State.NewestVersion(id), destination, progress, cancellation);

    /// <summary>Reads one version of an attribute.</summary>
    /// <param name="id">The attribute.</param>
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

    /// <summary>Deletes all versions of an attribute, and ends their grants.</summary>
    /// <exception cref="VaultException">
    /// With <see cref="VaultFailure.Outdated"/>, another device has stored a version that this one did not know of. Nothing was deleted.
    /// </exception>
    public Task RemoveAsync(AttributeId id, CancellationToken cancellation = default) => _removal.RemoveAsync(id, cancellation);

    /// <summary>Writes contents, consents and history into a folder that anybody can read without this program.</summary>
    /// <param name="folder">A new or empty folder. Its files are not encrypted.</param>
    /// <param name="progress">Gets the progress of each content.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="IOException">A file cannot be written, or exists already.</exception>
    /// <exception cref="VaultException">
    /// With <see cref="VaultException.IsPartial"/>, something could not be read, and the folder has everything else. The message names what
    /// is missing. Else the export ended early: begin it again with a new folder.
    /// </exception>
    public Task ExportAsync(string folder, IProgress<VaultProgress>? progress = null, CancellationToken cancellation = default) =>
        new ExportFlow(_session, _storing, _sharing, _reading, _history).WriteAsync(folder, progress, cancellation);
}
