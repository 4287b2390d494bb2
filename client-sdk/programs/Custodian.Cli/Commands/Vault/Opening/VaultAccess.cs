using Custodian.Cli.State;
using Custodian.Cli.State.Keys;
using Custodian.Cli.State.Logins;
using Custodian.Cli.State.Setup;
using Custodian.Cli.State.Vaults;
using Custodian.Cli.Tokens;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>Which vault, whose login, and the root that opens the account. Every command of a vault has these options.</summary>
internal sealed class VaultAccess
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

    /// <summary>Opens the account.</summary>
    /// <param name="known">The root, if the caller has it from <see cref="RootAsync"/>.</param>
    /// <exception cref="CommandFailedException">Nothing says where the vault is, or the root cannot be had.</exception>
    /// <exception cref="VaultException">The vault does not open.</exception>
    internal async Task<VaultClient> OpenAsync(Caller caller, TokenSource tokens, VaultRoot? known, CancellationToken cancellation)
    {
        VaultOptions options = Options(caller, tokens);
        if (NamesService(caller.Parsed))
        {
            // Only the app begins a vault at this level. The service may still keep a key of somebody who has moved up.
            VaultOptions existing = options with { CreateAccount = false };
            return await OpenAtServiceAsync(
                caller,
                tokens,
                options,
                key => VaultClient.OpenAsync(key, existing, cancellation),
                cancellation
            );
        }

        using VaultRoot? asked = known is null ? await RootAsync(caller, cancellation) : null;
        VaultRoot root = known ?? asked!;
        VaultOpening opening = new(caller, options, root);
        VaultClient client = await tokens.AtVaultAsync(
            options.Vault,
            () => opening.OpenOrBeginAsync(Custody(caller), MayBegin(caller.Parsed), cancellation),
            cancellation
        );
        if (root.Recovery is { Settlement.IsCompleted: true } recovered)
        {
            // With it, the app can set a new secret one day. The command's own work matters more.
            await ((Task)client.KeepOwnerKeyAsync(recovered, cancellation)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return client;
    }

    /// <summary>Opens the account with the root that the service of the command line keeps.</summary>
    /// <exception cref="CommandFailedException">The service gives no key that opens it.</exception>
    internal async Task<VaultClient> OpenAtServiceAsync(
        Caller caller,
        TokenSource tokens,
        VaultOptions options,
        Func<byte[], Task<VaultClient>> open,
        CancellationToken cancellation
    )
    {
        await using ClientInput service = ReadService(caller);
        return await ServiceOpening.OpenAsync(
            caller,
            service,
            options.SubjectClaim,
            root => tokens.AtVaultAsync(options.Vault, () => open(root), cancellation),
            cancellation
        );
    }

    /// <summary>The service of the command line, for the caller to dispose.</summary>
    /// <exception cref="CommandFailedException">Its file cannot be used, or there are no tokens.</exception>
    internal ClientInput ReadService(Caller caller) =>
        ServiceSet.Read(caller, caller.Parsed.GetRequiredValue(_service), Custodians.FindTokens(caller), Vault(caller).Place);

    /// <summary>
    /// The root, from its file, the custodians or the service, for the caller to dispose. This does not ask the vault, which may be gone.
    /// </summary>
    /// <exception cref="CommandFailedException">The root cannot be had.</exception>
    internal async Task<VaultRoot> RootAsync(Caller caller, CancellationToken cancellation)
    {
        if (NamesService(caller.Parsed))
        {
            await using TokenSource tokens = Tokens(caller);
            await using ClientInput service = ReadService(caller);
            using RecoverResult kept = await ServiceOpening.RecoverAsync(
                caller,
                service,
                Options(caller, tokens).SubjectClaim,
                cancellation
            );
            return VaultRoot.Of("the key that the service keeps", kept.PrivateKey);
        }

        return (caller.Parsed.GetValue(_root) ?? SavedRootPath(caller)) is { } path
            ? VaultRoot.Read(path)
            : await Custody(caller).GetAsync(cancellation);
    }

    /// <summary>Version 1.4 and earlier also saved paths that do not last.</summary>
    private string? SavedRootPath(Caller caller)
    {
        string? path = FindVault(caller)?.RootPath;
        if (path is not null && LastingPath.Of(path) is null)
        {
            caller.Reporter.Warn(
                $"an earlier custody has remembered {path} as your root, and may have begun your vault under one of its own public files",
                "name your root with --root; if that opens nothing, see \"To do\" for version 1.5 in the changelog"
            );
        }

        return path;
    }

    /// <summary>The custodians that the command line or <c>custody setup</c> names.</summary>
    internal RootCustody Custody(Caller caller) => new(Custodians, caller, FindVault(caller)?.Place);

    /// <summary>The tokens of the vault: from where the command line says, or from the login of this device.</summary>
    /// <exception cref="CommandFailedException">Nobody is logged in.</exception>
    internal TokenSource Tokens(Caller caller)
    {
        SystemRoots.ReadAhead();
        (_, CommandEnvironment environment, Reporter reporter) = caller;
        VaultPlace place = Vault(caller).Place;
        if (Custodians.FindTokens(caller) is { } given)
        {
            return ContinuedTokens.Of(given, SavedSetup.Find(environment)?.Current.Parse().Login);
        }

        SavedSetup setup = SavedSetup.Find(environment)
            ?? throw CommandFailedException.Usage(
                "custody is not set up on this device",
                "custody setup ADDRESS, with the address that you got from the app; if the app has no custodians, name token files with --tokens"
            );
        CustodianLogin? login = setup.Current.Parse().Login;
        return SavedLogin.Find(environment, login?.With(NodeId.Parse(place.Id.Value), place.Login), reporter);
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

    /// <summary>How a client of the vault works on this device.</summary>
    /// <exception cref="CommandFailedException">Nothing says where the vault is.</exception>
    internal VaultOptions Options(Caller caller, TokenSource tokens)
    {
        (ParseResult parsed, CommandEnvironment environment, _) = caller;
        VaultPlace place = Vault(caller).Place;
        string subjectClaim = (tokens.IsBound ? null : place.SubjectClaim)
            ?? SavedSetup.Find(environment)?.Current.Parse().Login?.SubjectClaim
            ?? "sub";
        AccountVaultStore? store = Store(place, subjectClaim, environment);
        VaultOptions options = new()
        {
            Vault = place.Id,
            Address = place.Address,
            Pins = place.Pins,
            Authorities = place.Authorities,
            Audience = tokens.IsBound ? place.Id.Value : place.Login.Audience,
            SubjectClaim = subjectClaim,
            Token = async cancellation =>
            {
                string token = await TokenAsync(tokens, NodeId.Parse(place.Id.Value), cancellation);
                return store?.Of(token) ?? token;
            },
            Store = store ?? (IVaultStore)new MemoryVaultStore(),
            LogKeys = LogKeys is null ? null : LogKeyFiles.OfVault(environment, parsed.GetValue(LogKeys)),
            DiscardStore = parsed.GetValue(_restored),
            UploadFolder = StateFolder.Of(environment)?[$"vaults/{place.Id}.uploads"],
            IsKeyHeldByPlatform = NamesService(parsed),
            AllowLocalRequests = AllowsLocalRequests is not null && parsed.GetValue(AllowsLocalRequests),
            RequireHybridKey = Sends && parsed.GetValue(_hybridOnly),
            AllowDowngrade = async (reader, cancellation) =>
            {
                await caller.ObjectAsync([Objections.ClassicalShare.About(Wording.Line(reader.Name))], cancellation);
                return true;
            },
            NewWebHandler = environment.NewWebHandler,
            TimeProvider = environment.Time,
            ReadingKeyBits = environment.ReadingKeyBits,
        };
        return environment.Timeouts.AppliedTo(options);
    }

    private static async Task<string> TokenAsync(TokenSource tokens, NodeId vault, CancellationToken cancellation)
    {
        try
        {
            return await tokens.GetAsync(vault, cancellation);
        }
        catch (TooLargeException large)
        {
            throw Failures.Of(large);
        }
        catch (Exception missing) when (missing is IOException or LoginException { IsEnded: true })
        {
            throw new CommandFailedException(
                ExitCode.TokenRefused,
                "token_refused",
                $"there is no access token for the vault {vault}: {Wording.Of(missing)}",
                "log in again with custody login, or get a new token file for the vault; if custody login warns of the vault, tell the makers of the "
                    + "app"
            );
        }
    }

    private static AccountVaultStore? Store(VaultPlace place, string subjectClaim, CommandEnvironment environment)
    {
        if (StateFolder.Of(environment) is not { } folder)
        {
            return null;
        }

        string path = folder[$"vaults/{place.Id}"];
        PrivateFolder.Create(Path.GetDirectoryName(path)!);
        return new AccountVaultStore(path, subjectClaim);
    }
}
