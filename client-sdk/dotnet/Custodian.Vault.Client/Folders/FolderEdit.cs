using Custodian.Vault.Folders;

namespace Custodian.Vault;

/// <summary>
/// One step for <see cref="VaultFolders.EditAsync"/>. It skips an item or a folder that is gone, and the report says so. A path such as
/// <c>Taxes/2026</c> has 1 to 20 names and at most 1000 characters; a wrong one causes an <see cref="ArgumentException"/>.
/// </summary>
public sealed class FolderEdit
{
    internal FolderEdit(Action<FolderLayout, long> apply) => Apply = apply;

    /// <summary>Changes a layout, at the vault's time in Unix ms.</summary>
    internal Action<FolderLayout, long> Apply { get; }

    /// <summary>Makes a folder, and those above it.</summary>
    public static FolderEdit MakeFolder(string path)
    {
        FolderPath.Require(path, nameof(path));
        return new((layout, _) => layout.Make(path, nameof(path)));
    }

    /// <summary>Moves items, and makes the folders that are missing. An item in the trash stays there.</summary>
    /// <param name="items">The items.</param>
    /// <param name="to">The path of a folder; empty for the top.</param>
    public static FolderEdit Move(IEnumerable<AttributeId> items, string to)
    {
        (AttributeId[] ids, string folder) = ([.. items], to is "" ? "" : FolderPath.Require(to, nameof(to)));
        return new((layout, _) => layout.Move(ids, folder));
    }

    /// <summary>
    /// Files a new item before it is uploaded, so that it arrives in its folder even if the upload is resumed after a crash. This holds for
    /// 30 days. It makes the folders that are missing.
    /// </summary>
    /// <param name="item">An id from <see cref="AttributeId.Draw"/>, for <see cref="VaultClient.PutNewAsync"/>.</param>
    /// <param name="folder">The path of a folder.</param>
    public static FolderEdit Expect(AttributeId item, string folder)
    {
        FolderPath.Require(folder, nameof(folder));
        return new((layout, nowMs) => layout.Expect(item, folder, nowMs + (30 * TimeSpan.MillisecondsPerDay)));
    }

    /// <summary>Gives an item another name, of 1 to 1000 characters. Readers go on seeing the name on its card.</summary>
    public static FolderEdit Rename(AttributeId item, string name) =>
        name is { Length: > 0 and <= Card.MaxNameLength } && FolderPath.IsUnicode(name)
            ? new((layout, _) => layout.Rename(item, name))
            : throw new ArgumentException($"a name must be a text of 1 to {Card.MaxNameLength} characters", nameof(name));

    /// <summary>Renames or moves a folder.</summary>
    /// <param name="path">The folder.</param>
    /// <param name="to">Its whole new path. If a folder has that path, the two are merged.</param>
    public static FolderEdit MoveFolder(string path, string to)
    {
        FolderPath.Require(path, nameof(path));
        FolderPath.Require(to, nameof(to));
        return new((layout, _) => layout.MoveFolder(path, to));
    }

    /// <summary>Puts items into the trash, and ends their grants.</summary>
    public static FolderEdit Trash(IEnumerable<AttributeId> items)
    {
        AttributeId[] ids = [.. items];
        return new((layout, nowMs) => layout.Trash(ids, nowMs));
    }

    /// <summary>Deletes a folder and those below it. Their items go into the trash, and their grants end.</summary>
    public static FolderEdit TrashFolder(string path)
    {
        FolderPath.Require(path, nameof(path));
        return new((layout, nowMs) => layout.TrashFolder(path, nowMs));
    }

    /// <summary>Takes items out of the trash, into the folders where they lay. No grant comes back.</summary>
    public static FolderEdit Restore(IEnumerable<AttributeId> items)
    {
        AttributeId[] ids = [.. items];
        return new((layout, _) => layout.Restore(ids));
    }

    /// <summary>
    /// Gives an item a number if its name is taken in its folder. It applies to these items, and to those that the edits before it have
    /// changed.
    /// </summary>
    public static FolderEdit MakeUnique(IEnumerable<AttributeId> items)
    {
        AttributeId[] ids = [.. items];
        return new((layout, _) => layout.MakeUnique(ids));
    }
}
