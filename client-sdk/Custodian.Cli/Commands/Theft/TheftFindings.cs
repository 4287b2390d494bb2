namespace Custodian.Cli.Commands.Theft;

/// <summary>How the key that the person's secret has just recovered stands to their vault.</summary>
internal enum VaultFinding
{
    /// <summary>This device knows no vault, or the person has no account there.</summary>
    None,

    /// <summary>The person has said that the vault does not matter.</summary>
    LeftOut,

    /// <summary>The key does not open it.</summary>
    Closed,

    /// <summary>The key is its only root.</summary>
    OneRoot,

    /// <summary>The key is one of its two roots.</summary>
    TwoRoots,
}

/// <summary>All that <see cref="TheftRule"/> knows. It comes from the nodes and the vault, and nothing of it from this device.</summary>
/// <param name="Mark">The mark in the recovered record; null if it has none.</param>
/// <param name="Held">The other records that enough nodes hold for a recovery.</param>
internal sealed record TheftFindings(TheftMark? Mark, ImmutableArray<RecordId> Held, VaultFinding Vault)
{
    /// <summary>
    /// The mark of a run that is not finished; null if the recovered key counts as stolen. A few nodes that still show the former record
    /// are not enough: after a second theft, they could make the command keep the stolen key.
    /// </summary>
    internal TheftMark? Unfinished => Mark is { } mark && Held.Contains(mark.Former) ? mark : null;

    /// <summary>Whether the key is from a move that has not replaced the vault's keys yet. The vault takes no further root until then.</summary>
    internal bool HasFormerKeys { get; init; }

    internal bool OpensVault => Vault is VaultFinding.OneRoot or VaultFinding.TwoRoots;
}
