using System.Net.Mime;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Commands.Vault.Sharing;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Items;

/// <summary><c>custody vault put</c>.</summary>
internal static class VaultPutCommand
{
    private const string Details = """
        Encrypts the file on this device, and stores it. A name is a path: --name prod/db is the item db in the folder prod. If an item has
        exactly that path, it gets a new version; without --name, you are asked first. A name that only nearly matches is refused. The former
        versions stay, and contacts who may read one of them do not see the new one.
        Under a --name of its own, an item keeps only the ending of the file's name, because contacts would see that name too.
        It refuses a file that is empty, or that changes while it is read.

        Several files, or a folder with its subfolders, are stored under their own names, which are all checked first. Pipes, devices and the
        symbolic links in a folder are skipped. If only a part is stored, the exit status is 11. With --json, the result has items and missing.

        With --text it stores a fact, which custody vault list shows on your screen:
          custody vault put --name "Date of birth" --text 1990-04-17

        Your shell may keep what you type. Pass a password on standard input instead, with - for FILE. At a terminal, you are then
        asked for one line, which is not shown.

        A fact has up to 1000 characters. It is stored as text/plain in UTF-8 and NFC, without spaces at its ends.
        """;

    private const string StandardInput = "-";
    private const string TextName = "--text";
    private const string FolderName = "--folder";

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string[]> files = FileArgument.Argument<string[]>(
            "FILE",
            "files or folders to store; - for standard input",
            ArgumentArity.ZeroOrMore
        );
        Option<string> name = new("--name") { Description = "your name or path for it; by default the file's name", HelpName = "NAME" };
        Option<string> text = new(TextName) { Description = "a fact to store in place of a file, such as 1990-04-17", HelpName = "TEXT" };
        Option<string> type = new("--type") { Description = "its media type, if the file's name does not tell", HelpName = "TYPE" };
        Option<string> folder = new(FolderName) { Description = "its folder, such as Taxes/2026; / for the top", HelpName = "FOLDER" };
        DocumentedCommand command = new("put", "store documents or a fact", Details) { files, name, text, type, folder };
        command.Check(result =>
        {
            bool passesSecret = result.GetValue<bool>(Caller.SecretStdinName);
            (bool hasName, bool hasType) = (result.GetValue(name) is not null, result.GetValue(type) is not null);
            if (FindMistake(result.GetValue(files) ?? [], result.GetValue(text), hasName, hasType, passesSecret) is { } mistake)
            {
                result.AddError(mistake);
            }
        });
        command.RefuseIf(
            result => result.GetValue(folder) is not null && result.GetValue(name)?.Contains('/', StringComparison.Ordinal) == true,
            $"a --name with a slash is a whole path: leave {FolderName} out"
        );
        VaultCommandRunner.Attach(command, environment, new VaultAccess { MayBegin = _ => true }, (call, cancellation) =>
        {
            (string? given, string? media) = (call.Parsed.GetValue(name), call.Parsed.GetValue(type));
            string prefix = call.Parsed.GetValue(folder) is { } typed ? $"{typed}/" : "";
            return (call.Parsed.GetValue(files) ?? []) switch
            {
                [] => PutFactAsync(call, prefix, given!, call.Parsed.GetRequiredValue(text), cancellation),
                [var path] paths when !AreMany(paths) => PutFileAsync(call, path, prefix, given, media, cancellation),
                var paths => new ManyFilesPut(call, media).RunAsync(paths, prefix, cancellation),
            };
        });
        return command;
    }

    private static bool AreMany(string[] files) =>
        files.Length > 1 || (files is [not StandardInput and var path] && Directory.Exists(path));

    private static string? FindMistake(string[] files, string? text, bool hasName, bool hasType, bool passesSecret) =>
        (files, text) switch
        {
            ([], null) => $"FILE is missing: name what to store, or add --name NAME {TextName} TEXT for a fact",
            (not [], not null) => $"store one item: either FILE or {TextName} TEXT; put a text or name with blanks in quotes",
            ([], _) when !hasName => "a fact needs a name: add --name NAME",
            ([], _) when hasType => $"--type is for a file: leave it out beside {TextName}",
            ([_, _, ..], _) when files.Contains(StandardInput) =>
                "- is standard input, which is stored alone; write ./- for a file of that name",
            _ when hasName && AreMany(files) =>
                $"--name is for one file, and {FolderName} says where several go; put a name with blanks in quotes",
            ([StandardInput], _) when !hasName => "standard input has no name: add --name NAME",
            ([StandardInput], _) when passesSecret =>
                $"standard input cannot hold both the data and the secret: leave {Caller.SecretStdinName} out",
            _ => null,
        };

    private static async Task PutFileAsync(
        VaultCommandContext call,
        string path,
        string prefix,
        string? name,
        string? type,
        CancellationToken cancellation
    )
    {
        bool isInput = path == StandardInput;
        PutTarget target = await ChooseAsync(call, prefix, name ?? Path.GetFileName(path), isFileName: name is null, cancellation);
        string media = type ?? (isInput ? MediaTypeNames.Text.Plain : MediaTypes.Of(path));
        await using PutInput input =
            !isInput ? PutInput.OfFile(path, call.Caller)
            : call.Environment.IsInputTyped
                ? await PutInput.AskAsync($"what to store as {Wording.Line(target.Path)} (not shown)", call.Caller, cancellation)
            : PutInput.OfStandardInput(call.Environment, call.Caller);
        await PutAsync(
            call,
            target,
            new VaultCard(target.Name, media, isInput ? null : Path.GetFileName(path)),
            input.Content,
            cancellation
        );
    }

    private static async Task PutFactAsync(
        VaultCommandContext call,
        string prefix,
        string name,
        string text,
        CancellationToken cancellation
    )
    {
        using MemoryStream content = new(Fact.Encode(TextName, text));
        PutTarget target = await ChooseAsync(call, prefix, name, isFileName: false, cancellation);
        await PutAsync(call, target, Fact.Card(target.Name), content, cancellation);
    }

    /// <summary>An item that is named by its id keeps its name, unless that cannot be read.</summary>
    private static async Task<PutTarget> ChooseAsync(
        VaultCommandContext call,
        string prefix,
        string name,
        bool isFileName,
        CancellationToken cancellation
    )
    {
        if (!isFileName && call.ListWithTrash().Any(item => item.Id.ToString() == name))
        {
            PutTarget byId = PutTarget.Of(call.Find(name));
            return byId.Name is "" ? byId with { Name = name } : byId;
        }

        call.RequireFolders();
        PutTarget target = new PutTargets(call.List()).Find(prefix + name, isFileName);
        await call.Caller.ObjectAsync(target.Objection is { } objection ? [objection] : [], cancellation);
        return target;
    }

    private static async Task PutAsync(
        VaultCommandContext call,
        PutTarget target,
        VaultCard card,
        Stream data,
        CancellationToken cancellation
    )
    {
        await ItemStoring.FileAsync(call, [target], cancellation);
        VaultItem stored = await ItemStoring.UploadAsync(call, target, card, data, cancellation);
        stored = target.IsNew
            ? (await ItemStoring.SettleAsync(call, [target], cancellation)).FirstOrDefault(stored)
            : stored with
            {
                Folder = target.Folder,
            };
        WaitingUploads.WarnOf(call, stored);
        OutdatedShares.Warn(call, stored);
        call.Reporter.Result(VaultReport.ToJson(stored), ItemStoring.Line(stored));
    }
}
