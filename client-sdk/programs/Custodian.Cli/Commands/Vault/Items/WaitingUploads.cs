using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Items;

/// <summary>An upload that broke off.</summary>
/// <param name="Folder">The folder in which it will arrive.</param>
/// <param name="Objection">Why it is sent only if the person names it; null if it is simply sent.</param>
internal sealed record ListedUpload(WaitingUpload Upload, string Folder, string? Objection = null)
{
    internal string Path => ItemNames.Join(Folder, Upload.Card.Name);

    /// <summary>Its name, and what tells it from others of that name.</summary>
    internal string Text => $"{Wording.Line(Path)} ({VaultWording.Size(Upload.Size)}, {Wording.Time(Upload.Changed)})";

    /// <summary>The person's next step.</summary>
    internal string Next =>
        Objection is null
            ? $"custody vault resume sends it, and custody vault resume --drop {Upload.Id} deletes it from this device"
            : $"custody vault resume --drop {Upload.Id} deletes it from this device, and custody vault resume {Upload.Id} stores it anyway";
}

/// <summary>Finds and describes the uploads that wait on this device.</summary>
internal static class WaitingUploads
{
    /// <summary>All of them, the oldest first.</summary>
    internal static ListedUpload[] Of(VaultCommandContext call)
    {
        ListedUpload[] uploads =
        [
            .. call.Client.ListWaitingUploads().Select(upload => new ListedUpload(upload, call.Folders.FolderOf(upload))),
        ];
        IReadOnlyList<VaultItem> items = uploads.Length == 0 ? [] : call.List();
        return [.. uploads.Select((waiting, i) => waiting with { Objection = FindObjection(waiting, uploads.Skip(i + 1), items) })];
    }

    /// <summary>The upload that a person means.</summary>
    /// <param name="name">Its name or path, in any letter case, or its id.</param>
    /// <exception cref="CommandFailedException">There is none, or there are several.</exception>
    internal static ListedUpload Find(VaultCommandContext call, string name)
    {
        ListedUpload[] found =
        [
            .. Of(call)
                .Where(waiting =>
                    waiting.Upload.Id == name
                    || VaultCommandContext.IsName(waiting.Upload.Card.Name, name)
                    || ItemNames.Loose(waiting.Path) == ItemNames.Loose(name)
                ),
        ];
        return found switch
        {
            [var one] => one,
            [] => throw NotFound(name),
            _ => throw VaultCommandContext.Unclear(
                $"{found.Length} uploads are called {name}",
                $"use the id: {string.Join(", ", found.Select(waiting => $"{waiting.Upload.Id} for {waiting.Text}"))}"
            ),
        };
    }

    internal static CommandFailedException NotFound(string name) =>
        new(ExitCode.NoRecord, "not_found", $"no upload called {name} waits on this device", "custody vault list shows those that wait");

    /// <summary>Names the uploads of an item that the person has just stored again, or removed.</summary>
    internal static void WarnOf(VaultCommandContext call, VaultItem item) =>
        Warn(
            call,
            Of(call)
                .Where(waiting =>
                    waiting.Upload.Attribute == item.Id || VaultCommandContext.IsName(waiting.Upload.Card.Name, item.Card.Name)
                )
        );

    internal static void Warn(VaultCommandContext call, IEnumerable<ListedUpload> uploads)
    {
        foreach (ListedUpload waiting in uploads)
        {
            call.Reporter.Warn(Line(waiting), waiting.Next);
        }
    }

    /// <summary>The failure of an upload that waits now. If the person stored the file again, the first copy would stay behind.</summary>
    internal static CommandFailedException BrokeOff(Exception broken)
    {
        const string Resume = "this device keeps the encrypted file: custody vault resume sends the rest";
        CommandFailedException failure = Failures.Of(broken);
        string? first = broken is VaultException { IsTransient: false } ? failure.Hint : null;
        return new CommandFailedException(failure.ExitCode, failure.Code, failure.Message, first is null ? Resume : $"{first}; {Resume}");
    }

    /// <summary>The lines for a list.</summary>
    internal static string Text(IEnumerable<ListedUpload> uploads) =>
        string.Concat(uploads.Select(waiting => $"{Line(waiting)}\n  {waiting.Next}\n"));

    internal static JsonObject ToJson(ListedUpload waiting)
    {
        JsonObject members = VaultReport.ToJson(waiting.Upload.Card);
        members["upload"] = waiting.Upload.Id;
        members["size"] = waiting.Upload.Size;
        members["changed"] = Wording.Iso(waiting.Upload.Changed);
        members["outdated"] = waiting.Objection is not null;
        return members;
    }

    private static string Line(ListedUpload waiting) =>
        $"the upload of {waiting.Text} broke off, and {(waiting.Objection is { } why ? $"is held back: {why}" : "waits on this device")}";

    /// <summary>
    /// A person knows items by their names. So a later item of the same name takes the place of an upload, as a later version does.
    /// A stored upload may name no folder. Then a later item of the same name in any folder may have taken its place.
    /// </summary>
    private static string? FindObjection(ListedUpload waiting, IEnumerable<ListedUpload> later, IEnumerable<VaultItem> items)
    {
        WaitingUpload upload = waiting.Upload;
        IEnumerable<string> paths = items
            .Select(item => waiting.Folder is "" && item.Changed > upload.Changed ? item.Card.Name : ItemNames.PathOf(item))
            .Concat(later.Select(other => other.Path));
        return upload.State switch
        {
            UploadState.Removed => "you have removed it since, or a backup without it was restored",
            UploadState.Superseded => "you have stored a newer version since, or a backup was restored",
            UploadState.NewAttribute when paths.Select(ItemNames.Loose).Contains(ItemNames.Loose(waiting.Path)) =>
                "you have stored something of this name since",
            _ => null,
        };
    }
}
