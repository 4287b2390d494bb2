using Custodian.Cli.Secrets;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault;

/// <summary><c>custody vault put</c>.</summary>
internal static class VaultPutCommand
{
    private const string Details = """
        Encrypts the file on this device, and stores it. With the --name of something that is there, it becomes a new version of that; without
        --name, you are asked first. The former versions stay, and contacts who may read one of them do not see the new one.
        """;

    private const string StandardInput = "-";

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> file = BareFile.Argument<string>("FILE", "what to store; - for standard input");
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
        VaultBody.Attach(command, environment, async (call, cancellation) =>
        {
            string path = call.Parsed.GetRequiredValue(file);
            bool isInput = path == StandardInput;
            string given = VaultCall.Plain(call.Parsed.GetValue(name) ?? Path.GetFileName(path));
            string media = call.Parsed.GetValue(type) ?? (isInput ? MediaTypes.Text : MediaTypes.Of(path));
            var card = new VaultCard(given, media, isInput ? null : Path.GetFileName(path));
            if (call.Parsed.GetValue(name) is null && Former(call, card) is not null)
            {
                await RequireNewVersionAsync(call, given, cancellation);
            }

            await RunAsync(call, card, isInput ? environment.Input : Open(path), cancellation);
        });
        return command;
    }

    /// <summary>The thing of this name, which gets a new version; null if there is none.</summary>
    /// <exception cref="CommandFailedException">There are several.</exception>
    private static VaultItem? Former(VaultCall call, VaultCard card) =>
        call.Client.List().Any(item => VaultCall.IsName(item.Card.Name, card.Name)) ? call.Find(card.Name) : null;

    /// <summary>Two different files may have one name. As a version of the other, the first would be hard to find.</summary>
    private static async Task RequireNewVersionAsync(VaultCall call, string name, CancellationToken cancellation)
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

    private static async Task RunAsync(VaultCall call, VaultCard card, Stream data, CancellationToken cancellation)
    {
        await using (data)
        {
            TransferLines progress = new(call.Reporter);
            VaultItem stored;
            try
            {
                stored = await StoreAsync(call, card, data, progress, cancellation);
            }
            catch (Exception broken)
                when (progress.IsUploading && broken is (OperationCanceledException or VaultException { IsTransient: true }))
            {
                CommandFailedException failure = Failures.Of(broken);
                const string Next = "this device keeps the encrypted file: custody vault resume sends the rest";
                throw new CommandFailedException(failure.ExitCode, failure.Code, failure.Message, Next);
            }

            string version = stored.Version == 1 ? "" : $", version {stored.Version}";
            call.Reporter.Result(
                VaultReport.ToJson(stored),
                $"{Wording.Line(card.Name)} is in your vault ({VaultWording.Size(stored.Size)}{version})\n"
            );
        }
    }

    private static Task<VaultItem> StoreAsync(
        VaultCall call,
        VaultCard card,
        Stream data,
        TransferLines progress,
        CancellationToken cancellation
    ) =>
        Former(call, card) is { } former
            ? call.Client.PutVersionAsync(former.Id, data, card, progress, cancellation)
            : call.Client.PutAsync(data, card, progress, cancellation);

    private static SettledFile Open(string path)
    {
        try
        {
            return new SettledFile(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw CommandFailedException.Usage($"cannot read {path}: {Wording.OfFile(error)}");
        }
    }
}
