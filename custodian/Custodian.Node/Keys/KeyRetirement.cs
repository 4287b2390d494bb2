using Custodian.Server.Restore;

namespace Custodian.Node.Keys;

/// <summary>The rules for destroying a version of a key.</summary>
internal static class KeyRetirement
{
    /// <summary>
    /// Until when a client that is enrolling may hold a prepared key under an older version. Null if no node uses the newest version yet.
    /// </summary>
    internal static long? PreparedUntilMs(KeyReport report, KeyPurpose purpose) =>
        NewestUse(report, purpose)?.SinceMs + (long)(Limits.SealedKeyLifetime + report.CallTime).TotalMilliseconds;

    /// <summary>Everything that still needs the version, in words for the operator. Empty if it can be destroyed.</summary>
    internal static IEnumerable<string> Obstacles(KeyReport report, KeyPurpose purpose, uint version)
    {
        if (report.Status.Refusal is { } refusal)
        {
            return [refusal];
        }

        bool isNewest = version == report.Status.Newest(purpose);
        bool protectsData = purpose != KeyPurpose.Audit;
        string[] newest = isNewest ? ["it is the newest version, which new data needs; run 'custodian keys rotate' first"] : [];
        string[] data = protectsData ? [.. DataUnder(report.Use, purpose, version), .. RecentCalls(report, purpose)] : [];
        return [.. newest, .. data, .. LaggingReplicas(report, purpose)];
    }

    /// <summary>The live replicas that may still make data or signatures under an older version, in words for the operator.</summary>
    internal static IEnumerable<string> LaggingReplicas(KeyReport report, KeyPurpose purpose) =>
        report.Status.Newest(purpose) is { } newest
            ? report
                .Replicas.Where(replica => (replica.Used?.Of(purpose) ?? 0) < newest)
                .Select(replica =>
                    $"replica {replica.Name} does not use {TokenKeys.LabelOf(purpose, newest)} yet; if that lasts, read its log, and restart or stop it"
                )
            : [];

    /// <summary>
    /// Why an audit key must stay although a newer one signs: peers that do not know the newer one could no longer witness the node's log.
    /// </summary>
    /// <param name="accepted">The audit key that each peer has accepted alone.</param>
    /// <param name="version">The version to destroy.</param>
    /// <returns>Null if a majority of the peers knows a newer key, or there are no peers.</returns>
    internal static string? PeersObstacle(IReadOnlyDictionary<NodeId, uint> accepted, IReadOnlyCollection<NodeId> peers, uint version)
    {
        NodeId[] lacking = [.. peers.Where(peer => accepted.GetValueOrDefault(peer) <= version)];
        return peers.Count > 0 && 2 * (peers.Count - lacking.Length) <= peers.Count
            ? $"{string.Join(", ", lacking)} have not yet accepted a checkpoint that only a newer audit key signed; give their operators what "
                + "'custodian log keys --json' prints, and keep this node running; if nobody has used this node since the rotation, wait until "
                + "somebody does"
            : null;
    }

    private static IEnumerable<string> DataUnder(KeyUse use, KeyPurpose purpose, uint version)
    {
        if (use.Under(purpose, version) is > 0 and var records)
        {
            yield return $"{records} records are under it; "
                + (
                    purpose == KeyPurpose.Seal
                        ? "the serving node moves them after 'custodian keys reseal', and 'custodian keys list' counts those left"
                        : "each leaves it when its user changes the secret, enrols again or deletes the record"
                );
        }

        if (use.HoldsSecrets(purpose, version))
        {
            yield return "the node's own secrets are under it; after 'custodian keys reseal' the serving node moves them last";
        }

        if (use.Unreadable > 0)
        {
            yield return $"{use.Unreadable} records do not say which key they are under; 'custodian verify' names them";
        }
    }

    /// <summary>Calls that are not in the counts yet may still store something under an older version.</summary>
    private static IEnumerable<string> RecentCalls(KeyReport report, KeyPurpose purpose)
    {
        if (NewestUse(report, purpose) is not { } newest)
        {
            yield return "no serving node uses the newest version yet; a node does so within seconds of its start";
            yield break;
        }

        if (PreparedUntilMs(report, purpose) is { } until && report.AsOfMs < until)
        {
            yield return $"clients that are enrolling may hold keys under it until {Restoration.FormatTime(until)}";
        }

        foreach (
            ((_, uint older), long sinceMs) in report
                .Use.FirstUseMs.Where(u => u.Key.Purpose == purpose && u.Key.Version != newest.Version && u.Value > newest.SinceMs)
                .OrderBy(u => u.Key.Version)
        )
        {
            yield return $"since {Restoration.FormatTime(sinceMs)} the serving node uses {TokenKeys.LabelOf(purpose, older)} again, because its HSM process does not see "
                + $"{TokenKeys.LabelOf(purpose, newest.Version)}; end the process 'custodian hsm-host' or restart the node, and wait until 'custodian keys list' "
                + "shows a later time of use for the newest key";
        }

        if (purpose == KeyPurpose.Seal && report.LastResealMs is { } last && report.AsOfMs < last + report.CallTime.TotalMilliseconds)
        {
            yield return $"records were resealed until {Restoration.FormatTime(last)}, and calls may hold their former data for {report.CallTime.TotalSeconds:0} s";
        }
    }

    private static (uint Version, long SinceMs)? NewestUse(KeyReport report, KeyPurpose purpose) =>
        report.Status.Newest(purpose) is { } newest && report.Use.FirstUseMs.TryGetValue((purpose, newest), out long sinceMs)
            ? (newest, sinceMs)
            : null;
}
