namespace Custodian.Pkcs11;

/// <summary>The token, and how many operations it gets. Immutable.</summary>
internal sealed class Pkcs11HsmOptions
{
    /// <summary>Absolute path of the PKCS#11 module, for example <c>/usr/lib/softhsm/libsofthsm2.so</c>.</summary>
    public required string ModulePath { get; init; }

    /// <summary>
    /// The token's label. Slot numbers change between starts, so a token is found by its label, its serial number, or both. Give at least
    /// one of them; exactly one token must match.
    /// </summary>
    public string? TokenLabel { get; init; }

    /// <summary>The token's serial number. See <see cref="TokenLabel"/>.</summary>
    public string? TokenSerial { get; init; }

    /// <summary>The user's PIN. It is copied when the HSM is opened, so the caller can dispose it then.</summary>
    public required HsmPin Pin { get; init; }

    /// <summary>
    /// The keys that may seal new data. Null, the default: none. Existing data opens without this list. The node reads the list from its
    /// database, which the HSM must open first.
    /// </summary>
    public IReadOnlyList<TokenKey>? Authorised { get; init; }

    /// <summary>
    /// The parameter string for NSS, which reads it from pReserved of C_Initialize. Null, the default, for every other module.
    /// </summary>
    public string? ModuleParameters { get; init; }

    /// <summary>
    /// Whether records' keys are evaluated in the HSM or in memory. The node's database names the mode that the node was made for. Default
    /// in the HSM. Keys and blobs of one mode cannot be used in the other.
    /// </summary>
    public EvaluationMode Evaluation { get; init; } = EvaluationMode.Hsm;

    /// <summary>
    /// The number of sessions. Each has its own thread, so this many operations run at once. Default twice the number of processors; 1 to
    /// 256.
    /// </summary>
    public int Sessions { get; init; } = 2 * Environment.ProcessorCount;

    /// <summary>
    /// The most admissions at once. There are more than sessions, because a call keeps its admission while it commits. Default 128; at
    /// least 1. An admitted operation waits for at most this many others.
    /// </summary>
    public int MaxAdmitted { get; init; } = 128;

    /// <summary>How many callers may wait for an admission. Further ones are refused at once. Default 256; at least 0.</summary>
    public int MaxWaiting { get; init; } = 256;

    /// <summary>How long a caller waits for an admission. Default 2 s; above zero.</summary>
    public TimeSpan AdmissionWait { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>The clock of <see cref="AdmissionWait"/>. Default the system's.</summary>
    public TimeProvider TimeProvider { get; init; } = TimeProvider.System;

    /// <exception cref="ArgumentException">A value is outside its range; the message names it.</exception>
    internal void Validate()
    {
        Require(Path.IsPathFullyQualified(ModulePath), nameof(ModulePath), "must be an absolute path");
        Require(
            !string.IsNullOrEmpty(TokenLabel) || !string.IsNullOrEmpty(TokenSerial),
            nameof(TokenLabel),
            "or TokenSerial must be given"
        );
        Require(Enum.IsDefined(Evaluation), nameof(Evaluation), "must be one of the two");
        Require(Sessions is >= 1 and <= 256, nameof(Sessions), "must be 1 to 256");
        Require(MaxAdmitted >= 1, nameof(MaxAdmitted), "must be at least 1");
        Require(MaxWaiting >= 0, nameof(MaxWaiting), "must be at least 0");
        Require(AdmissionWait > TimeSpan.Zero, nameof(AdmissionWait), "must be above zero");
    }

    private static void Require(bool condition, string name, string rule)
    {
        if (!condition)
        {
            throw new ArgumentException($"{name} {rule}.", name);
        }
    }
}
