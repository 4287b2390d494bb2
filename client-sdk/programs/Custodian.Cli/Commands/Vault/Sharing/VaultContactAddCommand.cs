using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.State.Setup;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Sharing;

/// <summary><c>custody vault contact add</c>.</summary>
internal static class VaultContactAddCommand
{
    private const string Details = """
        INVITATION is the link that your contact gave you, their whole message in quotes, a file with it, or the domain of a business, such as
        bank.example. Your contact needs your invitation too. After a theft, this command confirms a contact.
        """;

    private const string WellKnown = ".well-known/custodian-contact.json";

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> name = FileArgument.Argument<string>("NAME", "your name for the contact");
        Argument<string> source = FileArgument.Argument<string>("INVITATION", "what your contact gave you");
        DocumentedCommand command = new("add", "add a contact, or take their new invitation", Details) { name, source };
        VaultCommandRunner.Attach(command, environment, new VaultAccess { MayBegin = _ => true }, async (call, cancellation) =>
        {
            Invitation invitation = await ReadAsync(call, call.Parsed.GetRequiredValue(source), cancellation);
            await AddAsync(call, VaultCommandContext.Plain(call.Parsed.GetRequiredValue(name)), invitation, cancellation);
        });
        return command;
    }

    private static async Task AddAsync(VaultCommandContext call, string name, Invitation invitation, CancellationToken cancellation)
    {
        ContactNames before = call.ReadContacts();
        VaultAccount account = invitation.Account;
        VaultContact? known = before.All.FirstOrDefault(known => (known.Issuer, known.Subject) == (account.Issuer, account.Subject));
        if (account == OwnAccount(call))
        {
            call.Caller.Object(Objections.OwnInvitation);
        }

        if (known is null || !VaultCommandContext.IsName(known.Name, name))
        {
            // Somebody may pass on another person's invitation as their own, or the user has pasted the wrong one.
            call.Caller.Object(known is null ? [] : [Objections.KnownContact.About(before.Of(known))]);
            call.Caller.Object(ContactAdvice.OfTakenName(call, before.Called(name)));
        }

        bool confirms = known is not null && call.Client.UnconfirmedContacts.Contains(known);
        VaultContact contact = await call.Client.AddContactAsync(name, invitation.ToString(), cancellation);
        string shown = call.ReadContacts().Of(contact);
        string? former = known is not null && known.Name != name ? known.Name : null;
        JsonObject members = VaultReport.ToJson(contact);
        members["former_name"] = former;
        call.Reporter.Result(
            members,
            (former is null ? "" : $"{Wording.Line(former)} is called {shown} now\n")
                + (confirms ? $"{shown} is confirmed\n" : $"{shown} is one of your contacts now\n")
                + (call.Client.IsKnownTo(contact) ? "" : "they need your invitation too; custody vault contact shows it\n")
        );
    }

    private static VaultAccount OwnAccount(VaultCommandContext call) => Invitation.Parse(call.Client.Invitation).Account;

    private static async Task<Invitation> ReadAsync(VaultCommandContext call, string source, CancellationToken cancellation)
    {
        bool isFile = File.Exists(source);
        bool isDomain = !isFile && source.Contains('.', StringComparison.Ordinal) && Uri.CheckHostName(source) == UriHostNameType.Dns;
        string text =
            isFile ? SecretFile.Read(source, InvitationText.Decode)
            : isDomain
                ? await new SetSource(call.Environment, call.Reporter).ReadTextAsync(new Uri($"https://{source}/{WellKnown}"), cancellation)
            : source;
        try
        {
            return isDomain ? InvitationText.ReadFile(text) : InvitationText.Find(text, OwnAccount(call));
        }
        catch (FormatException wrong)
        {
            throw CommandFailedException.Usage(
                $"that is no invitation: {Wording.Line(wrong.Message)}",
                isDomain
                    ? $"tell the business that its file {WellKnown} is wrong"
                    : $"copy your contact's whole link, which begins with {Invitation.Scheme}, and no other; put it in quotes or in a file"
            );
        }
    }
}
