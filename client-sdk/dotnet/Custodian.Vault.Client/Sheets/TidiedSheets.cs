using System.Collections.Immutable;
using Custodian.Client;

namespace Custodian.Vault;

/// <summary>The result of <see cref="UserServers.TidySheetsAsync"/>.</summary>
public sealed class TidiedSheets
{
    internal TidiedSheets(SheetOverview overview) => Overview = overview;

    /// <summary>The user's sheets afterwards, with <see cref="SheetSummary.HoldsKey"/>.</summary>
    public SheetOverview Overview { get; internal set; }

    /// <summary>How many passes the vault has got.</summary>
    public int AddedPasses { get; internal set; }

    /// <summary>How many passes were removed.</summary>
    public int RemovedPasses { get; internal set; }

    /// <summary>
    /// The sheets that give the key, but open no vault, because the vault still lacks their pass. Tell the user: only their login can add
    /// it. It is empty if the passes could not be read; <see cref="VaultError"/> then says why.
    /// </summary>
    public ImmutableArray<SheetSummary> WithoutPass { get; internal set; } = [];

    /// <summary>Why the passes may not match the sheets; null if the vault did not fail. A sheet without its pass opens no vault.</summary>
    public VaultException? VaultError { get; internal set; }
}
