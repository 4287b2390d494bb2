namespace Custodian.Vault;

/// <summary>
/// What one call of <see cref="VaultFolders.EditAsync"/> has done to the newest index. Make messages and an undo from this, because the
/// user's list may have been old.
/// </summary>
public sealed class FolderReport
{
    internal FolderReport() { }

    /// <summary>The items that have got another name or folder, or have entered or left the trash.</summary>
    public IReadOnlyList<ItemChange> Changes { get; internal init; } = [];

    /// <summary>The new names of the items that <see cref="FolderEdit.MakeUnique"/> has given a number.</summary>
    public IReadOnlyList<string> Numbered { get; internal init; } = [];

    /// <summary>The new folders. A folder that has moved is removed at its former path, and made at its new one.</summary>
    public IReadOnlyList<string> MadeFolders { get; internal init; } = [];

    /// <summary>The folders that no longer exist.</summary>
    public IReadOnlyList<string> RemovedFolders { get; internal init; } = [];

    /// <summary>
    /// The items that an edit could not apply to. They are gone, or were in the trash when they were to be moved or trashed, or were
    /// outside it when they were to be restored.
    /// </summary>
    public IReadOnlyList<AttributeId> SkippedItems { get; internal init; } = [];

    /// <summary>The folders that were to be moved or deleted, and did not exist.</summary>
    public IReadOnlyList<string> SkippedFolders { get; internal init; } = [];
}

/// <summary>An item that an edit has changed, as the lists of <see cref="VaultFolders"/> show it.</summary>
public sealed class ItemChange
{
    internal ItemChange(VaultItem before, VaultItem after) => (Before, After) = (before, after);

    /// <summary>The item before the edit.</summary>
    public VaultItem Before { get; }

    /// <summary>The item after the edit.</summary>
    public VaultItem After { get; }
}
