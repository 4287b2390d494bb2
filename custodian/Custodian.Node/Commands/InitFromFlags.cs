using Custodian.Node.Keys;
using Custodian.Server.Files;
using Custodian.Server.Operating;
using Custodian.Server.Tls;

namespace Custodian.Node.Commands;

/// <summary><c>custodian init</c> with flags: writes the settings, makes the node, and prints its card. It can be repeated.</summary>
/// <remarks>
/// All checks come first. The durable steps are the settings, the PIN, the mark of <see cref="UnfinishedInit"/>, the token, its keys and
/// the database. After a crash between any two, the same command goes on. Only a database in PostgreSQL then needs <c>--reuse-keys</c>.
/// </remarks>
internal sealed class InitFromFlags
{
    private const string SoftHsm = "/usr/lib/softhsm/libsofthsm2.so";

    private readonly InitOptions _shared = new("node", NodeConfiguration.UsualPort);
    private readonly Option<string> _region = NodeCard.RegionOption();
    private readonly Option<string> _operator = NodeCard.OperatorOption();
    private readonly Option<string?> _set = new("--set") { Description = "the set_id that the node serves, such as acme-prod" };
    private readonly Option<string?> _id = new("--node-id") { Description = "the node's name (default: the certificate's only host name)" };
    private readonly Option<string?> _token = new("--hsm-token") { Description = "the label of the token (default: custodian)" };

    private readonly Option<string?> _module = new("--hsm-module")
    {
        Description = "the path of the PKCS#11 module (default with --make-token: Debian's SoftHSM)",
    };

    private readonly Option<string?> _pinFile = new("--hsm-pin-file")
    {
        Description =
            "the file with the HSM's PIN; --make-token and --tpm write a random PIN there if it is missing (default: CUSTODIAN_PIN or the "
            + "credential, else 'pin' beside the settings)",
    };

    private readonly Option<string?> _tcti = new("--tpm-tcti")
    {
        Description = $"with --tpm: the TPM, such as swtpm:port=2321 (default: {TpmDevice.UsualTcti})",
    };

    private readonly Option<string?> _kms = new("--aws-kms")
    {
        HelpName = "AWS_REGION",
        Description = "use AWS KMS in this region as the HSM. Such a node evaluates in memory, as with --evaluate-in-memory",
    };

    internal IEnumerable<Option> All => [_set, _region, _operator, _id, _module, _token, _pinFile, _tcti, _kms, .. _shared.All];

    /// <exception cref="OperatorException">The node's name must come from the certificate, and cannot.</exception>
    internal void AddTo(FirstSettings settings, ParseResult parsed, InitCommand.Arguments arguments)
    {
        string? id = parsed.GetValue(_id);
        settings.Add("node_id", _id.Name, id, id is null && settings.IsNew ? NameIn(_shared.CertificateOf(settings, parsed)) : null);
        settings.Add("sets:0", _set.Name, parsed.GetValue(_set));
        _shared.AddTo(settings, parsed);
        string? kms = parsed.GetValue(_kms);
        if (kms is not null && arguments.Tpm)
        {
            throw new OperatorException($"a node has one HSM; give --tpm or {_kms.Name}, not both", ExitCode.Usage);
        }

        bool isToken = kms is null && !arguments.Tpm;
        string? kind = arguments.Tpm ? TpmDevice.Word : KmsDevice.Word;
        settings.Add(HsmDevice.KindSetting, arguments.Tpm ? "--tpm" : _kms.Name, isToken ? null : kind);
        settings.Add("hsm:region", _kms.Name, kms);
        settings.Add("hsm:tcti", _tcti.Name, parsed.GetValue(_tcti));
        settings.AddPath("hsm:module", _module.Name, parsed.GetValue(_module), isToken && arguments.MakeToken ? SoftHsm : null);
        settings.Add("hsm:token", _token.Name, parsed.GetValue(_token), isToken ? "custodian" : null);
        bool needsPinFile = kms is null && !PinSource.IsInEnvironment;
        settings.AddPath("hsm:pin_file", _pinFile.Name, parsed.GetValue(_pinFile), needsPinFile ? "pin" : null);
    }

