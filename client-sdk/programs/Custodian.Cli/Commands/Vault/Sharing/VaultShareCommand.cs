using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Sharing;

/// <summary><c>custody vault share</c>.</summary>
internal static class VaultShareCommand
{
    private const string Details = """
        Lets one contact read one item until a day that you choose. First it shows who will read what, what for and until when, and asks whether
        you agree. The contact does not see later versions.

          custody vault share "Date of birth" --with "My bank" --for "to open an account" --until 30d
          custody vault share "Date of birth" --ask 1 --until 30d      answers the ask that custody vault asks shows as 1

        With --json, the result's invitation_to_send is null if the contact has shown that they have your invitation.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> name = FileArgument.Argument<string>("NAME", "what you stored, by its name");
        Option<string> with = new("--with") { Description = "who may read it", HelpName = "CONTACT" };
        Option<string> purpose = new("--for") { Description = "what they will use it for", HelpName = "PURPOSE" };
        Option<int?> ask = VaultAsksCommand.NumberOption("--ask", "answer this ask, in place of --with and --for");
        Option<LastDay?> until = LastDay.Option("--until", "the last day on which they may read it");
        until.Required = true;
        Option<string> agree = ConsentQuestion.NewOption();
        DocumentedCommand command = new("share", "let a contact read one item", Details) { name, with, purpose, ask, until, agree };
        command.RefuseIf(
            result => new[] { with, purpose }.Any(option => result.GetValue(option) is null == result.GetResult(ask) is null),
            "say who may read it and what for with --with and --for, or answer an ask with --ask"
        );
        VaultCommandRunner.Attach(command, environment, new VaultAccess { Sends = true }, async (call, cancellation) =>
        {
            DateTimeOffset end = LastDay.EndOf(until, call)!.Value;
            ContactNames contacts = call.ReadContacts();
            VaultItem item = call.AsReaderSees(call.Find(call.Parsed.GetRequiredValue(name)));
            VaultAsk? asked = call.Parsed.GetValue(ask) is { } number ? await VaultAsksCommand.FindAsync(call, number, cancellation) : null;
            (VaultContact reader, VaultConsent terms) = asked is not null
                ? (asked.From, asked.Consent)
                : Own(contacts.Find(call.Parsed.GetRequiredValue(with)), call.Parsed.GetRequiredValue(purpose));
            ContactAdvice.RequireConfirmed(call, reader);
            var proposal = new GrantProposal(item, reader, end, terms) { Asked = asked?.Kind, ReaderName = contacts.Of(reader) };
            await ConsentQuestion.AskAsync(call, proposal.Text, proposal.Code, call.Parsed.GetValue(agree), cancellation);
            string? invitation = ContactAdvice.InvitationToSend(call, reader);
            Report(call, proposal, await ShareAsync(call, proposal, asked, cancellation), invitation);
        });
        return command;
    }

    /// <summary>Says that the contact can read only if they are known to have the user's invitation.</summary>
    private static void Report(VaultCommandContext call, GrantProposal proposal, VaultShare share, string? invitation)
    {
        (string reader, string what) = (proposal.ReaderName, Wording.Line(proposal.Item.Card.Name));
        JsonObject members = VaultReport.ToJson(share, proposal.Item.Card.Name);
        members["invitation_to_send"] = invitation;
        string done = invitation is null ? $"{reader} can read {what}" : $"you share {what} with {reader}";
        call.Reporter.Result(members, $"{done} until {VaultWording.LastDay(proposal.End)}\n{ContactAdvice.Remind(reader, invitation)}");
        call.Reporter.Step(VaultWording.KindOf([share], call.Client.Shares));
    }

    private static async Task<VaultShare> ShareAsync(
        VaultCommandContext call,
        GrantProposal proposal,
        VaultAsk? asked,
        CancellationToken cancellation
    )
    {
        try
        {
            return await (
                asked is null
                    ? call.Client.ShareAsync(proposal.Item.Id, proposal.Reader, proposal.Consent, proposal.End, cancellation)
                    : call.Client.AnswerAsync(asked, proposal.Item.Id, proposal.Consent, proposal.End, cancellation)
            );
        }
        catch (Exception lost) when (lost is OperationCanceledException or VaultException { MayHaveChanged: true })
        {
            CommandFailedException failure = Failures.Of(lost);
            string next =
                $"{proposal.ReaderName} may still be able to read it: custody vault list shows it, and custody vault withdraw ends it";
            throw new CommandFailedException(failure.ExitCode, failure.Code, failure.Message, next);
        }
    }

    private static (VaultContact Reader, VaultConsent Terms) Own(VaultContact reader, string purpose) =>
        (reader, new VaultConsent(purpose, reader.Name, Text: ""));
}
