using Custodian.Hsm.Kms;
using Custodian.Node.Keys;
using Custodian.Server.Files;

namespace Custodian.Node.Commands;

/// <summary><c>custodian init</c>: makes the token's keys, the database and the node's secrets.</summary>
/// <remarks>
/// A crash between the keys and the database leaves a token with unused keys, and <c>--reuse-keys</c> continues from there. The database is
/// made as a whole or not at all.
/// </remarks>
internal static class InitCommand
{
    internal sealed record Arguments(bool MakeToken, bool ReuseKeys, EvaluationMode Evaluation, bool Json)
    {
        /// <summary>Whether the operator asks for a node on a TPM.</summary>
        internal bool Tpm { get; init; }

        /// <summary>Whether a TPM makes the keys itself, so that there is no clone file.</summary>
        internal bool NoClone { get; init; }

        /// <summary>Whether the operator wants new keys for a node that the deployment lists already.</summary>
        internal bool NewKeys { get; init; }

        /// <summary>Writes the last lines if a card follows. The report then goes to standard error.</summary>
        internal Action<TextWriter>? NextSteps { get; init; }
    }

    internal static Command Build()
    {
        var common = new CommonOptions();
        var reuseKeys = new Option<bool>("--reuse-keys")
        {
            Description = "use the keys that the token already has, after an interrupted init or to start again with an empty database",
        };
        var makeToken = new Option<bool>("--make-token")
        {
            Description =
                "first make a token with the configured label and PIN in a free slot (SoftHSM has one). Writes a random PIN for the token's "
                + "security officer to the file so-pin, beside hsm:pin_file or else in the data folder",
        };
        var tpm = new Option<bool>("--tpm")
        {
            Description =
                "use this machine's TPM 2.0 as the HSM. Asks for a passphrase, and writes a clone file under it into the data folder. "
                + "That file and a backup bring the node back on another TPM",
        };
        var noClone = new Option<bool>("--no-clone")
        {
            Description = "let the TPM make the keys itself, and write no clone file. The node's records are then lost with this TPM",
        };
        Option<bool> newKeys = InitOptions.NewKeysOption();
        Option<bool> inMemory = ModeAdvice.Option();
        Command init = common.Build(
            "init",
            """
            Makes a new node: its keys in the HSM's token, its database and its secrets. Prints what it made.
            With --set, --region and --operator, it first writes the settings, unless the file exists. It then prints the node's card for
            'custody deployment make', and all else on standard error. You can repeat that command.
            Next, clone or back up a PKCS#11 token, or take a TPM's clone file off the machine. Then run 'custodian serve'.
            """,
            [makeToken, tpm, noClone, reuseKeys, newKeys, inMemory],
            (parsed, configuration, cancellation) => RunAsync(configuration, Read(parsed), given: null, cancellation)
        );
        var flags = new InitFromFlags();
        return common.WithFlags(
            init,
            [.. flags.All],
            (settings, parsed) => flags.AddTo(settings, parsed, Read(parsed)),
            (parsed, configuration, settings, cancellation) => flags.RunAsync(parsed, configuration, settings, Read(parsed), cancellation)
        );

        Arguments Read(ParseResult parsed) =>
            new(
                parsed.GetValue(makeToken),
                parsed.GetValue(reuseKeys),
                parsed.GetValue(inMemory) ? EvaluationMode.Memory : EvaluationMode.Hsm,
                parsed.GetValue(common.Json)
            )
            {
                Tpm = parsed.GetValue(tpm),
                NoClone = parsed.GetValue(noClone),
                NewKeys = parsed.GetValue(newKeys),
            };
    }

