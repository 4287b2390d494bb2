using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Commands.Vault.Sharing;
using Custodian.Cli.Secrets;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Items;

/// <summary><c>custody vault put</c>.</summary>
internal static class VaultPutCommand
{
    private const string Details = """
        Encrypts the file on this device, and stores it. With the --name of something that is there, it becomes a new version of that; without
        --name, you are asked first. The former versions stay, and contacts who may read one of them do not see the new one.
        Under a --name of its own, an item keeps only the ending of the file's name, because contacts would see that name too.
        It refuses a file that is empty, or that changes while it is read.

        With --text it stores a fact, which custody vault list shows on your screen:
          custody vault put --name "Date of birth" --text 1990-04-17

        Your shell may keep what you type. Pass a password on standard input instead, with - for FILE.

        A fact has up to 1000 characters. It is stored as text/plain in UTF-8 and NFC, without spaces at its ends.
        """;

    private const string StandardInput = "-";
    private const string TextName = "--text";
    private const string FolderName = "--folder";

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string?> file = FileArgument.Argument<string?>("FILE", "what to store; - for standard input", ArgumentArity.ZeroOrOne);
        Option<string> name = new("--name") { Description = "your name for it; by default the file's name", HelpName = "NAME" };
        Option<string> text = new(TextName) { Description = "a fact to store in place of a file, such as 1990-04-17", HelpName = "TEXT" };
        Option<string> type = new("--type") { Description = "its media type, if the file's name does not tell", HelpName = "TYPE" };
        Option<string> folder = new(FolderName) { Description = "its folder, such as Taxes/2026; / for the top", HelpName = "FOLDER" };
        DocumentedCommand command = new("put", "store a document or a fact", Details) { file, name, text, type, folder };
        command.Check(result =>
        {
            bool passesSecret = result.GetValue<bool>(Caller.SecretStdinName);
            (bool hasName, bool hasType) = (result.GetValue(name) is not null, result.GetValue(type) is not null);
            if (FindMistake(result.GetValue(file), result.GetValue(text), hasName, hasType, passesSecret) is { } mistake)
            {
                result.AddError(mistake);
            }
        });
        VaultCommandRunner.Attach(command, environment, new VaultAccess { MayBegin = _ => true }, (call, cancellation) =>
            call.Parsed.GetValue(file) is { } path
                ? PutFileAsync(call, path, call.Parsed.GetValue(name), call.Parsed.GetValue(type), cancellation)
                : PutFactAsync(call, call.Parsed.GetRequiredValue(name), call.Parsed.GetRequiredValue(text), cancellation)
        );
        return command;
    }

    private static string? FindMistake(string? file, string? text, bool hasName, bool hasType, bool passesSecret) =>
        (file, text) switch
        {
            (null, null) => $"FILE is missing: name what to store, or add --name NAME {TextName} TEXT for a fact",
            (not null, not null) => $"store one item: either FILE or {TextName} TEXT; put a text or name with blanks in quotes",
            (null, _) when !hasName => "a fact needs a name: add --name NAME",
            (null, _) when hasType => $"--type is for a file: leave it out beside {TextName}",
            (StandardInput, _) when !hasName => "standard input has no name: add --name NAME",
            (StandardInput, _) when passesSecret =>
                $"standard input cannot hold both the data and the secret: leave {Caller.SecretStdinName} out",
            _ => null,
        };

    private static async Task PutFileAsync(
        VaultCommandContext call,
        string path,
        string? name,
        string? type,
        CancellationToken cancellation
    )
    {
        bool isInput = path == StandardInput;
        string given = VaultCommandContext.Plain(name ?? Path.GetFileName(path));
        VaultItem? former = FindFormer(call, given);
        if (name is null && former is not null)
        {
            await RequireNewVersionAsync(call, given, cancellation);
        }

        string media = type ?? (isInput ? MediaTypes.Text : MediaTypes.Of(path));
        var card = new VaultCard(NameOf(former, given), media, isInput ? null : Path.GetFileName(path));
        await using PutInput input = isInput ? PutInput.OfStandardInput(call.Environment, call.Caller) : PutInput.OfFile(path, call.Caller);
        await PutAsync(call, former, card, input.Content, cancellation);
    }

    private static async Task PutFactAsync(VaultCommandContext call, string name, string text, CancellationToken cancellation)
    {
        using MemoryStream content = new(Fact.Encode(TextName, text));
        string given = VaultCommandContext.Plain(name);
        VaultItem? former = FindFormer(call, given);
        await PutAsync(call, former, Fact.Card(NameOf(former, given)), content, cancellation);
    }

    /// <summary>A crash between the two steps leaves a new item at the top.</summary>
    private static async Task PutAsync(
        VaultCommandContext call,
        VaultItem? former,
        VaultCard card,
        Stream data,
        CancellationToken cancellation
    )
    {
        string folder = former?.Folder ?? FolderOf(call) ?? "";
        bool isMoved = former is null && folder.Length > 0;
        if (isMoved)
        {
            // A wrong path, or a vault without folders, fails before anything is stored.
            await call.Folders.EditAsync([FolderEdit.MakeFolder(folder)], cancellation);
        }

        VaultItem stored = await StoreAsync(call, former, card, data, cancellation);
        if (isMoved)
        {
            await call.Folders.EditAsync([FolderEdit.Move([stored.Id], folder)], cancellation);
            folder = call.FindFolder(folder);
        }

        Report(call, stored with { Folder = folder });
    }

    private static string? FolderOf(VaultCommandContext call) =>
        call.Parsed.GetValue<string>(FolderName) is { } typed ? ItemNames.Folder(typed) : null;

    /// <summary>An item that is named by its id or with its folder keeps its name.</summary>
    private static string NameOf(VaultItem? former, string given) =>
        former is { Card.Name.Length: > 0 } && !VaultCommandContext.IsName(former.Card.Name, given) ? former.Card.Name : given;

    /// <summary>The item of this name or id, which gets a new version; null if there is none. A given folder limits the search.</summary>
    /// <exception cref="CommandFailedException">There are several.</exception>
    private static VaultItem? FindFormer(VaultCommandContext call, string name)
    {
        string? folder = FolderOf(call);
        VaultItem[] found = ItemNames.Match(
            [.. call.List().Where(item => folder is null || VaultCommandContext.IsName(item.Folder, folder))],
            name
        );
        if (found.Length > 1)
        {
            string items = string.Join(", ", found.Select(VaultCommandContext.Describe));
            call.Caller.Object(Objections.NameUnclear.About(found.Length, Wording.Line(name), items));
        }

        return found.FirstOrDefault();
    }

    /// <summary>Two different files may have one name. As a version of the other, the first would be hard to find.</summary>
    private static async Task RequireNewVersionAsync(VaultCommandContext call, string name, CancellationToken cancellation)
    {
        const string Hint = "with --name, the same name makes a new version, and another name keeps both";
        using Terminal? terminal = call.Reporter.IsForPerson ? Terminal.TryOpen(call.Environment.TerminalPath) : null;
        string question = $"{Wording.Line(name)} is in your vault already\nis this a new version of it? type yes or no: ";
        if (terminal is null || !Wording.IsYes(await terminal.AskAsync(question, cancellation)))
        {
            throw new CommandFailedException(
                ExitCode.Conflict,
                "name_taken",
                $"nothing was stored: {Wording.Line(name)} is in your vault already",
                Hint
            );
        }
    }

    /// <summary>Stores a new item, or a new version of <paramref name="former"/>. Says how to go on if the upload breaks off.</summary>
    internal static async Task<VaultItem> StoreAsync(
        VaultCommandContext call,
        VaultItem? former,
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
                former is null
                    ? call.Client.PutAsync(data, card, progress, cancellation)
                    : call.Client.PutVersionAsync(former.Id, data, card, progress, cancellation)
            );
        }
        catch (Exception broken) when (broken is OperationCanceledException or VaultException)
        {
            bool isKept = call.Client.ListWaitingUploads().Any(upload => !before.Contains(upload.Id));
            throw isKept ? WaitingUploads.BrokeOff(broken) : Failures.Of(broken);
        }
    }

    private static void Report(VaultCommandContext call, VaultItem stored)
    {
        WaitingUploads.WarnOf(call, stored);
        OutdatedShares.Warn(call, stored);
        string about = Fact.Is(stored) ? "a fact" : VaultWording.Size(stored.Size);
        string version = stored.Version == 1 ? "" : $", version {stored.Version}";
        call.Reporter.Result(VaultReport.ToJson(stored), $"{Wording.Line(ItemNames.PathOf(stored))} is in your vault ({about}{version})\n");
    }
}
