using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault;

/// <summary><c>custody vault resume</c>.</summary>
internal static class VaultResumeCommand
{
    private const string Details = """
        If custody vault put breaks off while it uploads, this device keeps the encrypted file. This command sends the rest.
        If the vault refuses one file, it still stores the others, and then says so.
        It does not send a file of which your vault has a newer version by now, or which you have removed: you decide with --all or --forget.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Option<bool> all = new("--all") { Description = "store older files too; they become the newest versions" };
        Option<bool> forget = new("--forget") { Description = "delete older files from this device, and send the others" };
        DocumentedCommand command = new("resume", "go on with an upload that broke off", Details) { all, forget };
        command.RefuseIf(result => result.GetValue(all) && result.GetValue(forget), "--all and --forget exclude each other");
        VaultBody.Attach(command, environment, async (call, cancellation) =>
        {
            OutdatedUploads outdated =
                call.Parsed.GetValue(all) ? OutdatedUploads.Store
                : call.Parsed.GetValue(forget) ? OutdatedUploads.Forget
                : OutdatedUploads.Keep;
            IReadOnlyList<VaultItem> stored = await ResumeAsync(call, outdated, cancellation);
            WarnOfSameNames(call, stored);
            call.Reporter.Result(
                new JsonObject { ["items"] = VaultReport.List(stored, VaultReport.ToJson) },
                stored.Count == 0
                    ? "there is no upload to go on with\n"
                    : string.Concat(
                        stored.Select(item => $"{Wording.Line(item.Card.Name)} is in your vault ({VaultWording.Size(item.Size)})\n")
                    )
            );
        });
        return command;
    }

    /// <summary>The person may have stored the file again after the upload broke off.</summary>
    private static void WarnOfSameNames(VaultCall call, IReadOnlyList<VaultItem> stored)
    {
        IReadOnlyList<VaultItem> all = call.Client.List();
        foreach (VaultItem item in stored.Where(item => all.Any(other => other.Id != item.Id && IsSameName(other, item))))
        {
            call.Reporter.Warn(
                $"your vault has several things called {Wording.Line(item.Card.Name)} now",
                $"if you had stored it again, custody vault remove {item.Id} removes the one that was just sent"
            );
        }
    }

    private static bool IsSameName(VaultItem one, VaultItem other) => VaultCall.IsName(one.Card.Name, other.Card.Name);

    private static async Task<IReadOnlyList<VaultItem>> ResumeAsync(
        VaultCall call,
        OutdatedUploads outdated,
        CancellationToken cancellation
    )
    {
        try
        {
            return await call.Client.ResumeAllAsync(outdated, new TransferLines(call.Reporter), cancellation);
        }
        catch (VaultException older) when (older.Failure == VaultFailure.Outdated)
        {
            CommandFailedException failure = Failures.Of(older);
            const string Next =
                "custody vault resume --all stores it as the newest version, and custody vault resume --forget deletes it from this device";
            throw new CommandFailedException(failure.ExitCode, failure.Code, failure.Message, Next);
        }
    }
}
