using Custodian.Vault.Flows;
using Custodian.Vault.Folders;

namespace Custodian.Vault;

/// <summary>
/// The folders, names and trash of a vault (docs/spec/folders.md). No edit uploads a content, and two devices lose none of each other's
/// edits. Thread-safe. It holds no key, and works until its <see cref="VaultClient"/> is disposed.
/// </summary>
/// <remarks>
/// The lists follow the client: an item that it has just stored lies at the top. The client's own lists know nothing of this class,
/// and include what is in the trash.
/// </remarks>
public sealed class VaultFolders
{
    private const int MaxRounds = 20;

    private readonly VaultSession _session;

    // Replaced as a whole. Two threads that edit at once settle it at the vault, as two devices do.
    private volatile KnownIndex _known = new(FoldersState.Ready, FolderIndex.Empty, Hash: null);

    internal VaultFolders(VaultSession session) => _session = session;

    /// <summary>Whether the index can be used.</summary>
    public FoldersState State => _known.State;

    /// <summary>Reads the index. A client that a recovery sheet has opened can read it too.</summary>
    public static async Task<VaultFolders> OpenAsync(VaultClient vault, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(vault);
        var folders = new VaultFolders(vault.Session);
        await folders.RefreshAsync(cancellation).ConfigureAwait(false);
        return folders;
    }

    /// <summary>Reads the edits of other devices. For the items that they have stored, refresh the client.</summary>
    public Task RefreshAsync(CancellationToken cancellation = default) => ReadAsync(cancellation);

    /// <summary>The path of every folder, each after the one above it. Does not ask the vault.</summary>
    public IReadOnlyList<string> ListFolders() => [.. new FolderLayout(_known.Index, _session.State.List()).Folders];

    /// <summary>
    /// The newest version of each item outside the trash, in the order of folders and names. Each card has the name that the owner
    /// sees, so use it for the next version. Does not ask the vault.
    /// </summary>
    public IReadOnlyList<VaultItem> List() => [.. Filed(_known, _session.State).Where(item => item.Trashed is null)];

    /// <summary>The same for the items in the trash.</summary>
    public IReadOnlyList<VaultItem> ListTrash() => [.. Filed(_known, _session.State).Where(item => item.Trashed is not null)];

    /// <summary>The folder in which a waiting upload will arrive. Empty for the top. Does not ask the vault.</summary>
    public string FolderOf(WaitingUpload upload)
    {
        ArgumentNullException.ThrowIfNull(upload);
        return new FolderLayout(_known.Index, _session.State.List()).FolderOf(upload.Attribute);
    }

    /// <summary>
    /// Applies edits in their order, and stores all or none. Each call sends the whole index, so pass many edits at once. Grants end before
    /// the index is stored, so they may have ended although the call fails.
    /// </summary>
    /// <exception cref="ArgumentException">A folder would move into itself, or a path would become too long. Nothing was done.</exception>
    public async Task<FolderReport> EditAsync(IEnumerable<FolderEdit> edits, CancellationToken cancellation = default)
    {
        FolderEdit[] steps = [.. edits];
        for (int round = 0; round < MaxRounds; round++)
        {
            if (await TryEditAsync(steps, cancellation).ConfigureAwait(false) is { } report)
            {
                return report;
            }
        }

        throw new VaultException(VaultFailure.Contended, $"other devices changed the folders {MaxRounds} times in a row; try again");
    }

    /// <summary>Deletes items for good, with all their versions. It skips one that has left the trash, or has another version.</summary>
    /// <param name="seen">Those of <see cref="ListTrash"/> that the user has seen and chosen.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>The items that it has deleted.</returns>
    public async Task<IReadOnlyList<VaultItem>> EmptyTrashAsync(IEnumerable<VaultItem> seen, CancellationToken cancellation = default)
    {
        HashSet<(AttributeId, uint)> chosen = [.. seen.Select(item => (item.Id, item.Version))];
        KnownIndex known = await CatchUpAsync(cancellation).ConfigureAwait(false);
        VaultItem[] meant =
        [
            .. Filed(known, _session.State).Where(item => item.Trashed is not null && chosen.Contains((item.Id, item.Version))),
        ];
        if (meant.Length > 0)
        {
            await new RemovalFlow(_session).RemoveAsync(meant, cancellation).ConfigureAwait(false);
            try
            {
                await EditAsync([], cancellation).ConfigureAwait(false);
            }
            catch (VaultException)
            {
                // This edit only drops their names from the index. The next one does that too.
            }
        }

        return meant;
    }

    /// <summary>The newest versions of all items of a state, also of those in the trash.</summary>
    internal IEnumerable<VaultItem> Filed(DeviceState state) => Filed(_known, state);

    /// <summary>Whether the index could take these edits, if the account had these items.</summary>
    internal bool HasRoomFor(FolderEdit[] edits, IEnumerable<VaultItem> newest)
    {
        // Padding and the frame of the JWE take less than this, and base64 makes four bytes of three.
        const int Frame = 8192;
        try
        {
            var layout = new FolderLayout(_known.Index, newest);
            Array.ForEach(edits, edit => edit.Apply(layout, _session.NowMs));
            return layout.ToIndex(counter: 0).ToJson().Length + Frame <= IndexUpdate.MaxIndexBytes / 4 * 3;
        }
        catch (ArgumentException)
        {
            // A path is too long in the spelling of the existing folders.
            return false;
        }
    }

