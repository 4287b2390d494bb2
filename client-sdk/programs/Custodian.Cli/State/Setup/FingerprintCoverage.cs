namespace Custodian.Cli.State.Setup;

/// <summary>The files that a typed fingerprint vouches for.</summary>
internal enum FingerprintCoverage
{
    /// <summary>None: no fingerprint was typed, or a wrong one.</summary>
    Nothing,

    /// <summary>The set and its login.</summary>
    Set,

    /// <summary>The set, its login and the <see cref="CompanionFiles"/>.</summary>
    All,
}
