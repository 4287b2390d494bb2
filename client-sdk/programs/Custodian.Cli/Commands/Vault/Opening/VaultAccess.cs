using Custodian.Cli.State.Keys;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>Which vault, whose login, and the root that opens the account. Every command of a vault has these options.</summary>
internal sealed partial class VaultAccess
{
    /// <summary>The option that names the vault's file.</summary>
    internal const string VaultName = "--vault";

    /// <summary>The option that names the root's file.</summary>
    internal const string RootName = "--root";

    /// <summary>The option for the time after a restore.</summary>
    internal const string RestoredName = "--restored";

    private readonly Option<string> _vault = new(VaultName)
    {
        Description = "the vault, a JSON file that comes with the app, in place of the one of custody vault setup",
        HelpName = "FILE",
    };

    private readonly Option<string> _root = RootOption(
        "the private key that your custodians keep for you. By default the file that you enrolled or recovered; without that, they are asked"
    );

    private readonly Option<string> _service = new(ServiceSet.OptionName)
    {
        Description =
            "if a service keeps your key: its set file. No secret is needed: the service, and anybody with your login, can open your vault",
        HelpName = "FILE",
    };

    private readonly Option<bool> _restored = new(RestoredName)
    {
        Description =
            "believe what the vault shows now, after its operator restored a backup, or after you deleted your vault on another device",
    };

    private readonly Option<bool> _hybridOnly = new("--hybrid-only")
    {
        Description = "send nothing unless the reader has published a hybrid key, which withstands quantum computers",
    };

    private SavedVault? _read;

    /// <summary>The vault to use in place of the saved one, unless <c>--vault</c> names another.</summary>
    internal SavedVault? Default { get; set; }

    /// <summary>The options for the custodians and the tokens.</summary>
    internal ClientOptions Custodians { get; } = new();

    /// <summary>The option that names the file with the keys of the vault's log; null for a command that does not read the log.</summary>
    internal Option<string>? LogKeys { get; init; }

    /// <summary>The option that allows requests from this computer; null for a command that opens no request.</summary>
    internal Option<bool>? AllowsLocalRequests { get; init; }

    /// <summary>Whether this command line may create the vault, because it stores something or gives an invitation out.</summary>
    internal Func<ParseResult, bool> MayBegin { get; init; } = _ => false;

    /// <summary>Whether the command encrypts for somebody else.</summary>
    internal bool Sends { get; init; }

    /// <summary>The option that names the root's file.</summary>
    internal static Option<string> RootOption(string description) => new(RootName) { Description = description, HelpName = "FILE" };

    internal void AddTo(Command command)
    {
        if (Sends)
        {
            command.Add(_hybridOnly);
        }

        AddPlaceTo(command);
        command.Add(_root);
        command.Add(Caller.SecretStdinOption("if the custodians are asked: read your secret from standard input, one line"));
        Custodians.AddTo(command, isFirst: false);
        command.Add(_service);
        string[] others = [RootName, Caller.SecretStdinName, "--set", "--started-over"];
        command.RefuseIf(
            result =>
                result.GetResult(_service) is not null
                && command.Options.Any(option => others.Contains(option.Name) && result.GetResult(option) is { Implicit: false }),
            $"{ServiceSet.OptionName} goes with none of {string.Join(", ", others)}"
        );
    }

    /// <summary>For a command that has the options of the custodians already, and gets the root from them.</summary>
    internal void AddPlaceTo(Command command)
    {
        command.Add(_vault);
        command.Add(_restored);
    }

    /// <summary>For a command that only needs to know where the vault is.</summary>
    internal void AddVaultTo(Command command) => command.Add(_vault);

    /// <summary>For a command that needs only the login, at the vault and at those who keep the root.</summary>
    internal void AddServersTo(Command command)
    {
        command.Add(_vault);
        Custodians.AddTo(command, isFirst: true);
        command.Add(_service);
    }

    /// <summary>Whether the command line names a vault.</summary>
    internal bool NamesVault(ParseResult parsed) => parsed.GetValue(_vault) is not null;

    /// <summary>Whether the command line says that a service keeps the root.</summary>
    internal bool NamesService(ParseResult parsed) => parsed.GetValue(_service) is not null;

    /// <summary>The files that a command reads, from the command line or from <c>custody vault setup</c>.</summary>
    internal static IEnumerable<NamedFile> Inputs(ParseResult parsed, CommandEnvironment environment)
    {
        if (parsed.GetValue<string>(VaultName) is { } vault)
        {
            yield return new NamedFile(VaultName, vault);
        }

        if (parsed.GetValue<string>(ServiceSet.OptionName) is { } service)
        {
            yield return new NamedFile(ServiceSet.OptionName, service);
        }

        string?[] roots = [parsed.GetValue<string>(RootName), SavedVault.Find(environment)?.RootPath, SavedKeyFile.Find(environment)];
        foreach (string root in roots.OfType<string>())
        {
            yield return new NamedFile("the private key that opens your vault", root);
        }
    }

    /// <summary>The vault of the command.</summary>
    /// <exception cref="CommandFailedException">Nothing says where the vault is.</exception>
    internal SavedVault Vault(Caller caller) =>
        FindVault(caller)
        ?? throw CommandFailedException.Usage(
            "this device has no vault yet",
            "custody setup takes it, with the newest fingerprint from a custodian; if you got a file for the vault, "
                + "run custody vault setup FILE, or name it with --vault"
        );

    /// <summary>The same; null if there is none. Its file is read once: it may be a pipe.</summary>
    private SavedVault? FindVault(Caller caller)
    {
        if (_read is null)
        {
            SavedVault? saved = Default ?? SavedVault.Find(caller.Environment);
            _read = caller.Parsed.GetValue(_vault) is { } path ? SavedVault.Load(path, saved?.RootPath) : saved;
            if (_read is not null)
            {
                SavedVault.RefuseCustodian(caller.Environment, _read.Place);
            }
        }

        return _read;
    }
}
