using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Sharing;

/// <summary><c>custody vault contact</c>.</summary>
internal static class VaultContactCommand
{
    private const string Details = """
        Two people can share after each has the other's invitation. Give yours yourself, or in a message that you trust: whoever can exchange it
        on its way can pretend to be you. A business puts the file that --publish writes on its website, as .well-known/custodian-contact.json.
        """;

    private const string RenameDetails = """
        Only you see this name. If two contacts have one name, custody vault contact shows an id for each. Every command takes it in place of
        the name.
        """;

    private const string RemoveDetails = """
        Your contact can no longer read anything of yours. What they have read before, they keep. You no longer see what they share with you
        or ask you for, until you add their invitation again.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Option<string> publish = new("--publish") { Description = "write your invitation as a file for a website", HelpName = "FILE" };
        Option<bool> force = new("--force") { Description = "replace the --publish file if it is there" };
        DocumentedCommand command = new("contact", "your invitation, and the people and businesses that you know", Details)
        {
            publish,
            force,
        };
        command.Add(VaultContactAddCommand.Build(environment));
        command.Add(BuildRename(environment));
        command.Add(BuildRemove(environment));
        VaultCommandRunner.Attach(command, environment, new VaultAccess { MayBegin = _ => true }, (call, _) =>
        {
            if (call.Parsed.GetValue(publish) is { } path)
            {
                using PrivateFile file = call.Claim(publish.Name, path, call.Parsed.GetValue(force), forEverybody: true);
                if (file.Commit(Encoding.UTF8.GetBytes(call.Client.InvitationJson)) is { } unsynced)
                {
                    call.Reporter.Warn(unsynced);
                }
            }

            Show(call);
            return Task.CompletedTask;
        });
        return command;
    }

    private static void Show(VaultCommandContext call)
    {
        ContactNames contacts = call.ReadContacts();
        HashSet<VaultContact> unconfirmed = [.. call.Client.UnconfirmedContacts];
        string list =
            contacts.All.Count == 0 ? "you have no contacts yet\n" : $"your contacts:\n{string.Concat(contacts.All.Select(Line))}";
        string advice = unconfirmed.Count == 0 ? "" : $"to confirm one, {Objections.HowToConfirmContact}\n";
        call.Reporter.Result(
            new JsonObject { ["invitation"] = call.Client.Invitation, ["contacts"] = VaultReport.List(contacts.All, ToJson) },
            $"your invitation:\n{call.Client.Invitation}\n{list}{advice}"
        );

        string Line(VaultContact contact) =>
            $"  {contacts.Describe(contact)}{(unconfirmed.Contains(contact) ? $": {ContactAdvice.Unconfirmed}" : "")}\n";

        JsonObject ToJson(VaultContact contact)
        {
            JsonObject members = VaultReport.ToJson(contact);
            members["confirmed"] = !unconfirmed.Contains(contact);
            return members;
        }
    }

    private static DocumentedCommand BuildRename(CommandEnvironment environment)
    {
        Argument<string> former = FileArgument.Argument<string>("CONTACT", "the present name, or the id");
        Argument<string> name = FileArgument.Argument<string>("NAME", "the new name");
        DocumentedCommand command = new("rename", "give a contact another name", RenameDetails) { former, name };
        VaultCommandRunner.Attach(command, environment, async (call, cancellation) =>
        {
            ContactNames contacts = call.ReadContacts();
            VaultContact contact = contacts.Find(call.Parsed.GetRequiredValue(former));
            string given = VaultCommandContext.Plain(call.Parsed.GetRequiredValue(name));
            call.Caller.Object(ContactAdvice.OfTakenName(call, contacts.Called(given).Where(other => other != contact)));

            VaultContact renamed = await call.Client.RenameContactAsync(contact, given, cancellation);
            call.Reporter.Result(VaultReport.ToJson(renamed), $"{contacts.Of(contact)} is called {Wording.Line(given)} now\n");
        });
        return command;
    }

    private static DocumentedCommand BuildRemove(CommandEnvironment environment)
    {
        Argument<string> name = FileArgument.Argument<string>("NAME", "your name for the contact");
        DocumentedCommand command = new("remove", "remove a contact, and end what they may read", RemoveDetails) { name };
        VaultCommandRunner.Attach(command, environment, async (call, cancellation) =>
        {
            ContactNames contacts = call.ReadContacts();
            VaultContact contact = contacts.Find(call.Parsed.GetRequiredValue(name));
            await call.Client.RemoveContactAsync(contact, cancellation);
            call.Reporter.Result(
                VaultReport.ToJson(contact),
                $"{contacts.Of(contact)} is no longer one of your contacts, and can read nothing of yours\n"
            );
        });
        return command;
    }
}