    /// <param name="given">The PIN, if the caller has read it: its source may give it once only.</param>
    internal static async Task<int> RunAsync(
        NodeConfiguration configuration,
        Arguments arguments,
        HsmPin? given,
        CancellationToken cancellation
    )
    {
        arguments = Check(configuration, arguments);
        DurableFile.MakeFolder(configuration.DataFolder);
        DatabaseOptions database = configuration.Database;
        if (!database.IsShared)
        {
            NetworkFolder.Refuse(configuration.DataFolder);
        }

        using DataLock? alone = await DataLock.TryTakeAloneAsync(configuration.DataFolder, TimeSpan.Zero, cancellation);
        if (database.Exists())
        {
            throw new OperatorException($"{database.Name} is there already, so this node is initialised; start it with 'custodian serve'");
        }

        if (alone is null)
        {
            throw new OperatorException(
                $"another 'custodian init' or 'custodian restore' is at work on {configuration.DataFolder}; wait for its end"
            );
        }

        DurableFile.RefuseExisting(configuration.DatabaseFile);

        // This comes before the HSM, so that an unfit database leaves no keys in the token.
        database.Try();
        using HsmPin pin = given?.Copy()
            ?? (configuration.Hsm.Device is TpmDevice { HasKeys: false } ? configuration.Hsm.ReadOrDrawPin() : configuration.Hsm.ReadPin());
        string? securityOfficerPin =
            arguments.MakeToken && configuration.Hsm.Device is Pkcs11Device token
                ? NewToken.Make(token, pin, FolderOfOfficersPin(configuration))
                : null;
        try
        {
            return await MakeAsync(configuration, pin, securityOfficerPin, arguments, cancellation);
        }
        catch (HsmException lacking) when (lacking.IsOfHsmEvaluation)
        {
            // Evaluation in memory is weaker, so the operator must choose it.
            throw new OperatorException(
                $"the HSM's {configuration.Hsm.Device.Name} does not work: {lacking.Message.TrimEnd('.')}; {ModeAdvice.Alternative}"
            );
        }
    }

    internal static string FolderOfOfficersPin(NodeConfiguration configuration) =>
        Path.GetDirectoryName(configuration.Hsm.PinFile) ?? configuration.DataFolder;

    /// <returns>The arguments, with the mode that the node gets.</returns>
    /// <exception cref="OperatorException">The arguments contradict one another or the settings, or the node was made before.</exception>
    internal static Arguments Check(NodeConfiguration configuration, Arguments arguments)
    {
        if (!arguments.ReuseKeys && !arguments.NewKeys)
        {
            configuration.RefuseNewKeysIfListed();
        }

        HsmSettings hsm = configuration.Hsm;
        string? mistake = (hsm.Device, arguments) switch
        {
            (not Pkcs11Device, { MakeToken: true }) => $"the {hsm.Device.Name} needs no token; leave out --make-token",
            (_, { MakeToken: true, ReuseKeys: true }) => "a new token has no keys to reuse; give --make-token or --reuse-keys, not both",
            (Pkcs11Device { Serial: not null }, { MakeToken: true }) =>
                "a new token gets a new serial number; remove hsm:serial, or run init without --make-token",
            (TpmDevice, { Evaluation: EvaluationMode.Memory }) => ModeAdvice.AlreadyChosen(EvaluationMode.Hsm),
            (not TpmDevice, { Tpm: true }) =>
                $"the settings name the {hsm.Device.Name}; for a new node on a TPM, set {HsmDevice.KindSetting} to {TpmDevice.Word}",
            (not TpmDevice, { NoClone: true }) => "only a node on a TPM has a clone file; leave out --no-clone",
            _ => null,
        };
        return mistake is null
            ? arguments with
            {
                Evaluation = hsm.ModeFor(arguments.Evaluation),
            }
            : throw new OperatorException(mistake, ExitCode.Usage);
    }

    private static async Task<int> MakeAsync(
        NodeConfiguration configuration,
        HsmPin pin,
        string? securityOfficerPin,
        Arguments arguments,
        CancellationToken cancellation
    )
    {
        HsmOptions options = configuration.Hsm.Options(pin, arguments.Evaluation);
        IReadOnlyList<TokenKeyDescription> made = arguments.ReuseKeys
            ? []
            : await MakeKeysAsync(configuration.Hsm, options, arguments, cancellation);
        IReadOnlyList<TokenKey> keys = arguments.ReuseKeys
            ? await FindKeysAsync(configuration.Hsm, options, cancellation)
            : [.. made.Select(key => key.Key)];
        options = configuration.Hsm.Options(pin, arguments.Evaluation, keys);
        await using LocalHsm hsm = await LocalHsm.OpenAsync(
            options is KmsOptions kms ? kms with { AreKeysNew = true } : options,
            cancellation
        );
        await NodeDatabase.CreateAsync(configuration.Database, configuration.NodeId, hsm, configuration.Database.Clock, keys);
        Print(configuration, hsm, made, securityOfficerPin, arguments);
        return ExitCode.Done;
    }

