using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault;

/// <summary><c>custody vault ask</c>.</summary>
internal static class VaultAskCommand
{
    private const string Details = """
        Your contact reads the purpose, and who is responsible, before they agree. Both sides keep these words, and you are bound by them. If your
        contact agrees, custody vault get --from CONTACT reads it.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> contact = BareFile.Argument<string>("CONTACT", "whom you ask");
        Argument<string> what = BareFile.Argument<string>("WHAT", "what you ask for, such as \"date of birth\"");
        Option<string> purpose = Required("--for", "what you will use it for", "PURPOSE");
        Option<string> responsible = Required("--by", "who is responsible: your name and address", "NAME");
        Option<DateTimeOffset?> kept = LastDay.Option("--keep-until", "the last day on which you keep it", environment);
        Option<string> place = new("--place") { Description = "where you keep it, such as a country", HelpName = "PLACE" };
        Option<string> text = new("--text") { Description = "further words for your contact", HelpName = "TEXT" };
        DocumentedCommand command = new("ask", "ask a contact for one thing", Details)
        {
            contact,
            what,
            purpose,
            responsible,
            kept,
            place,
            text,
        };
        VaultBody.Attach(command, environment, async (call, cancellation) =>
        {
            VaultContact owner = call.FindContact(call.Parsed.GetRequiredValue(contact));
            string kind = call.Parsed.GetRequiredValue(what);
            string why = call.Parsed.GetRequiredValue(purpose);
            var consent = new VaultConsent(why, call.Parsed.GetRequiredValue(responsible), call.Parsed.GetValue(text) ?? why)
            {
                KeptUntil = call.Parsed.GetValue(kept),
                Place = call.Parsed.GetValue(place),
            };
            await call.Client.AskAsync(owner, kind, consent, cancellation);
            call.Reporter.Result(
                new JsonObject { ["contact"] = VaultReport.ToJson(owner), ["what"] = kind },
                $"{Wording.Line(owner.Name)} is asked for: {kind}\n"
            );
        });
        return command;
    }

    private static Option<string> Required(string name, string description, string value) =>
        new(name)
        {
            Description = description,
            HelpName = value,
            Required = true,
        };
}
