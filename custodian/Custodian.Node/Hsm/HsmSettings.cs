using Custodian.Server.Settings;

namespace Custodian.Node.Hsm;

/// <summary>The HSM, and how the node uses it.</summary>
/// <param name="MaxAdmitted">
/// The most calls that wait for the HSM, use it, or commit their change. Default 16 for each session, at most 128. So the sessions stay
/// busy while other calls commit.
/// </param>
internal sealed record HsmSettings(HsmDevice Device, string? PinFile, int Sessions, int WaitMs, int MaxWaiting, int MaxAdmitted)
{
    /// <summary>As many as the HSM's own limit: each has a thread.</summary>
    private const int MostSessions = 256;

    /// <summary>
    /// A TPM runs one command at a time, and a chip takes 0.1 s or more for each. With more calls, the last would wait too long.
    /// </summary>
    private const int AdmittedToTpm = 4;

    /// <summary>The settings of the process that runs the module.</summary>
    internal IsolationSettings Isolation { get; init; } = IsolationSettings.Default;

    /// <summary>How many records a second the node moves to a new seal key while it serves; 0 moves none. Default 100.</summary>
    internal int ResealRate { get; init; } = 100;

    /// <param name="data">The node's data folder.</param>
    /// <setting name="hsm:pin_file" default="the systemd credential `custodian-pin`, or the variable `CUSTODIAN_PIN`">A file with the PIN,
    /// mode 0600, in UTF-8. A byte-order mark and line ends do not count.</setting>
    /// <setting name="hsm:sessions" default="twice the number of cores; 16 for KMS">Operations at once. The token must allow one session
    /// more. A TPM has one.</setting>
    /// <setting name="hsm:max_admitted" default="16 for each session up to 128, and at least one for each; 4 for a TPM">Calls that may be
    /// at the HSM at once, including its queue and their commits.</setting>
    /// <setting name="hsm:wait_ms">How long a call may wait to be admitted. A call with a longer predicted wait is refused at
    /// once.</setting>
    /// <setting name="hsm:max_waiting">How many calls may wait to be admitted.</setting>
    /// <setting name="hsm:reseal_rate">Records a second that <c>keys reseal</c> brings under a new key. 0 pauses it.</setting>
    internal static HsmSettings Read(SettingsReader settings, NodeId node, string data)
    {
        HsmDevice device = HsmDevice.Read(settings, node, data);
        bool isTpm = device.Kind == HsmKind.Tpm;

        // A session of KMS waits for the network, and not for a processor.
        int usualSessions = device.Kind == HsmKind.AwsKms ? 16 : Math.Min(2 * Environment.ProcessorCount, MostSessions);
        int sessions = isTpm ? 1 : settings.Number("hsm:sessions", usualSessions, 1, MostSessions);
        return new HsmSettings(
            device,
            device.Kind switch
            {
                // The commands that put keys into a TPM make this file.
                HsmKind.Tpm => settings.OptionalPath("hsm:pin_file"),
                HsmKind.AwsKms => null,
                _ => settings.OptionalFile("hsm:pin_file"),
            },
            sessions,
            settings.Number("hsm:wait_ms", 2000, 1, 60_000),
            settings.Number("hsm:max_waiting", 256, 1, 100_000),
            settings.Number("hsm:max_admitted", isTpm ? AdmittedToTpm : Math.Max(sessions, Math.Min(16 * sessions, 128)), 1, 100_000)
        )
        {
            Isolation = IsolationSettings.Read(settings, device.Kind),
            ResealRate = settings.Number("hsm:reseal_rate", 100, 0, 100_000),
        };
    }

    /// <inheritdoc cref="PinSource.Read"/>
    internal HsmPin ReadPin() =>
        Device switch
        {
            KmsDevice => HsmPin.None(),
            TpmDevice when PinFile is { } file && !File.Exists(file) => throw new OperatorException(
                $"there is no PIN in {file}; put it back, or run 'custodian keys import' with the clone file, which makes a new one"
            ),
            _ => PinSource.Read(PinFile),
        };

    /// <summary>For a command that gives a TPM's keys their PIN: if the file of the PIN is missing, writes a random one there.</summary>
    internal HsmPin ReadOrDrawPin() =>
        Device is TpmDevice && PinFile is { } file && !File.Exists(file) ? NewToken.DrawPin(file) : ReadPin();

    /// <summary>The mode of a node with this HSM.</summary>
    /// <param name="wanted">The mode that the database or the operator names. It counts only if the HSM can do both.</param>
    internal EvaluationMode ModeFor(EvaluationMode wanted) => Device.OnlyMode ?? wanted;

    /// <summary>The options to open the HSM.</summary>
    /// <param name="pin">Its PIN.</param>
    /// <param name="mode">Whether records' keys are evaluated in the HSM or in memory.</param>
    /// <param name="authorised">The keys that may be used. Null for none.</param>
    internal HsmOptions Options(HsmPin pin, EvaluationMode mode, IReadOnlyList<TokenKey>? authorised = null) =>
        Device.Options(pin) with
        {
            Evaluation = ModeFor(mode),
            Authorised = authorised,
            Sessions = Sessions,
            MaxWaiting = MaxWaiting,
            MaxAdmitted = MaxAdmitted,
            AdmissionWait = TimeSpan.FromMilliseconds(WaitMs),
        };
}