    /// <exception cref="OperatorException">The token has such keys already.</exception>
    private static async Task<IReadOnlyList<TokenKeyDescription>> MakeKeysAsync(
        HsmSettings hsm,
        HsmOptions options,
        Arguments arguments,
        CancellationToken cancellation
    )
    {
        // The operator types a passphrase only for a TPM that answers, and has no keys of this node yet.
        bool wantsClone = hsm.Device is TpmDevice && !arguments.NoClone && (await TokenKeys.FindAsync(options, cancellation)).Count == 0;
        using var clone = CloneChoice.AskForFirst(wantsClone);
        try
        {
            return await TokenKeys.CreateAsync(clone.AddTo(options), cancellation);
        }
        catch (TokenKeysExistException exist)
        {
            throw new OperatorException(KeyAdvice.WhenSomeExist(exist.Labels, hsm, options.Evaluation));
        }
    }

    /// <summary>Finds the token's keys of every version.</summary>
    /// <exception cref="OperatorException">A key is missing, or two have the same version.</exception>
    private static async Task<IReadOnlyList<TokenKey>> FindKeysAsync(HsmSettings hsm, HsmOptions options, CancellationToken cancellation)
    {
        IReadOnlyList<string> present = await TokenKeys.FindAsync(options, cancellation);
        if (TokenKeys.Lacking(present, options.Evaluation).Count > 0)
        {
            throw new OperatorException(KeyAdvice.WhenSomeAreMissing(present, hsm, options.Evaluation));
        }

        KeyInventory found = await TokenKeys.ReadAsync(options, cancellation);
        foreach (UnusedKey unused in found.Unused)
        {
            Terminal.Note($"{unused.Label} is not used: {unused.Why}");
        }

        if (found.Fit.GroupBy(k => (k.Purpose, k.Version)).FirstOrDefault(same => same.Count() > 1) is { } twins)
        {
            throw new OperatorException(KeyAdvice.WhenThereAreTwo([.. twins]));
        }

        return found.Fit;
    }

    private static void Print(
        NodeConfiguration configuration,
        LocalHsm hsm,
        IReadOnlyList<TokenKeyDescription> keys,
        string? securityOfficerPin,
        Arguments arguments
    )
    {
        var made = new
        {
            NodeId = configuration.NodeId.Value,
            Database = configuration.Database.Name,
            Token = hsm.Token.Label,
            TokenSerial = hsm.Token.Serial,
            SecurityOfficerPinFile = securityOfficerPin,
            CloneFile = CloneChoice.FindNewest(configuration.Hsm),
            arguments.Evaluation,
            Keys = keys.Select(key => new
            {
                key.Label,
                key.Algorithm,
                key.Use,
                key.Missing,
            }),
            AuditPublicKey = Convert.ToHexStringLower(hsm.Keys.SigningPoint.Span),
        };
        Action<TextWriter> next = arguments.NextSteps ?? (text => text.WriteLine("next      custodian serve, with the same --config"));
        Terminal.Print(arguments.Json, made, Write, arguments.NextSteps is null ? Console.Out : Console.Error);

        void Write(TextWriter text)
        {
            text.WriteLine($"node      {made.NodeId}");
            text.WriteLine(
                configuration.Hsm.Device is Pkcs11Device
                    ? $"token     {made.Token}, serial {made.TokenSerial}"
                    : $"hsm       {configuration.Hsm.Device.Describe(hsm.Token)}"
            );
            if (made.SecurityOfficerPinFile is { } file)
            {
                text.WriteLine(
                    $"so-pin    {file} has the PIN of the token's security officer; the node never needs it, so keep it elsewhere"
                );
            }

            foreach (TokenKeyDescription key in keys)
            {
                text.WriteLine($"key       {key.Label}  {key.Algorithm}, {key.Use}");
                foreach (string missing in key.Missing)
                {
                    text.WriteLine($"          the module does not protect it here: {missing}");
                }
            }

            if (keys.Count == 0)
            {
                text.WriteLine($"keys      uses the token's {string.Join(", ", hsm.Keys.InUse.Select(TokenKeys.LabelOf))}");
            }

            text.WriteLine($"evaluates {ModeAdvice.Describe(made.Evaluation)}");
            text.WriteLine($"database  {made.Database}, with the node's secrets sealed by the HSM");
            text.WriteLine($"audit     public key {made.AuditPublicKey}");
            CloneChoice.Advise(configuration.Hsm, text);
            next(text);
        }
    }
}
