namespace Custodian.Cli.Files;

/// <summary>Options of <c>custody set make</c>.</summary>
internal sealed record SetOptions
{
    /// <summary>The set's name; null to take the only one that all nodes serve.</summary>
    internal string? SetId { get; init; }

    /// <summary>How many nodes a recovery needs; null for the present number or the smallest majority.</summary>
    internal int? Threshold { get; init; }

    /// <summary>Nodes that get no new records from now on.</summary>
    internal ImmutableArray<string> Retired { get; init; } = [];

    /// <summary>Nodes that have closed for good, also those that the set does not list yet. A retired node may be among them.</summary>
    internal ImmutableArray<string> Gone { get; init; } = [];

    /// <summary>Two nodes may have one region.</summary>
    internal bool AllowSharedRegions { get; init; }

    /// <summary>One operator may have as many nodes as a recovery needs.</summary>
    internal bool AllowDominantOperator { get; init; }

    /// <summary>The set may have a single node, as that of an app's own service.</summary>
    internal bool AllowOneNode { get; init; }
}
