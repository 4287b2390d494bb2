namespace Custodian.Client;

/// <summary>The optional settings of a set that is made in code.</summary>
public sealed record CustodianSetOptions
{
    /// <summary>The lowest threshold accepted from old records, 1..threshold. Default null: the threshold itself.</summary>
    public int? MinThreshold { get; init; }

    /// <summary>Let two nodes share a region, so that one disaster takes both. Default false.</summary>
    public bool AllowSharedRegions { get; init; }

    /// <summary>Let one operator run threshold or more nodes. That operator can guess users' secrets offline. Default false.</summary>
    public bool AllowDominantOperator { get; init; }
}
