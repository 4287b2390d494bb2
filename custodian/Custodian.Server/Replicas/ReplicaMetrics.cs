using System.Diagnostics.Metrics;
using Custodian.Server.Data;

namespace Custodian.Server.Replicas;

/// <summary>Measures a replica's place among the others. A server whose database is not shared has none of these metrics.</summary>
internal static class ReplicaMetrics
{
    internal static void Measure(Meter meter, Presence presence, Database database)
    {
        if (!database.Options.IsShared)
        {
            return;
        }

        meter.CreateObservableGauge(
            "custodian.replica.connected",
            () => presence.IsConnected ? 1 : 0,
            null,
            "1 if the database's primary has committed this replica's last heartbeat, else 0."
        );
        meter.CreateObservableGauge(
            "custodian.replica.leads",
            () => presence.Leadership.IsLeader ? 1 : 0,
            null,
            "1 if this replica is the leader, else 0."
        );
        meter.CreateObservableGauge(
            "custodian.replicas.live",
            () => presence.Census.Live,
            "{replica}",
            "Live replicas at this replica's last heartbeat."
        );
        meter.CreateObservableGauge(
            "custodian.leader.lease_age",
            () => (database.Options.Clock.GetUtcNow() - UnixTime.FromMs(presence.Census.LeaderRenewedMs)).TotalSeconds,
            "s",
            "Time since a leader renewed its lease, usually 1 or 2 s. Above database:postgres:lease_ms, this replica knows of no "
                + "leader."
        );
        meter.CreateObservableCounter(
            "custodian.store.reconnections",
            () => database.Reconnections,
            "{connection}",
            "Connections to the database that were made again after a failure."
        );
    }
}