    private static IEnumerable<VaultItem> Filed(KnownIndex known, DeviceState state)
    {
        VaultItem[] newest = [.. state.List()];
        var layout = new FolderLayout(known.Index, newest);
        return newest
            .Select(item => layout.Places[item.Id].Describe(item))
            .OrderBy(item => item.Folder, StringComparer.CurrentCulture)
            .ThenBy(item => item.Card.Name, StringComparer.CurrentCulture);
    }

    /// <returns>Null if another device was faster.</returns>
    private async Task<FolderReport?> TryEditAsync(FolderEdit[] edits, CancellationToken cancellation)
    {
        KnownIndex known = await CatchUpAsync(cancellation).ConfigureAwait(false);
        (DeviceState state, long nowMs) = (_session.State, _session.NowMs);
        var layout = new FolderLayout(known.Index, state.List());
        HashSet<AttributeId> kept = [.. layout.Places.Values.Where(place => place.IsKept).Select(place => place.Id)];
        FolderReport report = layout.Apply(edits, state.List(), nowMs);
        FolderIndex index = layout.ToIndex(state.Index.Counter);
        if (
            known.State == FoldersState.Ready
            && index.ToJson().AsSpan().SequenceEqual((known.Index with { Counter = index.Counter }).ToJson())
        )
        {
            return report;
        }

        // A crash after this leaves an item without grants in its folder. The other order would leave a readable one in the trash.
        await EndGrantsAsync([.. index.Trash.Select(thrown => thrown.Id).Where(kept.Contains)], cancellation).ConfigureAwait(false);
        return await TryWriteAsync(index, known.Hash, cancellation).ConfigureAwait(false) ? report : null;
    }

    /// <summary>An entry names the newest card or version, so an edit needs the newest Changes too.</summary>
    private async Task<KnownIndex> CatchUpAsync(CancellationToken cancellation)
    {
        _session.Calls.RequireLogin();
        await _session.SynchroniseAsync(cancellation).ConfigureAwait(false);
        KnownIndex known = await ReadAsync(cancellation).ConfigureAwait(false);
        _session.RequireWritable();
        return known.State == FoldersState.Newer
            ? throw new VaultException(VaultFailure.Refused, "a later release has written the folders; update this program")
            : known;
    }

    private async Task<KnownIndex> ReadAsync(CancellationToken cancellation)
    {
        KnownIndex known = _known;
        GetIndexResponse answer = await _session.Calls.GetIndexAsync(known.Hash, cancellation).ConfigureAwait(false);
        if (!ObjectHash.TryRead(answer.Sha256.Span, out ObjectHash hash))
        {
            return _known = new KnownIndex(FoldersState.Ready, FolderIndex.Empty, Hash: null);
        }

        if (hash == known.Hash)
        {
            return known;
        }

        known = Open(answer.Index.ToStringUtf8(), hash);
        if (known.State == FoldersState.Damaged || known.Index.Counter > _session.State.Index.Counter)
        {
            // Another device may have replaced the keys, or stored items that the index names.
            await _session.SynchroniseAsync(cancellation).ConfigureAwait(false);
            known = Open(answer.Index.ToStringUtf8(), hash);
        }

        return _known = known;
    }

    private KnownIndex Open(string jwe, ObjectHash hash)
    {
        using Keyring? keyring = _session.FindKeyring();
        (FoldersState state, FolderIndex index) = keyring is null
            ? (FoldersState.Damaged, FolderIndex.Empty)
            : FolderIndex.Open(jwe, keyring);
        return new KnownIndex(state, index, hash);
    }

    private Task EndGrantsAsync(HashSet<AttributeId> items, CancellationToken cancellation)
    {
        return Grants().Length == 0
            ? Task.CompletedTask
            : _session.ChangeAsync(draft => Array.ForEach(Grants(), draft.Withdraw), cancellation);

        ObjectHash[] Grants() =>
            [.. _session.State.Index.Grants.Values.Where(held => items.Contains(held.Grant.Attribute)).Select(held => held.Item.Grant)];
    }

    /// <returns>False if another device was faster, with an index or with new keys.</returns>
    private async Task<bool> TryWriteAsync(FolderIndex index, ObjectHash? previous, CancellationToken cancellation)
    {
        using Keyring keyring = _session.FindKeyring() ?? throw new VaultException(VaultFailure.NotFound, "the account was deleted");
        string jwe = index.Seal(keyring.Own);
        if (jwe.Length > IndexUpdate.MaxIndexBytes)
        {
            throw new VaultException(
                VaultFailure.Refused,
                $"folders, names and the trash can take at most {ByteCount.Text(IndexUpdate.MaxIndexBytes)}; use fewer or shorter names"
            );
        }

        var update = new IndexUpdate(_session.Account, ObjectHash.Of(jwe), previous);
        try
        {
            await _session.Calls.PutIndexAsync(update.Sign(keyring.Signing), jwe, cancellation).ConfigureAwait(false);
        }
        catch (VaultException faster) when (faster.Reason is RefusalReason.Changed or RefusalReason.BadSignature)
        {
            return false;
        }
        catch (VaultException silent) when (silent.Failure == VaultFailure.Unavailable)
        {
            throw VaultException.Unknown(silent);
        }

        _known = new KnownIndex(FoldersState.Ready, index, update.Index);
        return true;
    }

    /// <summary>The index that the vault showed last. It has no hash if the vault has none.</summary>
    private sealed record KnownIndex(FoldersState State, FolderIndex Index, ObjectHash? Hash);
}