    internal async Task<int> RunAsync(
        ParseResult parsed,
        NodeConfiguration configuration,
        FirstSettings settings,
        InitCommand.Arguments arguments,
        CancellationToken cancellation
    )
    {
        (string region, string name) = (Require(parsed, _region), Require(parsed, _operator));
        CardOptions.Reach reach = _shared.Card.Read(parsed, configuration);
        arguments = InitCommand.Check(configuration, arguments);
        var begun = new UnfinishedInit(configuration);
        bool isMade = settings.FindServer(configuration);
        bool needsNewPin = NeedsNewPin(configuration.Hsm.Device, arguments);
        bool drawsPin = needsNewPin && !isMade && configuration.Hsm.PinFile is { } file && !File.Exists(file);
        using HsmPin? given = drawsPin ? null : ReadPin(configuration.Hsm);
        if (!isMade && !begun.IsMarked)
        {
            await RequireFitTokenAsync(configuration, given, arguments, cancellation);
        }

        string? maxAge = configuration.Database.IsShared ? null : $"{BackupAge.UsualDays}";
        settings.Add(ServerSettings.BackupMaxAge, ServerSettings.BackupMaxAge, given: null, maxAge);
        if (_shared.TryPrint(settings, parsed))
        {
            return ExitCode.Done;
        }

        settings.Write(configuration);
        using FileClaim alone = begun.Claim();
        using HsmPin pin = given?.Copy() ?? NewToken.DrawPin(configuration.Hsm.PinFile!);
        if (!isMade)
        {
            arguments = await begun.ContinueAsync(arguments, pin, cancellation);
            await InitCommand.RunAsync(configuration, arguments with { NextSteps = WriteNextSteps }, pin, cancellation);
        }

        begun.End();
        await using NodeRuntime runtime = await NodeRuntime.OpenAsync(configuration, cancellation, pin: pin);
        if (isMade)
        {
            Terminal.Note("this node is made already; here is its card again");
        }

        NodeCard.Print(configuration, region, name, reach, await LogCommand.ReadKeysAsync(runtime, cancellation));
        return ExitCode.Done;

        void WriteNextSteps(TextWriter text) => settings.WriteNextSteps(configuration, text);
    }

    private static string NameIn(TlsSettings tls) =>
        CardOptions.HostOf(ServerCertificate.Load(tls))?.ToLowerInvariant()
        ?? throw new OperatorException("the certificate does not give a single name for the node; add --node-id", ExitCode.Usage);

    private static string Require(ParseResult parsed, Option<string> option) =>
        parsed.GetValue(option)?.Trim() is { Length: > 0 } text
            ? text
            : throw new OperatorException($"{option.Name} is missing; {option.Description}", ExitCode.Usage);

    /// <summary>Whether init will give the HSM a PIN, because it has none of this node yet.</summary>
    /// <exception cref="HsmException">The module does not load.</exception>
    private static bool NeedsNewPin(HsmDevice hsm, InitCommand.Arguments arguments) =>
        hsm is Pkcs11Device token ? !FindToken(token) && arguments.MakeToken : hsm is TpmDevice { HasKeys: false };

    /// <exception cref="HsmException">The module does not load.</exception>
    private static bool FindToken(Pkcs11Device hsm) =>
        File.Exists(hsm.Module)
            ? NewToken.Exists(hsm)
            : throw new OperatorException(
                $"--hsm-module: {FileFailure.DescribeMissing(hsm.Module)}{(hsm.Module == SoftHsm ? "; install the package softhsm2" : "")}",
                ExitCode.Usage
            );

    private static HsmPin ReadPin(HsmSettings hsm) =>
        hsm.PinFile is { } file && !File.Exists(file)
            ? throw new OperatorException(
                $"--hsm-pin-file: {FileFailure.DescribeMissing(file)}; write the PIN of the {hsm.Device.Name} there, with mode 0600",
                ExitCode.Usage
            )
            : hsm.ReadPin();

    /// <summary>Checks that the token is as the flags say, and changes nothing.</summary>
    /// <param name="pin">Null only if init will draw it.</param>
    private static async Task RequireFitTokenAsync(
        NodeConfiguration configuration,
        HsmPin? pin,
        InitCommand.Arguments arguments,
        CancellationToken cancellation
    )
    {
        HsmSettings hsm = configuration.Hsm;
        using HsmPin none = HsmPin.None();
        if (arguments.MakeToken && hsm.Device is Pkcs11Device token)
        {
            NewToken.RequireRoom(token, InitCommand.FolderOfOfficersPin(configuration));
        }
        else if (
            await TokenKeys.FindAsync(hsm.Options(pin ?? none, arguments.Evaluation), cancellation) is var keys
            && arguments.ReuseKeys != keys.Count > 0
        )
        {
            throw new OperatorException(
                arguments.ReuseKeys
                    ? KeyAdvice.WhenSomeAreMissing(keys, hsm, arguments.Evaluation)
                    : KeyAdvice.WhenSomeExist(keys, hsm, arguments.Evaluation)
            );
        }
    }
}
