namespace Custodian.Node.Hsm;

/// <summary>The HSM and its token.</summary>
/// <param name="Module">Path of the PKCS#11 module.</param>
/// <param name="TokenLabel">Label of the token.</param>
/// <param name="PinFile">File with the user PIN, mode 0600; null takes CUSTODIAN_PIN or the systemd credential 'custodian-pin'.</param>
/// <param name="Sessions">Sessions, and so operations at once. Default twice the number of cores.</param>
/// <param name="WaitMs">Longest wait for a free session before a call is answered OVERLOADED, milliseconds. Default 2000.</param>
/// <param name="MaxWaiting">Most calls that may wait. Default 256.</param>
/// <param name="MaxAdmitted">
/// The most calls that wait for the HSM, use it, or commit their change. Default 16 for each session, at most 128. So the sessions stay
/// busy while other calls commit.
/// </param>
internal sealed record HsmSettings(
    string Module,
    string TokenLabel,
    string? PinFile,
    int Sessions,
    int WaitMs,
    int MaxWaiting,
    int MaxAdmitted
)
{
    /// <summary>Serial number of the token, which chooses among tokens of one label; null where the label is enough.</summary>
    internal string? TokenSerial { get; init; }

    /// <summary>The token as messages name it.</summary>
    internal string TokenName => TokenSerial is null ? $"'{TokenLabel}'" : $"'{TokenLabel}' with serial {TokenSerial}";

    /// <summary>The settings of the process that runs the module.</summary>
    internal IsolationSettings Isolation { get; init; } = IsolationSettings.Default;

    /// <summary>How many records a second the node moves to a new seal key while it serves; 0 moves none. Default 100.</summary>
    internal int ResealRate { get; init; } = 100;

    /// <summary>The options to open the token.</summary>
    /// <param name="pin">Its PIN.</param>
    /// <param name="mode">Whether records' keys are evaluated in the HSM or in memory.</param>
    /// <param name="authorised">The keys that may be used. Null for all.</param>
    internal Pkcs11HsmOptions Options(HsmPin pin, EvaluationMode mode, IReadOnlyList<TokenKey>? authorised = null) =>
        new()
        {
            ModulePath = Module,
            TokenLabel = TokenLabel,
            TokenSerial = TokenSerial,
            Pin = pin,
            Evaluation = mode,
            Authorised = authorised,
            Sessions = Sessions,
            MaxWaiting = MaxWaiting,
            MaxAdmitted = MaxAdmitted,
            AdmissionWait = TimeSpan.FromMilliseconds(WaitMs),
        };
}
