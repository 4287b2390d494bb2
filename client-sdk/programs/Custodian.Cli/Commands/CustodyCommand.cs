using System.CommandLine.Help;
using System.CommandLine.Invocation;
using System.CommandLine.Parsing;
using Custodian.Cli.Commands.Deployments;
using Custodian.Cli.Commands.Device;
using Custodian.Cli.Commands.Enrolment;
using Custodian.Cli.Commands.Notices;
using Custodian.Cli.Commands.Recovery;
using Custodian.Cli.Commands.Sets;
using Custodian.Cli.Commands.Sheets;
using Custodian.Cli.Commands.Theft;
using Custodian.Cli.Commands.Trial;
using Custodian.Cli.Commands.Vault;
using Custodian.Cli.State;

namespace Custodian.Cli.Commands;

/// <summary>The command line of <c>custody</c>.</summary>
internal static class CustodyCommand
{
    private const string About = """
        Keeps a private key with several independent custodians, and gets it back on a new device with your secret.

        No custodian ever sees the key or the secret. To guess the secret, as many of them must conspire as a recovery needs.
          custody setup https://acme.example/custodians.json     once on each device, with the address that you got from the app
          custody enroll --new-key private.pem                   make a key and keep it; without --new-key, keep one that you have
          custody recover private.pem                            get it back, on a new device after the same setup
          custody stolen                                         replace it, after a theft
          custody sheet make sheet.html                          print a way back, in case you forget the secret
        """;

    // An enrolment that is interrupted takes back what it has stored; after this the process ends anyway.
    private static readonly TimeSpan TimeToUndo = TimeSpan.FromSeconds(15);

    internal static RootCommand Build(CommandEnvironment environment)
    {
        RootCommand root = new(About) { HelpName = "custody" };
        root.Add(SetupCommand.Build(environment));
        root.Add(LoginCommand.Build(environment));
        root.Add(EnrollCommand.Build(environment));
        root.Add(RecoverCommand.Build(environment));
        root.Add(CheckCommand.Build(environment));
        root.Add(StatusCommand.Build(environment));
        root.Add(HistoryCommand.Build(environment));
        root.Add(NoticesCommand.Build(environment));
        root.Add(SheetCommand.Build(environment));
        root.Add(KitSheet.AddTo(KitAndReminderCommand.BuildKit(environment), environment));
        root.Add(KitAndReminderCommand.BuildReminder(environment));
        root.Add(RenewCommand.Build(environment));
        root.Add(ChangeSecretCommand.Build(environment));
        root.Add(StolenCommand.Build(environment));
        root.Add(FreshStartCommand.Build(environment));
        root.Add(DeleteCommand.Build(environment));
        root.Add(LogoutCommand.Build(environment));
        root.Add(VaultCommand.Build(environment));
        root.Add(SetCommand.Build(environment));
        root.Add(DeploymentCommand.Build(environment));
        root.Add(DevIssuerCommand.Build(environment));
        root.Add(DevTokenCommand.Build(environment));
        OutputOptions.AddTo(root);
        NetworkOptions.AddTo(root);
        root.Add(Caller.AllowOption());
        CommandBody.Attach(root, environment, (_, reporter, _) =>
        {
            string text = NextStep.Text(environment);
            reporter.Result(new JsonObject { ["text"] = text }, text);
            return Task.CompletedTask;
        });
        AppendExitCodes(root);
        return root;
    }

    /// <summary>Parses and runs a command line. A signal interrupts it as <paramref name="cancellation"/> does.</summary>
    internal static async Task<int> RunAsync(string[] arguments, CommandEnvironment environment, CancellationToken cancellation = default)
    {
        if (SheetCommand.RefuseCode(arguments) is { } refusal)
        {
            new Reporter(environment, arguments.Contains(OutputOptions.JsonName), quiet: false).Fail(refusal);
            return refusal.ExitCode;
        }

        // No response files: a subject may begin with '@'.
        ParseResult parsed = Build(environment)
            .Parse(WithoutHelpCommand(arguments), new ParserConfiguration { ResponseFileTokenReplacer = null });
        if (parsed.Action is ParseErrorAction)
        {
            return IsGroupAlone(parsed)
                ? ListCommands(parsed, environment)
                : Refuse(parsed, new Reporter(environment, arguments.Contains(OutputOptions.JsonName), quiet: false));
        }

        using StringWriter help = new();
        int status = await parsed.InvokeAsync(
            new InvocationConfiguration
            {
                EnableDefaultExceptionHandler = false,
                ProcessTerminationTimeout = TimeToUndo,
                Output = help,
                Error = environment.Messages,
            },
            cancellation
        );
        return TryPrint(help.ToString(), new Reporter(environment, json: false, quiet: false)) ? status : ExitCode.Failed;
    }

