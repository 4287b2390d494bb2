using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Sharing;

/// <summary><c>custody vault withdraw</c>.</summary>
internal static class VaultWithdrawCommand
{
    private const string Details = """
        The vault refuses your contact from then on. What they have read before, they keep: custody vault history shows whether they did.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> name = FileArgument.Argument<string>("NAME", "what you stored, by its name");
        Option<string> from = new("--from") { Description = "who may no longer read it, if several may", HelpName = "CONTACT" };
        DocumentedCommand command = new("withdraw", "take back a contact's permission to read something", Details) { name, from };
        VaultCommandRunner.Attach(command, environment, async (call, cancellation) =>
        {
            VaultItem item = call.Find(call.Parsed.GetRequiredValue(name), orInTrash: true);
            VaultShare[] shares = FindShares(call, item, call.Parsed.GetValue(from));
            foreach (VaultShare share in shares)
            {
                await call.Client.WithdrawAsync(share.Id, cancellation);
            }

            call.Reporter.Result(
                new JsonObject { ["withdrawn"] = new JsonArray([.. shares.Select(share => (JsonNode)share.Id.ToString())]) },
                $"{string.Join(" and ", Readers(call, shares))} can no longer read {Wording.Line(item.Card.Name)}; what they have read, they keep\n"
            );
        });
        return command;
    }

    /// <summary>The user's grants that are in force.</summary>
    internal static IEnumerable<VaultShare> Open(VaultCommandContext call) =>
        call.Client.Shares.Where(share => share.Withdrawn is null && share.Until > call.Client.Now);

    /// <summary>
    /// The grants to end. Those that seem to have expired are among them, so no wrong clock leaves the contact a grant. The time only
    /// helps to guess whom the user means.
    /// </summary>
    private static VaultShare[] FindShares(VaultCommandContext call, VaultItem item, string? reader)
    {
        VaultShare[] held =
        [
            .. call.Client.Shares.Where(share =>
                share.Withdrawn is null && share.Attribute == item.Id && (reader is null || ContactNames.IsMeant(share.Reader, reader))
            ),
        ];
        VaultShare[] open = [.. held.Where(share => share.Until > call.Client.Now)];
        string what = Wording.Line(item.Card.Name);
        if (held.Length == 0)
        {
            throw new CommandFailedException(
                ExitCode.NoRecord,
                "not_found",
                reader is null ? $"nobody can read {what}" : $"no contact called {Wording.Line(reader)} can read {what}",
                "custody vault list shows who can read what"
            );
        }

        if (reader is not null || open.Length == 0)
        {
            return held;
        }

        return open.All(share => share.Reader.Name == open[0].Reader.Name)
            ? [.. held.Where(share => share.Reader.Name == open[0].Reader.Name)]
            : throw CommandFailedException.Usage(
                $"{Readers(call, open).Length} contacts can read {what}",
                $"add --from with one of: {string.Join(", ", Readers(call, open))}"
            );
    }

    private static string[] Readers(VaultCommandContext call, VaultShare[] shares) =>
        [.. shares.Select(share => share.Reader).Distinct().Select(call.ReadContacts().Of)];
}
