using Custodian.Cli.Commands.Vault.Folders;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Items;

/// <summary>The three steps that store an item under its path: file it, upload it, and check that no other device took the path.</summary>
internal static class ItemStoring
{
    /// <summary>
    /// Files new items before their upload, so that no crash leaves one at the top, under the path of another secret. A wrong path, or a
    /// vault without folders, fails here. A crash after this leaves an empty folder.
    /// </summary>
    internal static Task FileAsync(VaultCommandContext call, IEnumerable<PutTarget> targets, CancellationToken cancellation)
    {
        FolderEdit[] edits =
        [
            .. targets.Where(to => to is { IsNew: true, Folder: not "" }).Select(to => FolderEdit.Expect(to.Id, to.Folder)),
        ];
        return edits.Length == 0 ? Task.CompletedTask : call.Folders.EditAsync(edits, cancellation);
    }

    /// <summary>Stores a new item or version. Says how to go on if the upload is interrupted.</summary>
    internal static async Task<VaultItem> UploadAsync(
        VaultCommandContext call,
        PutTarget target,
        VaultCard card,
        Stream data,
        CancellationToken cancellation
    )
    {
        TransferProgress progress = new(call.Reporter);
        HashSet<string> before = [.. call.Client.ListWaitingUploads().Select(upload => upload.Id)];
        try
        {
            return await (
                target.IsNew
                    ? call.Client.PutNewAsync(target.Id, data, card, progress, cancellation)
                    : call.Client.PutVersionAsync(target.Id, data, card, progress, cancellation)
            );
        }
        catch (Exception broken) when (broken is OperationCanceledException or VaultException)
        {
            bool isKept = call.Client.ListWaitingUploads().Any(upload => !before.Contains(upload.Id));
            throw isKept ? WaitingUploads.BrokeOff(broken) : Failures.Of(broken);
        }
    }

    /// <summary>
    /// Gives a number to each new item whose path another device has taken meanwhile. The vault puts all Changes in one order, so the later
    /// device sees both items. A crash before this leaves twins, whose name is refused as unclear.
    /// </summary>
    /// <returns>The stored items, under the paths that they have now.</returns>
    internal static async Task<VaultItem[]> SettleAsync(
        VaultCommandContext call,
        IReadOnlyList<PutTarget> stored,
        CancellationToken cancellation
    )
    {
        Dictionary<AttributeId, string> folders = stored
            .Where(target => target.IsNew)
            .ToDictionary(target => target.Id, target => target.Folder);
        try
        {
            await call.Folders.RefreshAsync(cancellation);
            VaultItem[] arrived = [.. call.List().Where(item => folders.ContainsKey(item.Id))];

            // An item arrives at the top if its folder was deleted meanwhile, or if another client has dropped its entry from the index.
            FolderEdit[] moves =
            [
                .. arrived
                    .Where(item => item.Folder is "" && folders[item.Id] is not "")
                    .Select(item => FolderEdit.Move([item.Id], folders[item.Id])),
            ];
            if (moves.Length > 0 || ItemNames.FindTwin(call.List(), arrived) is not null)
            {
                await FolderEditReport.EditUniquelyAsync(call, moves, folders.Keys, cancellation);
            }
        }
        catch (VaultException failure)
        {
            call.Reporter.LeaveUndone(
                $"the upload is stored, but another item may have the same name: {Failures.Of(failure).Message}",
                "check with custody vault list"
            );
        }

        return [.. call.ListWithTrash().IntersectBy(stored.Select(target => target.Id), item => item.Id)];
    }

    /// <summary>The line that says what is stored.</summary>
    internal static string Line(VaultItem stored)
    {
        string about = Fact.Is(stored) ? "a fact" : VaultWording.Size(stored.Size);
        string version = stored.Version == 1 ? "" : $", version {stored.Version}";
        return $"{Wording.Line(ItemNames.PathOf(stored))} is in your vault ({about}{version})\n";
    }
}
