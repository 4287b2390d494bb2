using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Sharing;

/// <summary><c>custody vault ask</c>.</summary>
internal static class VaultAskCommand
{
    private const string Details = """
        Your contact reads the purpose, and who is responsible, before they agree. Both sides keep these words, and you are bound by them. If your
        contact agrees, custody vault get --from CONTACT reads it.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> contact = FileArgument.Argument<string>("CONTACT", "whom you ask");
        Argument<string> what = FileArgument.Argument<string>("WHAT", "what you ask for, such as \"date of birth\"");
        Option<string> purpose = Required("--for", "what you will use it for", "PURPOSE");
        Option<string> responsible = Required("--by", "who is responsible: your name and address", "NAME");
        Option<LastDay?> kept = LastDay.Option("--keep-until", "the last day on which you keep it");
        Option<string> place = new("--place") { Description = "where you keep it, such as a country", HelpName = "PLACE" };
        Option<string> text = new("--text") { Description = "further words for your contact", HelpName = "TEXT" };
        DocumentedCommand command = new("ask", "ask a contact for one item", Details)
        {
            contact,
            what,
            purpose,
            responsible,
            kept,
            place,
            text,
        };
        VaultCommandRunner.Attach(command, environment, new VaultAccess { Sends = true }, async (call, cancellation) =>
        {
            VaultContact owner = call.ReadContacts().Find(call.Parsed.GetRequiredValue(contact));
            ContactAdvice.RequireConfirmed(call, owner);
            string kind = call.Parsed.GetRequiredValue(what);
            string why = call.Parsed.GetRequiredValue(purpose);
            var consent = new VaultConsent(why, call.Parsed.GetRequiredValue(responsible), call.Parsed.GetValue(text) ?? why)
            {
                KeptUntil = LastDay.EndOf(kept, call),
                Place = call.Parsed.GetValue(place),
            };
            await call.Client.AskAsync(owner, kind, consent, cancellation);
            Report(call, owner, kind);
        });
        return command;
    }

    private static void Report(VaultCommandContext call, VaultContact owner, string kind)
    {
        string name = call.ReadContacts().Of(owner);
        string? invitation = ContactAdvice.InvitationToSend(call, owner);
        call.Reporter.Result(
            new JsonObject
            {
                ["contact"] = VaultReport.ToJson(owner),
                ["what"] = kind,
                ["invitation_to_send"] = invitation,
            },
            $"{name} is asked for: {Wording.Line(kind)}\n{ContactAdvice.Remind(name, invitation)}"
        );
    }

    private static Option<string> Required(string name, string description, string value) =>
        new(name)
        {
            Description = description,
            HelpName = value,
            Required = true,
        };
}
