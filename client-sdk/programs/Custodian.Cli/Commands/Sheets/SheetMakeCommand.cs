using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Kit;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Commands.Sheets;

/// <summary><c>custody sheet make</c>.</summary>
internal static class SheetMakeCommand
{
    private const string Details = """
        Writes a page with a code. The code brings your key and your vault back without your secret, and without your login. Each custodian
        first waits, and tells you: you can stop the sheet in that time. A sheet for your drawer opens at once if you are logged in. A sheet
        for somebody you trust always waits. You can have nine sheets.

        Print the page, and type the last group of its code from the paper. Only then is the sheet stored, and the file is removed. A script
        is asked nothing: it must print and delete the file itself. All present custodians must answer.

        If this device has no file with your key, custody asks for your secret.

        With --json, file names the page, and not_telling lists the custodians that will not tell you of a claim. The errors, with their
        exit status, include key_not_random (2), and no_place_left and silent_sheet (8).
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> output = FileArgument.Argument<string>("FILE", "where the page is written, such as sheet.html");
        Option<bool> trusted = new("--trusted") { Description = "the sheet is for somebody you trust, and not for your own drawer" };
        Option<bool> force = new("--force") { Description = "replace a file that is there" };
        Option<string> like = new("--like")
        {
            Description = "the successor of this sheet, with its kind, wait and label; that sheet works until you delete it",
            HelpName = "NUMBER",
        };
        DocumentedCommand command = new("make", "make a sheet to print", Details) { output, trusted, like, force };
        command.RefuseIf(result => result.GetValue(like) is not (null or [>= '1' and <= '9']), "--like must be 1 to 9");
        command.RefuseIf(result => result.GetValue(like) is not null && result.GetValue(trusted), "use only one of --like, --trusted");
        SheetMaking making = new(command);
        KeyCommandRunner.Attach(
            command,
            environment,
            adjust: null,
            takesSecret: true,
            SheetMaking.Interrupted,
            async (call, cancellation) =>
            {
                string path = call.Parsed.GetRequiredValue(output);
                making.Owner.RequireOther(call, path);
                using PrivateFile file = PrivateFile.Claim(path, call.Parsed.GetValue(force));
                KitContent content = await ContentAsync(call, making.Owner, cancellation);
                var today = DateOnly.FromDateTime(environment.Time.GetLocalNow().DateTime);
                SheetSummary? former = call.Parsed.GetValue(like) is [char digit]
                    ? (await SheetChangeCommand.FindAsync(call, digit - '0', cancellation))[0]
                    : null;
                SheetKind kind = former?.Kind ?? (call.Parsed.GetValue(trusted) ? SheetKind.Trusted : SheetKind.Drawer);
                await making.RunAsync(call, kind, former, file, sheet => SheetPage.Html(sheet, content, today), cancellation);
                if (former is not null)
                {
                    call.Reporter.Step($"once the new page has replaced the former one, run custody sheet delete {former.Number}");
                }
            }
        );
        return command;
    }

    /// <summary>
    /// The page is all that its holder has. If the setup's address does not lead to the owner's vault, only the QR codes do.
    /// </summary>
    private static async Task<KitContent> ContentAsync(KeyCommandContext call, SheetOwner owner, CancellationToken cancellation)
    {
        (string source, SetCopy copy) = call.Parsed.GetValue<string>("--set") is { } path
            ? await new SetSource(call.Environment, call.Reporter).ReadAsync(path, cancellation)
            : SavedSetup.Required(call.Environment, call.Parsed.CommandResult.Command).ForPrinting(call.Reporter);
        await using VaultForKeyCommand? vault = owner.FindVault(call);
        if (vault is null || vault.Options.Vault == copy.CompanionsOrNone.Place?.Id)
        {
            return new KitContent(SetSource.IsAddress(source) ? source : null, copy);
        }

        SavedVault own = owner.VaultFile(call);
        return new KitContent(
            Source: null,
            copy with
            {
                Companions = new CompanionFiles(LogKeys: null, own.Text, own.Certificates, VaultKeys: null),
            }
        );
    }
}
