using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Commands.Vault.Sharing;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Items;

/// <summary><c>custody vault get</c>.</summary>
internal static class VaultGetCommand
{
    private const string Details = """
        Without --out it shows a text, or writes the file as it is if you redirect the output. With --from it reads what a contact lets you read.
        The vault notes that, and your contact sees it.

        NAME is a path, such as prod/token, or /token for the item at the top. A name alone reads the item at the top, or else the only item of
        that name. If it could mean several, also counting the trash, the exit status is 12.

        If NAME is a folder, or / for the whole vault, --out names a new or empty folder. It gets the newest version of each item, in
        subfolders and under plain names, but not the trash. If an item cannot be read, MISSING.txt names it, and the exit status is 11.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string?> name = FileArgument.Argument<string?>(
            "NAME",
            "an item or a folder, by its name or path",
            ArgumentArity.ZeroOrOne
        );
        Option<uint?> version = OldVersions.Option("an older version of what you stored, such as 1");
        Option<string> from = new("--from") { Description = "read what this contact shares with you", HelpName = "CONTACT" };
        Option<string> grant = new("--grant") { Description = "which of the items that the contact shares", HelpName = "ID" };
        Option<string> output = new("--out") { Description = "where it is written, mode 0600; - for standard output", HelpName = "FILE" };
        Option<bool> force = new("--force") { Description = "replace a file that is there" };
        DocumentedCommand command = new("get", "read something that is in your vault, or that a contact shares", Details)
        {
            name,
            version,
            from,
            grant,
            output,
            force,
        };
        command.RefuseIf(
            result => result.GetValue(name) is null == result.GetValue(from) is null,
            "say what: custody vault get NAME, or custody vault get --from CONTACT"
        );
        command.RefuseIf(
            result => result.GetValue(version) is not null && result.GetValue(name) is null,
            "--version is for what you stored; a contact shares one version"
        );
        command.RefuseIf(
            result => result.GetValue(output) == KeyOutput.StandardOutput && OutputOptions.IsJson(result),
            "--json and --out - both want standard output"
        );
        VaultCommandRunner.Attach(command, environment, async (call, cancellation) =>
        {
            if (call.Parsed.GetValue(name) is { } typed && FolderDownload.IsMeant(call, typed))
            {
                await FolderDownload.RunAsync(call, typed, call.Parsed.GetValue(output), call.Parsed.GetValue(version), cancellation);
                return;
            }

            SharedItem? shared = call.Parsed.GetValue(from) is { } contact
                ? await FindSharedAsync(call, contact, call.Parsed.GetValue(grant), cancellation)
                : null;
            Reading read = shared is null
                ? Own(call, call.Find(call.Parsed.GetRequiredValue(name)!), call.Parsed.GetValue(version))
                : Shared(call, shared);
            await WriteAsync(call, read, shared, call.Parsed.GetValue(output), call.Parsed.GetValue(force), cancellation);
        });
        return command;
    }

    /// <summary>Reads into a stream, and returns what was read.</summary>
    private delegate Task<VaultCard> Reading(Stream destination, CancellationToken cancellation);

    private static Reading Own(VaultCommandContext call, VaultItem item, uint? version)
    {
        uint number = version ?? item.Version;
        if (number != item.Version && !call.Client.ListOldVersions().Any(old => (old.Id, old.Version) == (item.Id, number)))
        {
            throw OldVersions.NotFound(item, number);
        }

        return async (destination, cancellation) =>
        {
            VaultItem read = await call.Client.GetVersionAsync(
                item.Id,
                number,
                destination,
                new TransferProgress(call.Reporter),
                cancellation
            );
            return number == item.Version ? item.Card : read.Card;
        };
    }

    private static Reading Shared(VaultCommandContext call, SharedItem item) =>
        (destination, cancellation) => call.Client.GetSharedAsync(item, destination, new TransferProgress(call.Reporter), cancellation);

    private static async Task<SharedItem> FindSharedAsync(
        VaultCommandContext call,
        string contact,
        string? grant,
        CancellationToken cancellation
    )
    {
        IReadOnlyList<SharedItem> all = await ContactAdvice.ReadSharedAsync(call, cancellation);
        SharedItem[] found =
        [
            .. all.Where(item => ContactNames.IsMeant(item.Owner, contact) && (grant is null || item.Id.ToString() == grant)),
        ];
        ContactAdvice.WarnIfUnconfirmed(call, found.Select(item => item.Owner));
        DateTimeOffset now = call.Client.Now;
        SharedItem[] open = [.. found.Where(item => !item.IsWithdrawn && item.Until > now)];
        if (open.Length > 1)
        {
            throw CommandFailedException.Usage(
                $"{contact} shares {open.Length} items with you",
                "add --grant ID: " + string.Join("; ", open.Select(item => $"{item.Id} {Wording.Line(item.Consent.Purpose)}"))
            );
        }

        // Of what has ended, the vault says so itself.
        return open.FirstOrDefault()
            ?? found.MaxBy(item => item.Until)
            ?? throw new CommandFailedException(
                ExitCode.NoRecord,
                "not_found",
                $"{contact} shares nothing {(grant is null ? "" : "of that id ")}with you",
                "custody vault list shows what contacts share with you, once you have added their present invitation; custody vault ask "
                    + "asks for something"
            );
    }

    private static async Task WriteAsync(
        VaultCommandContext call,
        Reading read,
        SharedItem? shared,
        string? path,
        bool overwrite,
        CancellationToken cancellation
    )
    {
        bool isShown = path is null && (call.Reporter.Json || !call.Environment.IsOutputRedirected);
        if (isShown)
        {
            (string text, VaultCard shown) = await ShownText.ReadAsync(destination => read(destination, cancellation));
            JsonObject members = Describe(shown, shared);
            members["text"] = text;
            call.Reporter.Result(members, text + "\n");
            return;
        }

        if (path is null or KeyOutput.StandardOutput)
        {
            await ReadIntoAsync(read, call.Environment.Output, "standard output", cancellation);
            return;
        }

        using PrivateFile file = call.Claim("--out", path, overwrite);
        VaultCard card = await ReadIntoAsync(read, file.Content, file.FullPath, cancellation);
        if (file.Finish() is { } unsynced)
        {
            call.Reporter.Warn(unsynced);
        }

        JsonObject written = Describe(card, shared);
        written["out"] = file.FullPath;
        call.Reporter.Result(written, $"{Wording.Line(card.Name)} is in {path}\n");
    }

    /// <exception cref="CommandFailedException">The destination cannot be written.</exception>
    private static async Task<VaultCard> ReadIntoAsync(Reading read, Stream destination, string name, CancellationToken cancellation)
    {
        try
        {
            VaultCard card = await read(destination, cancellation);
            destination.Flush();
            return card;
        }
        catch (IOException error) when (error is not TemporaryFileException)
        {
            throw PrivateFile.Unwritable(name, error);
        }
    }

    /// <summary>A reader keeps the proof of the consent together with the data.</summary>
    private static JsonObject Describe(VaultCard card, SharedItem? shared)
    {
        JsonObject members = VaultReport.ToJson(card);
        if (shared is not null)
        {
            members["signed_grant"] = shared.SignedGrant;
            members["signed_consent"] = shared.SignedConsent;
        }

        return members;
    }
}
