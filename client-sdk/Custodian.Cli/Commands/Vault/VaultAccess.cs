using System.CommandLine;
using System.Security.Cryptography;
using Custodian.Cli.Files;
using Custodian.Cli.Reporting;
using Custodian.Cli.Secrets;
using Custodian.Cli.State;
using Custodian.Cli.Tokens;
using Custodian.Client;
using Custodian.Protocol;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault;

/// <summary>Which vault, whose login, and the root secret that opens the account. Every command of a vault has these options.</summary>
internal sealed class VaultAccess
{
    /// <summary>The option that takes standard input.</summary>
    internal const string SecretStdinName = "--secret-stdin";

    /// <summary>The option that names the vault's file.</summary>
    internal const string VaultName = "--vault";

    /// <summary>The option that names the root secret's file.</summary>
    internal const string RootName = "--root";

    private const int LeastRootLength = 32;

    private readonly Option<string> _vault = new(VaultName)
    {
        Description = "the vault, a JSON file that comes with the app, in place of the one of custody vault setup",
        HelpName = "FILE",
    };

    private readonly Option<string> _root = RootOption("the private key that your custodians keep for you. Without it, they are asked");

    private readonly Option<bool> _secretStdin = new(SecretStdinName)
    {
        Description = "if the custodians are asked: read your secret from standard input, one line",
    };

    private readonly Option<bool> _restored = new("--restored")
    {
        Description =
            "believe what the vault shows now, after its operator restored a backup, or after you deleted your vault on another device",
    };

    private readonly ClientOptions _custodians = new();

    private SavedVault? _read;

    /// <summary>The option that names the file with the keys of the vault's log; null for a command that does not read the log.</summary>
    internal Option<string>? LogKeys { get; init; }

    /// <summary>The option that names the root secret's file.</summary>
    internal static Option<string> RootOption(string description) => new(RootName) { Description = description, HelpName = "FILE" };

    internal void AddTo(Command command)
    {
        command.Add(_vault);
        command.Add(_root);
        command.Add(_secretStdin);
        command.Add(_restored);
        _custodians.AddTo(command, isFirst: false);
    }

    /// <summary>The files that a command reads, from the command line or from <c>custody vault setup</c>.</summary>
    internal static IEnumerable<NamedFile> Inputs(ParseResult parsed, CommandEnvironment environment)
    {
        if (parsed.GetValue<string>(VaultName) is { } vault)
        {
            yield return new NamedFile(VaultName, vault);
        }

        foreach (string root in new[] { parsed.GetValue<string>(RootName), SavedVault.Find(environment)?.RootPath }.OfType<string>())
        {
            yield return new NamedFile("the private key that opens your vault", root);
        }
    }

    /// <summary>Opens the account.</summary>
    /// <exception cref="CommandFailedException">Nothing says where the vault is, or the root secret cannot be had.</exception>
    /// <exception cref="VaultException">The vault does not open.</exception>
    internal Task<VaultClient> OpenAsync(
        ParseResult parsed,
        CommandEnvironment environment,
        Reporter reporter,
        TokenSource tokens,
        CancellationToken cancellation
    )
    {
        VaultOptions options = Options(parsed, environment, tokens);
        return WithRootAsync(parsed, environment, reporter, (root, _) => VaultClient.OpenAsync(root, options, cancellation), cancellation);
    }

    /// <summary>Gets the root secret, opens the account with it, and zeroes it.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="environment">Input, output and clock.</param>
    /// <param name="reporter">How the command speaks.</param>
    /// <param name="open">Opens the account. Gets the secret, and whether the custodians have just returned it.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="CommandFailedException">Nothing says where the vault is, or the root secret cannot be had.</exception>
    internal async Task<VaultClient> WithRootAsync(
        ParseResult parsed,
        CommandEnvironment environment,
        Reporter reporter,
        Func<byte[], bool, Task<VaultClient>> open,
        CancellationToken cancellation
    )
    {
        string? path = parsed.GetValue(_root) ?? Vault(parsed, environment).RootPath;
        byte[] root = path is null ? await RecoverRootAsync(parsed, environment, reporter, cancellation) : ReadRoot(path);
        try
        {
            return await open(root, path is null);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(root);
        }
    }

    /// <summary>The tokens of the vault: from where the command line says, or from the login of this device.</summary>
    /// <exception cref="CommandFailedException">Nobody is logged in.</exception>
    internal TokenSource Tokens(ParseResult parsed, CommandEnvironment environment)
    {
        VaultPlace place = Vault(parsed, environment).Place;
        if (_custodians.FindTokens(parsed, environment) is { } given)
        {
            return given;
        }

        CustodianLogin? login = SavedSetup.Required(environment, parsed.CommandResult.Command).Current.Parse().Login;
        return SavedLogin.Find(environment, login?.With(NodeId.Parse(place.Id.Value), place.Login));
    }

    /// <summary>The vault of the command. Its file is read once: it may be a pipe.</summary>
    private SavedVault Vault(ParseResult parsed, CommandEnvironment environment)
    {
        if (_read is null)
        {
            SavedVault? saved = SavedVault.Find(environment);
            _read = parsed.GetValue(_vault) is { } path
                ? SavedVault.Load(path, saved?.RootPath)
                : saved
                    ?? throw CommandFailedException.Usage(
                        "this device has no vault yet",
                        "custody vault setup FILE, with the vault's file that comes with the app; or name the file with --vault"
                    );
            SavedVault.RefuseCustodian(environment, _read.Place);
        }

        return _read;
    }