    private static bool TryPrint(string help, Reporter reporter)
    {
        try
        {
            reporter.Result([], help.ReplaceLineEndings("\n"));
            return true;
        }
        catch (CommandFailedException failure)
        {
            reporter.Request($"custody: {failure.Message}");
            return false;
        }
    }

    /// <summary><c>custody help recover</c> is <c>custody recover --help</c>.</summary>
    private static string[] WithoutHelpCommand(string[] arguments) =>
        arguments is ["help", .. var command] ? [.. command, "--help"] : arguments;

    /// <summary>Whether the command line names a group of commands, such as <c>custody vault</c>, and nothing else.</summary>
    private static bool IsGroupAlone(ParseResult parsed) =>
        parsed is { CommandResult.Command: { Action: null, Subcommands.Count: > 0 }, UnmatchedTokens.Count: 0 };

    private static int ListCommands(ParseResult parsed, CommandEnvironment environment)
    {
        string[] group = CommandName.Of(parsed.CommandResult.Command).Split(' ')[1..];
        Build(environment).Parse([.. group, "--help"]).Invoke(new InvocationConfiguration { Output = environment.Messages });
        return ExitCode.Usage;
    }

    private static int Refuse(ParseResult parsed, Reporter reporter)
    {
        Command command = parsed.CommandResult.Command;
        string[] unknown =
        [
            .. parsed.UnmatchedTokens,
            .. parsed.CommandResult.Children.OfType<ArgumentResult>().SelectMany(FileArgument.OptionsIn),
        ];
        string mistakes = Misspelling.Explain(
            parsed.Errors.Select(Text).Distinct(),
            unknown,
            [.. command.Subcommands.Select(c => c.Name), .. OptionsOf(command).Select(o => o.Name)]
        );
        bool isNameInParts = command.Arguments.Count > 0 && unknown.Length > 0 && !unknown.Any(word => word.StartsWith('-'));
        string help = $"{CommandName.Of(command)} --help";
        reporter.Fail(CommandFailedException.Usage(mistakes, isNameInParts ? $"put a name with blanks in quotes; see also {help}" : help));
        return ExitCode.Usage;
    }

    /// <summary>The options that a command takes: its own, and those that all commands have.</summary>
    private static IEnumerable<Option> OptionsOf(Command command) =>
        command.Parents.OfType<Command>().SelectMany(OptionsOf).Where(option => option.Recursive).Concat(command.Options).Distinct();

    /// <summary>A mistake in words. The library does not say what a missing value is.</summary>
    private static string Text(ParseError mistake) =>
        mistake.SymbolResult switch
        {
            ArgumentResult { Tokens.Count: 0, Argument: var argument } => $"{argument.Name} is missing: {argument.Description}",
            OptionResult { Option: var option } result when OptionRules.LacksValue(result) =>
                $"{option.Name} needs a value: {option.Description}",
            _ => Wording.Of(mistake.Message),
        };

    private static void AppendExitCodes(RootCommand root)
    {
        foreach (HelpOption option in root.Options.OfType<HelpOption>())
        {
            option.Action = new HelpWithExitCodes((HelpAction)option.Action!);
        }
    }

    private sealed class HelpWithExitCodes(HelpAction help) : SynchronousCommandLineAction
    {
        private const int LongestLine = 120;

        public override bool ClearsParseErrors => true;

        public override int Invoke(ParseResult parseResult)
        {
            int result = help.Invoke(parseResult);
            TextWriter output = parseResult.InvocationConfiguration.Output;
            int width = help.MaxWidth is > 0 and < LongestLine ? help.MaxWidth : LongestLine;
            if (parseResult.CommandResult.Command is DocumentedCommand documented)
            {
                output.WriteLine(Paragraphs.Wrap(documented.Details, width));
                output.WriteLine();
            }

            bool isGroup = parseResult.CommandResult.Command.Action is null;
            if (!isGroup)
            {
                output.WriteLine(Paragraphs.Wrap(ExitCode.Help, width));
            }

            return result;
        }
    }
}
