using Custodian.Server.Health;
using Custodian.Server.Log;

namespace Custodian.Node.Calls;

/// <summary>
/// Says whether the node already knows that it would refuse an Evaluate (protocol.md section 11). It asks neither the HSM nor the database.
/// A background loop ends each of these states, so none depends on a further Evaluate. Thread-safe.
/// </summary>
internal sealed class Outage(Readiness readiness, WitnessedLog auditLog)
{
    /// <summary>The least delay that Describe shows in an outage. The protocol prescribes it.</summary>
    internal const long RetryAfterMs = 30_000;

    private static readonly ReadinessPart[] NeededParts =
    [
        ReadinessPart.Hsm,
        ReadinessPart.Storage,
        ReadinessPart.Commits,
        ReadinessPart.Presence,
    ];

    private volatile KeyInventory? _keys;

    /// <param name="keys">The token's keys at the last check; null if that check could not tell.</param>
    internal void NoteKeys(KeyInventory? keys) => _keys = keys;

    internal bool Affects(StoredRecord record) =>
        !auditLog.TakesEntries || NeededParts.Any(readiness.Current.Faults.ContainsKey) || LacksKeyOf(record);

    private bool LacksKeyOf(StoredRecord record)
    {
        if (_keys is not { } keys || !BlobVersions.TryRead(record.SealedPart.Span, out BlobVersions needed))
        {
            return false;
        }

        return !Has(KeyPurpose.Seal, needed.Seal) || (needed.Wrap is { } wrap && !Has(KeyPurpose.Wrap, wrap));

        bool Has(KeyPurpose purpose, uint version) => keys.Fit.Any(key => key.Purpose == purpose && key.Version == version);
    }
}
