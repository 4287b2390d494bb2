using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Commands.Vault.Sharing;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Items;

/// <summary><c>custody vault resume</c>.</summary>
internal static class VaultResumeCommand
{
    private const string Details = """
        If custody vault put is interrupted in its upload, this device keeps the encrypted file. custody vault list shows such uploads, and this
        command sends the rest. If the vault refuses one file, it still stores the others, and then says so.
        If you have stored the item again since, or removed it, its upload is held back. Name the upload to store it anyway, or to drop it.

        A resumed upload arrives in the folder that it was meant for. If an upload is held back, the exit status is 11, and --json lists it in
        waiting.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string?> upload = FileArgument.Argument<string?>("UPLOAD", "only this one, by its name or id", ArgumentArity.ZeroOrOne);
        Option<bool> drop = new("--drop") { Description = "delete the upload from this device, for good" };
        Option<string> name = new("--name") { Description = "store the upload under this name", HelpName = "NAME" };
        DocumentedCommand command = new("resume", "continue an interrupted upload, or drop it", Details) { upload, drop, name };
        command.RefuseIf(
            result => result.GetValue(upload) is null && (result.GetValue(drop) || result.GetValue(name) is not null),
            "say which upload; custody vault list shows them"
        );
        command.RefuseIf(result => result.GetValue(drop) && result.GetValue(name) is not null, "--drop and --name exclude each other");
        command.RefuseIf(
            result => result.GetValue(name)?.Contains('/', StringComparison.Ordinal) == true,
            "an upload keeps its folder, so --name takes no slash; custody vault move changes the folder afterwards"
        );
        VaultCommandRunner.Attach(command, environment, async (call, cancellation) =>
        {
            if (call.Parsed.GetValue(upload) is not { } named)
            {
                await ResumeAllAsync(call, cancellation);
                call.Reporter.ExitStatus = call.Client.ListWaitingUploads().Count == 0 ? ExitCode.Done : ExitCode.Partial;
            }
            else if (call.Parsed.GetValue(drop))
            {
                Drop(call, WaitingUploads.Find(call, named));
            }
            else
            {
                WaitingUpload chosen = Rename(call, WaitingUploads.Find(call, named), call.Parsed.GetValue(name));
                await ResumeAsync(call, [chosen], cancellation);
            }
        });
        return command;
    }

    private static Task ResumeAllAsync(VaultCommandContext call, CancellationToken cancellation) =>
        ResumeAsync(
            call,
            WaitingUploads.Of(call).Where(waiting => waiting.Objection is null).Select(waiting => waiting.Upload),
            cancellation
        );

    private static async Task ResumeAsync(VaultCommandContext call, IEnumerable<WaitingUpload> uploads, CancellationToken cancellation)
    {
        IReadOnlyList<VaultItem> sent = await call.Client.ResumeUploadsAsync(uploads, new TransferProgress(call.Reporter), cancellation);

        // A version counts as new too: it can take its item out of the trash, or give it back a former name.
        VaultItem[] stored = await ItemStoring.SettleAsync(
            call,
            [.. sent.DistinctBy(item => item.Id).Select(item => PutTarget.Of(item) with { IsNew = true })],
            cancellation
        );
        ListedUpload[] left = WaitingUploads.Of(call);
        WaitingUploads.Warn(call, left);
        Array.ForEach(stored, item => OutdatedShares.Warn(call, item));
        call.Reporter.Result(
            new JsonObject
            {
                ["items"] = VaultReport.List(stored, VaultReport.ToJson),
                ["waiting"] = VaultReport.List(left, WaitingUploads.ToJson),
            },
            (stored.Length, left.Length) switch
            {
                (0, 0) => "there is no upload to go on with\n",
                (0, _) => "nothing was stored\n",
                _ => string.Concat(stored.Select(ItemStoring.Line)),
            }
        );
    }

    /// <summary>The upload is encrypted for an item of its own. So it cannot become a version of another one that has its name.</summary>
    /// <exception cref="CommandFailedException">Two items would have one name.</exception>
    private static WaitingUpload Rename(VaultCommandContext call, ListedUpload waiting, string? given)
    {
        WaitingUpload upload = waiting.Upload;
        string name = given is null ? upload.Card.Name : VaultCommandContext.Plain(given);
        string path = ItemNames.Join(waiting.Folder, name);
        bool keepsName = given is null && upload.State == UploadState.NextVersion;
        return
            !keepsName
            && call.List().Any(item => item.Id != upload.Attribute && ItemNames.Loose(ItemNames.PathOf(item)) == ItemNames.Loose(path))
            ? throw new CommandFailedException(
                ExitCode.Conflict,
                "name_taken",
                $"nothing was stored: {Wording.Line(path)} is in your vault already",
                $"custody vault resume {upload.Id} --name NAME stores it under another name"
            )
            : upload with
            {
                Card = upload.Card with { Name = name },
            };
    }

    private static void Drop(VaultCommandContext call, ListedUpload waiting)
    {
        if (!call.Client.DropUpload(waiting.Upload))
        {
            throw WaitingUploads.NotFound(waiting.Upload.Id);
        }

        call.Reporter.Result(
            new JsonObject { ["dropped"] = WaitingUploads.ToJson(waiting) },
            $"the upload of {waiting.Text} is deleted from this device\n"
        );
    }
}
