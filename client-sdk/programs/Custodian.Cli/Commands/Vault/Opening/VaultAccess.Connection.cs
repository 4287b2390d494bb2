using Custodian.Cli.State;
using Custodian.Cli.State.Logins;
using Custodian.Cli.State.Setup;
using Custodian.Cli.State.Vaults;
using Custodian.Cli.Tokens;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Opening;

// The tokens and options with which a client calls the vault.
internal sealed partial class VaultAccess
{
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
