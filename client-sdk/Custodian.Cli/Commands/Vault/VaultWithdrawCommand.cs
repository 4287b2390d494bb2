using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault;

/// <summary><c>custody vault withdraw</c>.</summary>
internal static class VaultWithdrawCommand
{
    private const string Details = """
        The vault refuses your contact from then on. What they have read before, they keep: custody vault history shows whether they did.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> name = BareFile.Argument<string>("NAME", "what you stored, by its name");
        Option<string> from = new("--from") { Description = "who may no longer read it, if several may", HelpName = "CONTACT" };
        DocumentedCommand command = new("withdraw", "take back a contact's permission to read something", Details) { name, from };
        VaultBody.Attach(command, environment, async (call, cancellation) =>
        {
            VaultItem item = call.Find(call.Parsed.GetRequiredValue(name));
            VaultShare[] shares = FindShares(call, item, call.Parsed.GetValue(from));
            foreach (VaultShare share in shares)
            {
                await call.Client.WithdrawAsync(share.Id, cancellation);
            }

            string reader = Wording.Line(shares[0].Reader.Name);
            call.Reporter.Result(
                new JsonObject { ["withdrawn"] = new JsonArray([.. shares.Select(share => (JsonNode)share.Id.ToString())]) },
                $"{reader} can no longer read {item.Card.Name}; what they have read, they keep\n"
            );
        });
        return command;
    }

    /// <summary>The grants to end. They are all of one contact.</summary>
    private static VaultShare[] FindShares(VaultCall call, VaultItem item, string? reader)
    {
        // If this device's clock is ahead, a contact whose permission has just ended here may still read for some hours.
        VaultShare[] shares = Find(Open(call)) is { Length: > 0 } found ? found : Find(Open(call, since: TimeSpan.FromDays(1)));
        string[] readers = [.. shares.Select(share => share.Reader.Name).Distinct()];
        return readers.Length switch
        {
            0 => throw new CommandFailedException(
                ExitCode.NoRecord,
                "not_found",
                $"{reader ?? "nobody"} {(reader is null ? "can" : "cannot")} read {item.Card.Name}",
                "custody vault list shows who can read what"
            ),
            1 => shares,
            _ => throw CommandFailedException.Usage(
                $"{readers.Length} contacts can read {item.Card.Name}",
                $"add --from with one of: {string.Join(", ", readers)}"
            ),
        };

        VaultShare[] Find(IEnumerable<VaultShare> open) =>
            [.. open.Where(s => s.Attribute == item.Id && (reader is null || VaultCall.IsName(s.Reader.Name, reader)))];
    }

    /// <summary>The user's grants that are in force.</summary>
    /// <param name="call">The vault.</param>
    /// <param name="since">
    /// Grants that ended within this time count, too.
    /// </param>
    internal static IEnumerable<VaultShare> Open(VaultCall call, TimeSpan since = default) =>
        call.Client.Shares.Where(share => share.Withdrawn is null && share.Until > call.Environment.Time.GetUtcNow() - since);
}
