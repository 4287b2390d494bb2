using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Commands.Vault.Sharing;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Requests;

/// <summary><c>custody vault receipt</c>.</summary>
internal static class VaultReceiptCommand
{
    private const string Details = """
        The file proves who agreed to what, and when. It has the withdrawal if there is one now. It has no private key, and not the item that
        was shared. Either side can make one, and anybody can check it with custody vault receipt verify.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string?> name = FileArgument.Argument<string?>("NAME", "what you shared, by its name", ArgumentArity.ZeroOrOne);
        Option<string> with = new("--with") { Description = "whom you shared it with, if with several", HelpName = "CONTACT" };
        Option<string> from = new("--from") { Description = "for what this contact shared with you", HelpName = "CONTACT" };
        Option<string> grant = new("--grant") { Description = "one permission that you gave or got, by its id", HelpName = "ID" };
        Option<string> output = new("--out")
        {
            Description = "where the receipt is written, mode 0600",
            HelpName = "FILE",
            Required = true,
        };
        Option<bool> force = new("--force") { Description = "replace a file that is there" };
        DocumentedCommand command = new("receipt", "write the proof of a consent to a file, or check one", Details)
        {
            name,
            with,
            from,
            grant,
            output,
            force,
        };
        command.Add(VaultReceiptVerifyCommand.Build(environment));
        command.RefuseIf(
            result => new[] { result.GetValue(name), result.GetValue(from), result.GetValue(grant) }.Count(value => value is not null) != 1,
            "say which consent, in one way: custody vault receipt NAME, or --from CONTACT, or --grant ID"
        );
        command.RefuseIf(
            result => result.GetValue(with) is not null && result.GetValue(name) is null,
            "--with needs the NAME of what you shared"
        );
        command.RefuseIf(
            result => result.GetValue(grant) is { } id && !GrantId.TryParse(id.Trim(), out _),
            "--grant needs an id of 22 characters, as custody vault list --json shows it"
        );
        VaultCommandRunner.Attach(command, environment, async (call, cancellation) =>
        {
            ParseResult parsed = call.Parsed;
            using PrivateFile file = call.Claim(output.Name, parsed.GetRequiredValue(output), parsed.GetValue(force));
            VaultReceipt receipt = GrantId.TryParse(parsed.GetValue(grant)?.Trim(), out GrantId id)
                ? await call.Client.GetReceiptAsync(id, cancellation)
                : await call.Client.GetReceiptOfSignedAsync(
                    parsed.GetValue(from) is { } contact
                        ? await FindReceivedAsync(call, contact, cancellation)
                        : FindGiven(call, call.Find(parsed.GetRequiredValue(name)!, orInTrash: true), parsed.GetValue(with)),
                    cancellation
                );
            call.Reporter.WarnIfUnsynced(file.Commit(Encoding.UTF8.GetBytes(receipt.ToJson() + "\n")));
            if (receipt.Question is not null)
            {
                call.Reporter.Warn("the receipt has the return code of this answer", "never give it to a stranger who sent you the link");
            }

            call.Reporter.Result(
                new JsonObject
                {
                    ["out"] = file.FullPath,
                    ["grant"] = receipt.Grant.ToString(),
                    ["withdrawn"] = receipt.HasWithdrawal,
                },
                $"the receipt of the consent of {Wording.Time(receipt.Agreed)}{(receipt.HasWithdrawal ? " and its withdrawal" : "")} is in "
                    + $"{parsed.GetRequiredValue(output)}\n"
            );
        });
        return command;
    }

    private static string FindGiven(VaultCommandContext call, VaultItem item, string? reader)
    {
        ContactNames contacts = call.ReadContacts();
        return One(
            call.Client.Shares.Where(share => share.Attribute == item.Id && (reader is null || ContactNames.IsMeant(share.Reader, reader)))
                .Select(share => new Choice(share.Id, share.SignedGrant, $"{contacts.Of(share.Reader)}, {Wording.Time(share.From)}")),
            $"you have never shared {Wording.Line(item.Card.Name)}{(reader is null ? "" : $" with a contact called {Wording.Line(reader)}")}"
        );
    }

    private static async Task<string> FindReceivedAsync(VaultCommandContext call, string owner, CancellationToken cancellation) =>
        One(
            (await call.Client.SharedWithMeAsync(cancellation))
                .Where(item => ContactNames.IsMeant(item.Owner, owner))
                .Select(item => new Choice(
                    item.Id,
                    item.SignedGrant,
                    $"{VaultWording.Words(item.Consent.Purpose)}, {Wording.Time(item.From)}"
                )),
            $"no contact called {Wording.Line(owner)} has shared anything with you"
        );

    /// <returns>The signed grant.</returns>
    private static string One(IEnumerable<Choice> choices, string ifNone) =>
        choices.ToArray() switch
        {
            [var one] => one.Signed,
            [] => throw new CommandFailedException(ExitCode.NoRecord, "not_found", ifNone, "custody vault list shows what is shared"),
            var several => throw CommandFailedException.Usage(
                $"there are {several.Length} such consents",
                "run custody vault receipt --grant ID --out FILE with one of: "
                    + string.Join("; ", several.Select(choice => $"{choice.Id} ({choice.Description})"))
            ),
        };

    private sealed record Choice(GrantId Id, string Signed, string Description);
}
