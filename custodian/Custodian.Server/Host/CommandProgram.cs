using System.CommandLine;
using System.CommandLine.Invocation;
using System.CommandLine.Parsing;
using System.Runtime.InteropServices;

namespace Custodian.Server.Host;

/// <summary>Runs the command line of a server's program.</summary>
internal static class CommandProgram
{
    /// <summary>The command that runs the server.</summary>
    internal const string Serve = "serve";

    /// <summary>For closing the database and the HSM after the last call.</summary>
    private static readonly TimeSpan CloseTime = TimeSpan.FromSeconds(20);

    /// <summary>Runs a command and returns the exit status.</summary>
    /// <remarks>
    /// After a signal, the command line library gives a command some time and then ends the process. <c>serve</c> gets enough for its last
    /// call. Other commands end soon, even if the HSM hangs.
    /// </remarks>
    /// <param name="longestCall">The longest call that any configuration allows. The configuration is not read yet.</param>
    internal static async Task<int> RunAsync(RootCommand root, string[] args, TimeSpan longestCall)
    {
        MissingHomeFolder.UseEmptyStores();
        Console.SetError(new LossyWriter(Console.Error));
        ParseResult parsed = root.Parse(args);

        // In a list of commands, the help shows one sentence for each. The help of a command itself has the rest.
        foreach (Command listed in parsed.CommandResult.Command.Subcommands)
        {
            listed.Description = FirstSentence(listed.Description ?? "");
        }

        if (parsed.Action is ParseErrorAction)
        {
            return IsGroupAlone(parsed) ? ListCommands(root, parsed) : ReportMistakes(parsed);
        }

        if (parsed.CommandResult.Children.OfType<OptionResult>().FirstOrDefault(IsHyphen) is { Option.Name: var option })
        {
            Terminal.Error(
                $"{option} cannot be -, because it does not work with standard input or output; for a file of that name, write ./-"
            );
            return ExitCode.Usage;
        }

        if (parsed.CommandResult.Command.Name != Serve)
        {
            return await parsed.InvokeAsync();
        }

        // Tools such as logrotate send SIGHUP. It must not end a server, also while that starts. ServerRun logs it.
        using var hangUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, signal => signal.Cancel = true);
        return await parsed.InvokeAsync(new InvocationConfiguration { ProcessTerminationTimeout = longestCall + CloseTime });
    }

    /// <summary>An operator who types a hyphen expects a pipe, and not a file of that name. A user's subject can be any text.</summary>
    private static bool IsHyphen(OptionResult given) => given.Option.Name != "--subject" && given.Tokens.Any(token => token.Value == "-");

    /// <summary>Whether the command line names a group of commands, such as <c>custodian account</c>, and nothing else.</summary>
    private static bool IsGroupAlone(ParseResult parsed) =>
        parsed is { CommandResult.Command: { Action: null, Subcommands.Count: > 0 }, UnmatchedTokens.Count: 0 };

    private static int ListCommands(RootCommand root, ParseResult parsed)
    {
        root.Parse([.. PathOf(parsed.CommandResult.Command), "--help"]).Invoke(new InvocationConfiguration { Output = Console.Error });
        return ExitCode.Usage;
    }

    /// <summary>Prints the mistakes in one line. The library would print a page of help with them.</summary>
    private static int ReportMistakes(ParseResult parsed)
    {
        Command command = parsed.CommandResult.Command;
        string mistakes = Misspelling.Explain(
            parsed.Errors.Select(e => ToMessage(e.Message)).Distinct(),
            parsed.UnmatchedTokens,
            [.. command.Subcommands.Select(c => c.Name), .. command.Options.Select(o => o.Name)]
        );
        string help = string.Join(' ', [Terminal.Program, .. PathOf(command), "--help"]);
        Terminal.Error($"{mistakes}{(mistakes.EndsWith('?') ? "" : ";")} see {help}");
        return ExitCode.Usage;
    }

    /// <summary>The words that lead to a command, without the program's name.</summary>
    private static IEnumerable<string> PathOf(Command command) =>
        command.Parents.Append(command).Where(c => c is not RootCommand).Select(c => c.Name);

    private static string FirstSentence(string text) => text.Split(['\n', '\r'], 2)[0].Split(". ", 2)[0].TrimEnd('.');

    private static string ToMessage(string sentence) => char.ToLowerInvariant(sentence[0]) + sentence[1..].TrimEnd('.');
}
