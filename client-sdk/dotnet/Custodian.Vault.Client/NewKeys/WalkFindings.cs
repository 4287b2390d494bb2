namespace Custodian.Vault.NewKeys;

/// <summary>Whether the user has a vault, whether the present key opens it, and how many roots it has.</summary>
internal enum VaultFinding
{
    /// <summary>No vault was named, or the user has no account there.</summary>
    None,

    /// <summary>The user has chosen to replace the key without the vault.</summary>
    LeftOut,

    /// <summary>The user has a vault, and the present key does not open it.</summary>
    Closed,

    OneRoot,

    TwoRoots,
}

/// <summary>
/// The input of <see cref="WalkRule"/>: the state of servers and device. The README beside new-key-v1.json explains each member.
/// </summary>
internal sealed record WalkFindings(NewKeyGoal Goal, RootHolder Level, RootHolder NewLevel)
{
    internal bool IsSharingEnded { get; init; }

    internal bool IsEveryNodeReady { get; init; }

    internal bool CanGetKey { get; init; }

    internal bool HasSeveralRecords { get; init; }

    internal bool CustodiansKeepKey { get; init; }

    internal bool IsServiceLocked { get; init; }

    /// <summary>The facts that only the present key reveals; null until the device has that key.</summary>
    internal KeyFindings? Key { get; init; }
}

/// <summary>The facts that the device learns once it has the user's present key.</summary>
/// <param name="Vault">Whether the key opens the user's present account at the vault.</param>
/// <param name="OlderVault">Whether the key opens an account that a reset has set aside.</param>
/// <param name="Tag">The note in the key's record that names the record it replaces; null unless that replacement is unfinished.</param>
internal sealed record KeyFindings(VaultFinding Vault, KeyMatch OlderVault, ReplacementTag? Tag)
{
    internal bool HasFormerKeys { get; init; }

    /// <summary>
    /// Whether the user may have saved this key file, and then abandoned the switch to keeping the key themselves. Two signs suggest that:
    /// the custodians or the service still keep a key, and the vault opens only with a former key, which the file includes for older
    /// backups.
    /// </summary>
    internal bool MayBeAbandoned { get; init; }

    internal bool IsFromLevel { get; init; }

    internal bool IsMade { get; init; }

    /// <summary>
    /// Whether the user says that they began the interrupted replacement themselves; null until they have answered
    /// <see cref="WalkQuestion.OwnWalk"/>.
    /// </summary>
    internal bool? IsOwnWalk { get; init; }

    /// <summary>
    /// Whether the nodes hold records that no secret has opened, apart from the record that an unfinished key replacement is replacing.
    /// </summary>
    internal bool HasOthers { get; init; }

    internal bool HasVault => Vault is VaultFinding.OneRoot or VaultFinding.TwoRoots;

    internal bool HasUnopened => HasOthers || Tag is not null;
}
