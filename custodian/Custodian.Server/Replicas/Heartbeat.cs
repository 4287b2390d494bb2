using System.Diagnostics;
using Custodian.Server.Data;

namespace Custodian.Server.Replicas;

/// <summary>The replicas as one heartbeat found them.</summary>
/// <param name="Live">How many are live, with this one.</param>
/// <param name="LeaderRenewedMs">When a leader last renewed its lease, in Unix milliseconds of the database's clock.</param>
internal sealed record ReplicaCensus(int Live, long LeaderRenewedMs);

/// <summary>
/// Renews a replica's row, and takes or renews the leader's lease. It has a connection of its own, so it works while the writer's queue is
/// full or the checks of a batch refuse every call. Use one thread at a time.
/// </summary>
internal sealed class Heartbeat(DatabaseOptions options, string id, Membership membership, Leadership leadership) : IDisposable
{
    private readonly Sql _sql = Open(options);

    internal TimeSpan Length => options.Postgres!.Lease;

    private long NowMs => options.Clock.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Writes one heartbeat. A crash leaves a row and a lease that run out.</summary>
    /// <exception cref="OperatorException">This replica must not serve: a command holds <see cref="Lease.Alone"/>, or has passed it
    /// over.</exception>
    /// <exception cref="StorageException">The database did not take the heartbeat, or has a newer schema.</exception>
    internal ReplicaCensus Send(bool isReady, byte[] report)
    {
        long began = Stopwatch.GetTimestamp();
        Membership.Expect(_sql);
        LeaseTable.Expect(_sql, Lease.Alone);
        LeaseTable.Expect(_sql, Lease.Leader);
        (ReplicaCensus census, bool leads, long untilMs) = _sql.InTransaction(() => Write(isReady, report));
        membership.Extend(untilMs);
        if (leads)
        {
            leadership.Hold(began, Length);
        }

        return census;
    }

    /// <summary>Removes the row and ends the lease, so that nobody must wait until they run out.</summary>
    /// <exception cref="StorageException">The database did not take it.</exception>
    internal void Leave()
    {
        leadership.GiveUp();
        _sql.InTransaction(() =>
        {
            ReplicaTable.Remove(_sql, id);
            Resign();
        });
    }

    public void Dispose() => _sql.Dispose();

    private static Sql Open(DatabaseOptions options)
    {
        Sql sql = options.OpenWriter();
        sql.IsHurried = true;
        return sql;
    }

    private (ReplicaCensus Census, bool Leads, long UntilMs) Write(bool isReady, byte[] report)
    {
        DateTimeOffset now = RequireAdmission();
        long nowMs = now.ToUnixTimeMilliseconds();
        long untilMs = nowMs + (long)Length.TotalMilliseconds;
        var own = new Replica(id, Environment.MachineName, nowMs, options.Schema.Migrations[^1].To, isReady, report);
        LeaseRow? lease = LeaseTable.Read(_sql, Lease.Leader);
        List<Replica> others = ReplicaTable.ReadLive(_sql, now).FindAll(other => other.Id != id);
        bool leads = ReplicaRules.Leads(own, lease, others);
        ReplicaTable.Write(_sql, own, untilMs);
        if (leads)
        {
            LeaseTable.Write(_sql, Lease.Leader, new LeaseRow(id, nowMs, untilMs));
        }
        else
        {
            leadership.GiveUp();
            if (lease?.Holder == id)
            {
                Resign();
            }
        }

        return (new ReplicaCensus(others.Count + 1, leads ? nowMs : lease?.RenewedMs ?? nowMs), leads, untilMs);
    }

    /// <returns>The time of the database's clock.</returns>
    private DateTimeOffset RequireAdmission()
    {
        LeaseRow? alone = LeaseTable.Read(_sql, Lease.Alone);
        DateTimeOffset now = options.Clock.GetUtcNow();
        if (alone?.IsHeldAt(now.ToUnixTimeMilliseconds()) == true)
        {
            throw new OperatorException(
                $"a command such as 'restore' or 'move' is at work on the database {options.Name}; wait for its end"
            );
        }

        options.Schema.RefuseNewer(_sql);
        return membership.WasPassedOver(_sql, options.Clock) ? throw new OperatorException(Membership.PassedOver) : now;
    }

    private void Resign() => LeaseTable.End(_sql, Lease.Leader, id, NowMs);
}
