using Custodian.Cli.State;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault;

/// <summary><c>custody vault contact</c>.</summary>
internal static class VaultContactCommand
{
    private const string Details = """
        Two people can share after each has the other's invitation. Give yours yourself, or in a message that you trust: whoever can exchange it
        on its way can pretend to be you. A business puts the file that --publish writes on its website, as .well-known/custodian-contact.json.
        """;

    private const string AddDetails = """
        INVITATION is the link that your contact gave you, a file with it, or the domain of a business, such as bank.example. Your contact needs
        your invitation too.
        """;

    private const string RemoveDetails = """
        Your contact can no longer read anything of yours. What they have read before, they keep. You no longer see what they share with you
        or ask you for, until you add their invitation again.
        """;

    private const string WellKnown = ".well-known/custodian-contact.json";

    internal static Command Build(CommandEnvironment environment)
    {
        Option<string> publish = new("--publish") { Description = "write your invitation as a file for a website", HelpName = "FILE" };
        Option<bool> force = new("--force") { Description = "replace the --publish file if it is there" };
        DocumentedCommand command = new("contact", "your invitation, and the people and businesses that you know", Details)
        {
            publish,
            force,
        };
        command.Add(BuildAdd(environment));
        command.Add(BuildRemove(environment));
        VaultBody.Attach(command, environment, (call, _) =>
        {
            if (call.Parsed.GetValue(publish) is { } path)
            {
                using PrivateFile file = call.Claim(publish.Name, path, call.Parsed.GetValue(force), forEverybody: true);
                if (file.Commit(Encoding.UTF8.GetBytes(call.Client.InvitationJson)) is { } unsynced)
                {
                    call.Reporter.Warn(unsynced);
                }
            }

            JsonObject members = new()
            {
                ["invitation"] = call.Client.Invitation,
                ["contacts"] = VaultReport.List(call.Client.Contacts, VaultReport.ToJson),
            };
            string contacts = string.Concat(call.Client.Contacts.Select(contact => $"  {Wording.Line(contact.Name)}\n"));
            call.Reporter.Result(
                members,
                $"your invitation:\n{call.Client.Invitation}\n{(contacts.Length == 0 ? "you have no contacts yet" : "your contacts:")}\n{contacts}"
            );
            return Task.CompletedTask;
        });
        return command;
    }

    private static DocumentedCommand BuildAdd(CommandEnvironment environment)
    {
        Argument<string> name = BareFile.Argument<string>("NAME", "your name for the contact");
        Argument<string> invitation = BareFile.Argument<string>("INVITATION", "what your contact gave you");
        DocumentedCommand command = new("add", "add a contact, or take their new invitation", AddDetails) { name, invitation };
        VaultBody.Attach(command, environment, async (call, cancellation) =>
        {
            string text = await ReadAsync(environment, call.Reporter, call.Parsed.GetRequiredValue(invitation), cancellation);
            string given = VaultCall.Plain(call.Parsed.GetRequiredValue(name));
            try
            {
                VaultContact contact = await call.Client.AddContactAsync(given, text, cancellation);
                call.Reporter.Result(VaultReport.ToJson(contact), $"{Wording.Line(contact.Name)} is one of your contacts now\n");
                if (call.Client.Contacts.Count(known => VaultCall.IsName(known.Name, given)) > 1)
                {
                    call.Reporter.Warn(
                        $"another contact of yours is called {Wording.Line(given)}, too",
                        "run the same command again with another name, and the same invitation"
                    );
                }
            }
            catch (FormatException)
            {
                throw CommandFailedException.Usage(
                    "that is no invitation",
                    "it is a link that begins with custodian-contact:, or the text of such a file"
                );
            }
        });
        return command;
    }

    private static DocumentedCommand BuildRemove(CommandEnvironment environment)
    {
        Argument<string> name = BareFile.Argument<string>("NAME", "your name for the contact");
        DocumentedCommand command = new("remove", "remove a contact, and end what they may read", RemoveDetails) { name };
        VaultBody.Attach(command, environment, async (call, cancellation) =>
        {
            VaultContact contact = call.FindContact(call.Parsed.GetRequiredValue(name));
            await call.Client.RemoveContactAsync(contact, cancellation);
            call.Reporter.Result(
                VaultReport.ToJson(contact),
                $"{Wording.Line(contact.Name)} is no longer one of your contacts, and can read nothing of yours\n"
            );
        });
        return command;
    }

    private static async Task<string> ReadAsync(
        CommandEnvironment environment,
        Reporter reporter,
        string source,
        CancellationToken cancellation
    )
    {
        if (File.Exists(source))
        {
            return SecretFile.Read(source, Encoding.UTF8.GetString);
        }

        bool isDomain = source.Contains('.', StringComparison.Ordinal) && Uri.CheckHostName(source) == UriHostNameType.Dns;
        return isDomain
            ? await new SetSource(environment, reporter).ReadTextAsync(new Uri($"https://{source}/{WellKnown}"), cancellation)
            : source;
    }
}
