using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Sheets;

/// <summary><c>custody sheet list</c>.</summary>
internal static class SheetListCommand
{
    private const string Details = """
        Shows your recovery sheets, and whether somebody has claimed or opened one. Needs only your login. If this device has your key's
        file, it also shows which sheets hold another key, removes what is left of unfinished ones, and tells your vault which sheets may read.

        With --json, each of sheets has number, label, state, kind, wait_seconds, created, claimed, opens, closes, opened_by_holder,
        opened_by_login, holds_key, usable, margin, should_be_replaced, successor, nodes_disagree and missing_at. A state is idle, waiting,
        open, stopped or deleted. The margin says how many more custodians the sheet can lose. A label needs your key's file.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        DocumentedCommand command = new("list", "your sheets, and whether somebody has claimed one", Details);
        SheetOwner owner = new(command);
        KeyCommandRunner.Attach(
            command,
            environment,
            adjust: null,
            takesSecret: false,
            interrupted: null,
            isFirst: true,
            work: async (call, cancellation) =>
            {
                using SecretBytes? key = owner.FindKey(call);
                await using VaultForKeyCommand? vault = key is null ? null : owner.FindVault(call);
                UserServers servers = SheetOwner.Servers(call, vault);
                using IDisposable wait = call.Reporter.Wait("your servers");
                TidiedSheets? tidied = key is null ? null : await servers.TidySheetsAsync(key, cancellation);
                SheetOverview overview = tidied?.Overview ?? await servers.SheetsAsync(root: null, cancellation);
                SheetWarnings.OfClaims(call.Reporter, overview);
                if (overview.Silent.Length == overview.Nodes.Count)
                {
                    throw SheetFailures.Unanswered("no custodian has shown your sheets", overview.Nodes);
                }

                if (!overview.Silent.IsEmpty)
                {
                    call.Reporter.Warn($"{NodeReport.Join(overview.Silent)} did not answer", "a claim there is not shown");
                }

                SheetPassRepair.WarnOfPasses(call.Reporter, tidied);
                call.Reporter.Result(
                    new JsonObject { ["sheets"] = SheetReport.ToJson(overview.Sheets), ["silent"] = RecordReport.Names(overview.Silent) },
                    overview.Sheets.Count == 0
                        ? "you have no recovery sheet; custody sheet make sheet.html makes one\n"
                        : string.Concat(overview.Sheets.Select(SheetReport.Text))
                );
            }
        );
        return command;
    }
}
