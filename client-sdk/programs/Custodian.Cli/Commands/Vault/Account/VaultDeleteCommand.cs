using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Secrets;

namespace Custodian.Cli.Commands.Vault.Account;

/// <summary><c>custody vault delete</c>.</summary>
internal static class VaultDeleteCommand
{
    private const string Details = """
        Deletes everything that you stored, at once and for good. To keep a copy, first run custody vault backup. The operator's backups lose it
        later. Its log keeps that something happened, but not what. For 90 days, those with whom you shared can still fetch what you agreed to.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Option<bool> yes = new("--yes") { Description = "do not ask for confirmation" };
        DocumentedCommand command = new("delete", "delete your whole vault", Details) { yes };
        VaultAccess access = new();
        VaultCommandRunner.Attach(command, environment, access, async (call, cancellation) =>
        {
            if (SheetReport.Live(await access.Custody(call.Caller).SheetsAsync(root: null, cancellation)) is { Length: > 0 } sheets)
            {
                call.Reporter.Warn(
                    $"this does not delete your {SheetReport.Names(sheets)}: a sheet still gives your key, and opens a new vault under that key",
                    "custody sheet delete NUMBER deletes one"
                );
            }

            int count = call.Client.List().Count;
            if (!call.Parsed.GetValue(yes))
            {
                string what = $"this deletes your whole vault ({Reporting.Wording.Count(count, "item")}), for good";
                await TypedConfirmation.RequireAsync(environment, what, "delete", cancellation);
            }

            await call.Client.DeleteAccountAsync(cancellation);
            call.Reporter.Result(new JsonObject { ["deleted"] = count }, "your vault is deleted\n");
        });
        return command;
    }
}
