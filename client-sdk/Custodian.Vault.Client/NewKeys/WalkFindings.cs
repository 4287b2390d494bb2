namespace Custodian.Vault.NewKeys;

/// <summary>How the present key stands to the user's vault.</summary>
internal enum VaultFinding
{
    /// <summary>No vault was named, or the user has no account there.</summary>
    None,

    /// <summary>The user has said that the vault does not matter.</summary>
    LeftOut,

    /// <summary>The key does not open it.</summary>
    Closed,

    OneRoot,

    TwoRoots,
}

/// <summary>All that <see cref="WalkRule"/> knows. The README beside new-key-v1.json explains each member.</summary>
internal sealed record WalkFindings(NewKeyGoal Goal, RootHolder Level, RootHolder NewLevel)
{
    internal bool IsSharingEnded { get; init; }

    internal bool IsEveryNodeReady { get; init; }

    internal bool CanGetKey { get; init; }

    internal bool HasSeveralRecords { get; init; }

    internal bool CustodiansKeepKey { get; init; }

    internal bool IsServiceLocked { get; init; }

    /// <summary>Null before the device has the present key.</summary>
    internal KeyFindings? Key { get; init; }
}

/// <summary>What the present key shows.</summary>
/// <param name="Vault">How it stands to the present account.</param>
/// <param name="OlderVault">How it stands to the accounts that a reset has set aside.</param>
/// <param name="Tag">The replacement tag of an unfinished walk in its record.</param>
internal sealed record KeyFindings(VaultFinding Vault, KeyMatch OlderVault, ReplacementTag? Tag)
{
    internal bool HasFormerKeys { get; init; }

    /// <summary>Whether it is a key file that opens the vault only with a former key, while custodians or service keep a record.</summary>
    internal bool MayBeAbandoned { get; init; }

    internal bool IsFromLevel { get; init; }

    internal bool IsMade { get; init; }

    /// <summary>Null before the user has answered <see cref="WalkQuestion.OwnWalk"/>.</summary>
    internal bool? IsOwnWalk { get; init; }

    /// <summary>Whether the level has records that nobody has opened, apart from the one that the tag names.</summary>
    internal bool HasOthers { get; init; }

    internal bool HasVault => Vault is VaultFinding.OneRoot or VaultFinding.TwoRoots;

    internal bool HasUnopened => HasOthers || Tag is not null;
}
