using Custodian.Cli.State;
using Custodian.Cli.State.Keys;
using Custodian.Cli.State.Logins;
using Custodian.Cli.State.Setup;
using Custodian.Cli.Tokens;

namespace Custodian.Cli.Commands.Running;

/// <summary>
/// The options for the set of custodians and the tokens. Every command that talks to nodes has them. If they are not given, the values come
/// from <c>custody setup</c>.
/// </summary>
internal sealed class ClientOptions
{
    private readonly Option<string> _set = new("--set")
    {
        Description = "the set of custodians, a JSON file that comes with the app you enrolled with, in place of the one of custody setup",
        HelpName = "FILE",
    };

    private readonly Option<string> _tokens = new("--tokens")
    {
        Description =
            "token files, one for each custodian, with a token or a token endpoint's JSON answer: a name with {node_id} in it, which "
            + "stands for the custodian's name, or a folder for {node_id}.jwt",
        HelpName = "PATTERN",
    };

    private readonly Option<string> _tokensVariable = new("--tokens-env")
    {
        Description = "an environment variable with the tokens, a JSON object { custodian: token }",
        HelpName = "VAR",
    };

    private readonly Option<string> _tokensCommand = new("--tokens-command")
    {
        Description = $"a shell command that prints a custodian's token; {CommandTokens.NodeVariable} names the custodian",
        HelpName = "COMMAND",
    };

    private readonly Option<int?> _freshStart = new("--started-over")
    {
        Description =
            "the key that you enrolled with custody start-over: 1 for the first time, 0 for the key before that. This device "
            + "remembers the last one",
        HelpName = "N",
        CustomParser = OptionRules.Number(0, 9, "--started-over must be 0 to 9"),
    };

    /// <summary>The number of <c>--started-over</c>: 0 for the first key, null without the option.</summary>
    internal int? FreshStart(ParseResult parsed) => parsed.GetValue(_freshStart);

    /// <summary>Whether the command line names a set.</summary>
    internal bool NamesSet(ParseResult parsed) => parsed.GetValue(_set) is not null;

    /// <summary>Whether the command line says where the tokens are.</summary>
    internal bool NamesTokens(ParseResult parsed) =>
        (parsed.GetValue(_tokens) ?? parsed.GetValue(_tokensVariable) ?? parsed.GetValue(_tokensCommand)) is not null;

    /// <param name="isFirst">Whether it enrols a key, and so finds its place by itself.</param>
    /// <param name="needsTokens">False if the command also works without a login.</param>
    internal void AddTo(Command command, bool isFirst, bool needsTokens = true)
    {
        if (!isFirst)
        {
            command.Add(_freshStart);
        }

        command.Add(_set);
        command.Add(_tokens);
        command.Add(_tokensVariable);
        command.Add(_tokensCommand);
        Option[] sources = [_tokens, _tokensVariable, _tokensCommand];
        command.RefuseIf(
            result =>
            {
                int given = sources.Count(source => result.GetResult(source) is not null);
                return given > 1 || (given == 0 && needsTokens && result.GetResult(_set) is not null);
            },
            "give the tokens with one of --tokens, --tokens-env and --tokens-command"
        );
    }

    /// <summary>Reads what the command line names, and the rest from <c>custody setup</c>.</summary>
    /// <param name="isLoginNeeded">Whether the command stops if the <c>login.json</c> beside a set file has mistakes.</param>
    /// <exception cref="CommandFailedException">Something cannot be read, or is neither given nor set up.</exception>
    /// <exception cref="CustodianSetException">The set is not usable.</exception>
    internal async Task<ClientInput> ReadAsync(Caller caller, bool isLoginNeeded, CancellationToken cancellation)
    {
        SystemRoots.ReadAhead();
        ClientInput input = caller.Parsed.GetValue(_set) is { } path
            ? await ReadFilesAsync(path, caller, isLoginNeeded, cancellation)
            : await ReadSetupAsync(caller, cancellation);
        foreach (SetMistake warning in input.Set.Warnings)
        {
            caller.Reporter.Warn(
                $"the set of custodians writes one name in several ways: {warning}",
                "it works, but tell the makers of the app"
            );
        }

        return input;
    }

    private async Task<ClientInput> ReadFilesAsync(string path, Caller caller, bool isLoginNeeded, CancellationToken cancellation)
    {
        SetInput set = ReadSet(_set.Name, path);
        var login = LoginInput.Read(set, isLoginNeeded, caller.Reporter);
        ClientInput input = new(set.Set, login, ContinuedTokens.Of(FindTokens(caller), login)!, set.Files, State: null);
        if (SavedSetup.SetOf(caller.Environment) != set.Set.Id)
        {
            return input;
        }

        StateFolder folder = StateFolder.Required(caller.Environment);
        OpenIdUser? user = await TokenUser.FindAsync(
            folder,
            input.Tokens,
            set.Set,
            login?.SubjectClaim ?? "sub",
            caller.Environment.Time,
            cancellation
        );
        return input with
        {
            AccountOfNamedSet = user is null ? null : new(folder, AccountId.Derive(set.Set.Id, user.Issuer, user.Subject)),
        };
    }

    private async Task<ClientInput> ReadSetupAsync(Caller caller, CancellationToken cancellation)
    {
        (ParseResult parsed, CommandEnvironment environment, Reporter reporter) = caller;
        SavedSetup setup = SavedSetup.Required(environment, parsed.CommandResult.Command);
        (CustodianSet saved, CustodianLogin? login) = setup.Current.Parse();
        StateFolder folder = StateFolder.Required(environment);
        TokenSource? given = ContinuedTokens.Of(FindTokens(caller), login);
        CommandState state = new(
            folder,
            given is null
                ? SavedLogin.User(folder, login)
                : await TokenUser.FindAsync(folder, given, saved, login?.SubjectClaim ?? "sub", environment.Time, cancellation),
            given is null,
            saved.Id,
            new OwnerKeyKeeper(folder, reporter)
        );
        return new ClientInput(saved, login, given ?? SavedLogin.Find(environment, login, reporter), [], state) { Setup = setup };
    }

    /// <summary>Reads a set file.</summary>
    /// <param name="use">The option or argument that names it.</param>
    /// <exception cref="CommandFailedException">It cannot be read.</exception>
    /// <exception cref="CustodianSetException">It is no usable set.</exception>
    internal static SetInput ReadSet(string use, string path)
    {
        try
        {
            return SetInput.Read(use, path);
        }
        catch (Exception error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            throw CommandFailedException.Usage($"{path} does not exist", $"{use} names the file of custodians that comes with the app");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw CommandFailedException.Unreadable(path, error);
        }
    }

    /// <summary>The tokens, from wherever they were said to come; null if nothing was said.</summary>
    /// <exception cref="CommandFailedException">They cannot come from there.</exception>
    internal TokenSource? FindTokens(Caller caller) =>
        caller.Parsed.GetValue(_tokens) is { } pattern ? new FileTokens(NodeFilePattern.Parse(pattern))
        : caller.Parsed.GetValue(_tokensVariable) is { } name ? EnvironmentTokens.Parse(name, caller.Environment.Variable(name))
        : caller.Parsed.GetValue(_tokensCommand) is { } command ? new CommandTokens(command, caller.Environment, caller.Reporter)
        : null;
}
