using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.State;
using Custodian.Cli.State.Logins;
using Custodian.Cli.State.Setup;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Sheets;

/// <summary>The options for whoever has the code of a sheet. They need no login, and no <c>custody setup</c>.</summary>
internal sealed class SheetHolderOptions
{
    private readonly Option<string> _from = new("--from")
    {
        Description =
            "the address on the sheet, or a file with the texts of its large QR codes. No login is used, and this device keeps nothing",
        HelpName = "ADDRESS",
    };

    private readonly Option<string> _fingerprint = new("--fingerprint")
    {
        Description = "with --from: take only files with this fingerprint. The one on the sheet fits until a file changes",
        HelpName = "TEXT",
    };

    private readonly Option<string> _codeFile = new(CodeInput.OptionName)
    {
        Description = "read the code from this file, instead of asking for it; - for standard input",
        HelpName = "FILE",
    };

    /// <summary>Adds the options.</summary>
    internal SheetHolderOptions(Command command)
    {
        command.Add(_from);
        command.Add(_fingerprint);
        command.Add(_codeFile);
        Access.AddVaultTo(command);
        int own = command.Options.Count;
        Access.Custodians.AddTo(command, isFirst: true, needsTokens: false);
        command.RefuseIf(
            result =>
                result.GetResult(_from) is not null
                && command.Options.Skip(own).Any(option => result.GetResult(option) is { Implicit: false }),
            "--from goes with neither --set nor tokens"
        );
        command.RefuseIf(
            result => result.GetResult(_fingerprint) is not null && result.GetResult(_from) is null,
            "--fingerprint goes with --from"
        );
    }

    /// <summary>The options for the vault, the custodians and the tokens.</summary>
    internal VaultAccess Access { get; } = new();

    /// <summary>Finds the servers, asks for the code, and does the command's work.</summary>
    internal async Task RunAsync(Caller caller, Func<SheetHolderContext, Task> work, CancellationToken cancellation)
    {
        SystemRoots.ReadAhead();
        await using ClientInput? input = HasLogin(caller)
            ? await Access.Custodians.ReadAsync(caller, isLoginNeeded: false, cancellation)
            : null;
        (CustodianSet set, VaultPlace? vault) = await FindServersAsync(caller, input?.Set, cancellation);
        await using KeyCommandContext? login = input is null ? null : await TryLoginAsync(caller, input, cancellation);
        CustodianClientOptions options = login is null
            ? ClientInput.WithoutLogin(caller.Environment)
            : input!.NewOptions(caller.Environment, caller.Reporter);
        using SheetCode code = await CodeInput.ReadAsync(caller.Environment, caller.Parsed.GetValue(_codeFile), cancellation);
        await using SheetHolder sheet = new(set, code, options);
        code.Dispose();
        await work(new SheetHolderContext(caller, sheet, Access.NamesVault(caller.Parsed) ? Access.Vault(caller).Place : vault, login));
    }

    /// <summary>The tokens of this device's login never go to the servers of <c>--from</c> or <c>--set</c>.</summary>
    private bool HasLogin(Caller caller) =>
        Access.Custodians.NamesTokens(caller.Parsed)
        || (
            caller.Parsed.GetValue(_from) is null
            && !Access.Custodians.NamesSet(caller.Parsed)
            && SavedSetup.Find(caller.Environment) is { } setup
            && SavedLogin.User(StateFolder.Required(caller.Environment), setup.Current.Parse().Login) is not null
        );

    /// <summary>The owner may have lost the login. The sheet then works as it does for anybody.</summary>
    private static async Task<KeyCommandContext?> TryLoginAsync(Caller caller, ClientInput input, CancellationToken cancellation)
    {
        try
        {
            return await KeyCommandContext.OpenAsync(caller, input, freshStart: 0, adjust: null, cancellation);
        }
        catch (Exception ended) when (ended is LoginException or CommandFailedException { ExitCode: ExitCode.TokenRefused })
        {
            caller.Reporter.Warn($"going on without your login: {Wording.Of(ended)}");
            return null;
        }
    }

    /// <param name="known">The set, if it has been read: its file may be a pipe.</param>
    private async Task<(CustodianSet Set, VaultPlace? Vault)> FindServersAsync(
        Caller caller,
        CustodianSet? known,
        CancellationToken cancellation
    )
    {
        (ParseResult parsed, CommandEnvironment environment, _) = caller;
        if (parsed.GetValue(_from) is { } source)
        {
            return await ReadPageAsync(caller, source, cancellation);
        }

        if (parsed.GetValue<string>("--set") is { } path)
        {
            return (known ?? ClientOptions.ReadSet("--set", path).Set, null);
        }

        SavedSetup setup = SavedSetup.Find(environment)
            ?? throw CommandFailedException.Usage(
                "this device does not know the custodians of the sheet",
                "add --from ADDRESS, as the sheet shows it"
            );
        return (setup.Current.Parse().Set, SavedVault.Find(environment)?.Place);
    }

    /// <summary>
    /// A sheet outlives the files of its day, so it works without their fingerprint. False servers get signatures and blinded values, and
    /// the code has too many bits to guess from these. See docs/threats/levels.md for what they can do.
    /// </summary>
    private async Task<(CustodianSet Set, VaultPlace? Vault)> ReadPageAsync(Caller caller, string source, CancellationToken cancellation)
    {
        string place =
            !File.Exists(source) && SetSource.IsBareAddress(source) && !SetSource.IsAddress(source) ? $"https://{source}" : source;
        SetCopy copy = (await new SetSource(caller.Environment, caller.Reporter).ReadAsync(place, cancellation)).Copy;
        FingerprintQuestion question = new(caller.Environment, copy.Fingerprint(), isFirst: true, caller.Reporter.IsForPerson)
        {
            IsOfSheet = true,
        };
        if (caller.Parsed.GetValue(_fingerprint) is { } given)
        {
            return (copy.Parse().Set, CoveredVault(caller.Reporter, copy, question.Check(given)));
        }

        if (await question.OfferAsync(cancellation) != FingerprintCoverage.All)
        {
            caller.Reporter.Warn(
                "no fingerprint confirms the servers that these files name",
                "false servers cannot learn the code, the key or the content of the vault, but they can hide the sheet or items. If "
                    + "something is missing, ask a custodian on the sheet for today's address and fingerprint"
            );
        }

        return (copy.Parse().Set, copy.CompanionsOrNone.Place);
    }

    private static VaultPlace? CoveredVault(Reporter reporter, SetCopy copy, FingerprintCoverage covered)
    {
        if (covered == FingerprintCoverage.All || copy.CompanionsOrNone.Vault is null)
        {
            return copy.CompanionsOrNone.Place;
        }

        reporter.Warn(
            "the fingerprint does not cover the vault at this address, so the vault is left out",
            "to read it, leave --fingerprint out, or get the newest fingerprint from a custodian"
        );
        return null;
    }
}
