using System.CommandLine.Parsing;

namespace Custodian.Cli.Commands.Notices;

/// <summary><c>custody notices</c>.</summary>
internal static class NoticesCommand
{
    private const string Details = """
        Your custodians and your vault can send you a mail if somebody guesses at your secret, replaces your key, or resets your vault. This
        shows which of them do, and to which addresses. It needs only your login, and costs no attempt.

        If you see an address that is not yours, somebody has had your login. Change its password, and run custody notices remove ADDRESS.

        With --json, this command, add and remove give servers, each with name, role, mail, webhook, problem, explanation and addresses. An
        address has address, language, removed and ends. A problem is null, unreachable, refused, faulty, two_addresses, four_addresses or
        delayed. A change fails at any problem, and its failure has servers too. The errors, with their exit status, are no_mail (1),
        address_delayed (4), servers_failed (5), token_refused (6), not_found (7), two_addresses and four_addresses (8).
        """;

    private const string AddDetails = """
        Choose a mailbox that a thief of your login cannot open. Each server keeps at most two addresses, and its operator can read them.
        Each server that takes the address sends it a mail within 15 minutes. If none arrives, check the spelling and your spam folder.

        If some servers fail, the others keep the address. Run the same command again later.
        """;

    private const string RemoveDetails = """
        A removed address is told so, and gets mail for 30 more days. So a thief of your login cannot turn your mails off.

        If some servers fail, run the same command again later.
        """;

    private static readonly string[] LocaleVariables = ["LC_ALL", "LC_MESSAGES", "LANG"];

    internal static Command Build(CommandEnvironment environment)
    {
        DocumentedCommand command = new("notices", "get a mail if somebody is at your key or your vault", Details)
        {
            BuildAdd(environment),
            BuildRemove(environment),
        };
        NoticeServers servers = new(command);
        CommandBody.Attach(command, environment, async (parsed, reporter, cancellation) =>
            NoticeReport.Show(reporter, await servers.AskAsync(new Caller(parsed, environment, reporter), change: null, cancellation))
        );
        return command;
    }

    private static DocumentedCommand BuildAdd(CommandEnvironment environment)
    {
        var addresses = FileArgument.Argument<string[]>("ADDRESS", "one or two mail addresses of yours", ArgumentArity.OneOrMore);
        Option<string> language = new("--language")
        {
            Description = "the language of the mails, such as en or de; by default that of this device",
            HelpName = "TAG",
        };
        Option<bool> removeOthers = new("--remove-others") { Description = "also remove all other addresses" };
        DocumentedCommand command = new("add", "have the mails sent to an address", AddDetails) { addresses, language, removeOthers };
        command.RefuseIf(
            result => result.GetValue(language) is { } tag && LanguageTag.Read(tag) is null,
            "--language should be a language tag, such as en or de"
        );
        Attach(command, environment, parsed => new AddressChange
        {
            Add = Read(parsed.GetRequiredValue(addresses)) is { Length: <= AddressForm.MostPresent } given
                ? given
                : throw CommandFailedException.Usage("a server keeps at most two addresses", "name one or two"),
            RemoveOthers = parsed.GetValue(removeOthers),
            Language = parsed.GetValue(language) ?? LanguageOfDevice(environment),
        });
        return command;
    }

    private static DocumentedCommand BuildRemove(CommandEnvironment environment)
    {
        var addresses = FileArgument.Argument<string[]>("ADDRESS", "addresses that custody notices shows", ArgumentArity.ZeroOrMore);
        Option<bool> all = new("--all") { Description = "remove all addresses" };
        DocumentedCommand command = new("remove", "end the mails to an address, after 30 days", RemoveDetails) { addresses, all };
        command.RefuseIf(
            result => result.GetValue(all) == result.GetResult(addresses) is { Tokens.Count: > 0 },
            "name either an address or --all"
        );
        Attach(command, environment, parsed => new AddressChange
        {
            Remove = Read(parsed.GetValue(addresses) ?? []),
            RemoveOthers = parsed.GetValue(all),
        });
        return command;
    }

    private static void Attach(Command command, CommandEnvironment environment, Func<ParseResult, AddressChange> readChange)
    {
        NoticeServers servers = new(command);

        // The parser would take such an option for custody notices itself, and the address would go to other servers than it names.
        command.RefuseIf(
            result =>
                ((CommandResult)result.Parent!).Children.Any(child => child is OptionResult { Implicit: false, Option.Recursive: false }),
            $"put the options behind the word {command.Name}"
        );
        CommandBody.Attach(command, environment, async (parsed, reporter, cancellation) =>
        {
            AddressChange change = readChange(parsed);
            try
            {
                NoticeReport.Changed(
                    reporter,
                    change,
                    await servers.AskAsync(new Caller(parsed, environment, reporter), change, cancellation)
                );
            }
            catch (OperationCanceledException)
            {
                throw Failures.Interrupted("some servers may have made the change; run the same command again");
            }
        });
    }

    private static NoticeAddress[] Read(string[] typed) => [.. typed.Select(Read).Distinct()];

    private static NoticeAddress Read(string typed)
    {
        try
        {
            return NoticeAddress.Parse(typed);
        }
        catch (FormatException wrong)
        {
            throw CommandFailedException.Usage($"the address '{Wording.Line(typed)}' cannot be used: {wrong.Message}");
        }
    }

    /// <summary>Windows has no such variables. There the SDK's default is the language of the system.</summary>
    private static string LanguageOfDevice(CommandEnvironment environment) =>
        LocaleVariables.Select(environment.Variable).FirstOrDefault(value => !string.IsNullOrEmpty(value)) is { } locale
            ? LanguageTag.Read(locale) ?? LanguageTag.Default
            : new AddressChange().Language;
}
