using System.Collections.Immutable;

namespace Custodian.Node.Store;

/// <summary>Which data of a database is under which versions of the HSM's keys. The blobs name their versions in the clear.</summary>
/// <param name="Records">How many records name which versions.</param>
/// <param name="Unreadable">Records whose sealed part names no version, because it was damaged or edited.</param>
/// <param name="Secrets">The versions that the node's own secrets name. Null if they name none.</param>
/// <param name="FirstUseMs">
/// Since when the serving node makes new data under a version. Each start of the node begins this time again. Unix milliseconds.
/// </param>
internal sealed record KeyUse(
    IReadOnlyDictionary<BlobVersions, long> Records,
    long Unreadable,
    BlobVersions? Secrets,
    ImmutableDictionary<(KeyPurpose Purpose, uint Version), long> FirstUseMs
)
{
    /// <summary>How many records are under a version of the seal or wrap key.</summary>
    internal long Under(KeyPurpose purpose, uint version) => Records.Where(r => VersionOf(r.Key, purpose) == version).Sum(r => r.Value);

    /// <summary>How many records are sealed under an older version.</summary>
    internal long SealedBefore(uint version) => Records.Where(r => r.Key.Seal < version).Sum(r => r.Value);

    /// <summary>Whether the node's own secrets are under a version. Only a seal key can hold them.</summary>
    internal bool HoldsSecrets(KeyPurpose purpose, uint version) => purpose == KeyPurpose.Seal && Secrets?.Seal == version;

    /// <summary>The versions that records or the node's own secrets are under.</summary>
    internal IEnumerable<uint> Holding(KeyPurpose purpose) =>
        Records
            .Keys.Concat(Secrets is { } secrets ? [secrets] : [])
            .Select(versions => VersionOf(versions, purpose))
            .OfType<uint>()
            .Distinct();

    /// <summary>The versions that hold something now, or that a node has used.</summary>
    internal IEnumerable<uint> Named(KeyPurpose purpose) =>
        Holding(purpose).Concat(FirstUseMs.Keys.Where(k => k.Purpose == purpose).Select(k => k.Version)).Distinct();

    private static uint? VersionOf(BlobVersions versions, KeyPurpose purpose) =>
        purpose switch
        {
            KeyPurpose.Seal => versions.Seal,
            KeyPurpose.Wrap => versions.Wrap,
            _ => null,
        };
}