    /// <summary>How a client of the vault works on this device.</summary>
    /// <exception cref="CommandFailedException">Nothing says where the vault is.</exception>
    internal VaultOptions Options(ParseResult parsed, CommandEnvironment environment, TokenSource tokens)
    {
        VaultPlace place = Vault(parsed, environment).Place;
        AccountVaultStore? store = Store(place, environment);
        VaultOptions options = new()
        {
            Vault = place.Id,
            Address = place.Address,
            Pins = place.Pins,
            Authorities = place.Authorities,
            Audience = place.Login.Audience,
            Token = async cancellation =>
            {
                string token = await TokenAsync(tokens, NodeId.Parse(place.Id.Value), cancellation);
                return store?.Of(token) ?? token;
            },
            Store = store ?? (IVaultStore)new MemoryVaultStore(),
            LogKeys = LogKeys is null ? null : HistoryCommand.ReadKeys(parsed.GetValue(LogKeys), set: null),
            DiscardStore = parsed.GetValue(_restored),
            UploadFolder = StateFolder.Of(environment)?[$"vaults/{place.Id}.uploads"],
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
        catch (IOException missing)
        {
            throw new CommandFailedException(
                ExitCode.TokenRefused,
                "token_refused",
                $"there is no access token for the vault {vault}: {Wording.Of(missing)}",
                "log in again with custody login, or get a new token file for the vault"
            );
        }
    }

    private static AccountVaultStore? Store(VaultPlace place, CommandEnvironment environment)
    {
        if (StateFolder.Of(environment) is not { } folder)
        {
            return null;
        }

        string path = folder[$"vaults/{place.Id}"];
        PrivateFolder.Create(Path.GetDirectoryName(path)!);
        return new AccountVaultStore(path);
    }

    /// <summary>Reads a root secret into a pinned array, which the caller zeroes.</summary>
    /// <exception cref="CommandFailedException">It cannot be read, or is none.</exception>
    internal static byte[] ReadRoot(string path) => SecretFile.Read(path, content =>
        {
            string? mistake =
                MistakenKey.Find(content) is { } other ? $"holds {other}"
                : content.Length < LeastRootLength ? "is too short"
                : null;
            return mistake is null
                ? Copy(content)
                : throw CommandFailedException.Usage(
                    $"{path} cannot open a vault: it {mistake}",
                    "name the private key that you gave to custody enroll, or got from custody recover"
                );
        });

    private async Task<byte[]> RecoverRootAsync(
        ParseResult parsed,
        CommandEnvironment environment,
        Reporter reporter,
        CancellationToken cancellation
    )
    {
        await using ClientInput input = _custodians.Read(parsed, environment, isLoginNeeded: false, reporter);
        using CustodianClient first = new(input.Set, input.NewOptions(environment, reporter));
        int? number = _custodians.StartedOver(parsed) ?? input.State?.StartedOver;
        using CustodianClient? restart = number > 0 ? first.ForRestart(number.Value) : null;
        CommandState? state = restart is null ? input.State : input.State?.ForRestart(number!.Value, restart.Custodians.Id);
        SecretInput secrets = new(environment, parsed.GetValue(_secretStdin));
        try
        {
            using RecoverySession session = await (restart ?? first).PrepareRecoveryAsync(new StepLines(reporter), cancellation);
            RecoverCommand.RefuseLocked(session, environment.Time, state);
            using SecretText secret = await secrets.AskAsync("secret of your key", cancellation);
            using RecoverResult recovered = await session.RecoverAsync(secret.Span, cancellation);
            _ = await SettlementWait.AwaitAndWarnAsync(reporter, recovered, environment, cancellation);
            RecoveryReport.WarnOfOtherRecords(reporter, recovered.IsOlderRecord, recovered.HasUnreadableRecord, recovered.NewerRecordError);
            RecoveryReport.WarnOfFormerRecord(reporter, recovered.HasFormerRecord);
            if (!recovered.OtherKeys.IsEmpty)
            {
                // Only the person knows which of them opens the vault. A new vault could be made under the wrong one.
                throw SeveralKeys.Refusal(1 + recovered.OtherKeys.Length, recovered.Nodes);
            }

            cancellation.ThrowIfCancellationRequested();
            return recovered.PrivateKey.WithBytes(Copy);
        }
        catch (Exception error) when (error is WrongSecretException || StartedOver.MayExplain(error))
        {
            CommandFailedException failure = error is WrongSecretException wrong
                ? AttemptFailures.OfWrongSecret(
                    wrong,
                    secrets.Remarks,
                    environment.Time.GetUtcNow(),
                    state?.HasOwnerKeyOf(wrong.Attempts) == true
                )
                : Failures.Of(error);
            throw restart is null
                ? await StartedOver.ExplainAsync(failure, first, $"vault {parsed.CommandResult.Command.Name}", environment, cancellation)
                : StartedOver.ExplainRemembered(failure);
        }
    }

    private static byte[] Copy(ReadOnlySpan<byte> secret)
    {
        byte[] copy = GC.AllocateArray<byte>(secret.Length, pinned: true);
        secret.CopyTo(copy);
        return copy;
    }
}
