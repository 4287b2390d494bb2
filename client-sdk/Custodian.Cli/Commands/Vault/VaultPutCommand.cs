using Custodian.Cli.Secrets;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault;

/// <summary><c>custody vault put</c>.</summary>
internal static class VaultPutCommand
{
    private const string Details = """
        Encrypts the file on this device, and stores it. With the --name of something that is there, it becomes a new version of that; without
        --name, you are asked first. The former versions stay, and contacts who may read one of them do not see the new one.
        It refuses a file that is empty, or that changes while it is read. A script only gets a warning.
        """;

    private const string StandardInput = "-";

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> file = FileArgument.Argument<string>("FILE", "what to store; - for standard input");
        Option<string> name = new("--name") { Description = "your name for it; by default the file's name", HelpName = "NAME" };
        Option<string> type = new("--type") { Description = "its media type, if the file's name does not tell", HelpName = "TYPE" };
        DocumentedCommand command = new("put", "store a document or a piece of data", Details) { file, name, type };
        command.RefuseIf(
            result => result.GetValue(file) == StandardInput && result.GetValue(name) is null,
            "standard input has no name: add --name NAME"
        );
        command.RefuseIf(
            result => result.GetValue(file) == StandardInput && result.GetValue<bool>(VaultAccess.SecretStdinName),
            $"standard input cannot hold both the data and the secret: leave {VaultAccess.SecretStdinName} out"
        );
        VaultCommandRunner.Attach(command, environment, async (call, cancellation) =>
        {
            Caller caller = new(call.Parsed, environment, call.Reporter);
            string path = call.Parsed.GetRequiredValue(file);
            bool isInput = path == StandardInput;
            string given = VaultCommandContext.Plain(call.Parsed.GetValue(name) ?? Path.GetFileName(path));
            VaultItem? former = FindFormer(call, caller, given);
            if (call.Parsed.GetValue(name) is null && former is not null)
            {
                await RequireNewVersionAsync(call, given, cancellation);
            }

            string media = call.Parsed.GetValue(type) ?? (isInput ? MediaTypes.Text : MediaTypes.Of(path));
            bool isId = former is { Card.Name.Length: > 0 } && former.Id.ToString() == given;
            var card = new VaultCard(isId ? former!.Card.Name : given, media, isInput ? null : Path.GetFileName(path));
            await using PutInput input = isInput ? PutInput.OfStandardInput(environment, caller) : PutInput.OfFile(path, caller);
            Report(call, await StoreAsync(call, former, card, input.Content, cancellation));
        });
        return command;
    }

    /// <summary>The thing of this name or id, which gets a new version; null if there is none.</summary>
    /// <exception cref="CommandFailedException">There are several.</exception>
    private static VaultItem? FindFormer(VaultCommandContext call, Caller caller, string name)
    {
        VaultItem[] found =
        [
            .. call.Client.List().Where(item => VaultCommandContext.IsName(item.Card.Name, name) || item.Id.ToString() == name),
        ];
        if (found.Length > 1)
        {
            caller.Object(
                "name_unclear",
                $"{found.Length} things are called {Wording.Line(name)}",
                $"add --name with the id of one: {string.Join(", ", found.Select(VaultCommandContext.Describe))}"
            );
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

    private static async Task<VaultItem> StoreAsync(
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
        string version = stored.Version == 1 ? "" : $", version {stored.Version}";
        call.Reporter.Result(
            VaultReport.ToJson(stored),
            $"{Wording.Line(stored.Card.Name)} is in your vault ({VaultWording.Size(stored.Size)}{version})\n"
        );
    }
}
