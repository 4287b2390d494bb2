using Custodian.Protocol.Log;

namespace Custodian.Client.History;

/// <summary>Makes one list of events from the entries of several nodes. Pure.</summary>
internal static class EventMerge
{
    /// <summary>Reports of different nodes are the same event only within this time.</summary>
    private static readonly TimeSpan s_window = TimeSpan.FromMinutes(2);

    /// <summary>A node's report of one event.</summary>
    /// <param name="Node">The node.</param>
    /// <param name="Time">The time, by the node's clock.</param>
    /// <param name="Kind">The kind of event, as far as this node knows.</param>
    /// <param name="Record">The record.</param>
    /// <param name="IsOwn">Whether this device made the attempt; null if it is none, or if that is not known.</param>
    private sealed record Report(NodeId Node, DateTimeOffset Time, HistoryEventKind Kind, RecordId Record, bool? IsOwn);

    /// <summary>The events, newest first.</summary>
    /// <param name="logs">The entries of each node.</param>
    /// <param name="isOwn">Whether this device made the attempt with this H(blinded); null if there is no device to ask.</param>
    internal static ImmutableArray<HistoryEvent> Merge(
        IEnumerable<(NodeId Node, ImmutableArray<AuditEntry> Entries)> logs,
        Func<ReadOnlyMemory<byte>, bool>? isOwn = null
    ) =>
        [
            .. logs.SelectMany(log => Reports(log.Node, log.Entries, isOwn))
                .GroupBy(report => (IsAttempt(report) ? HistoryEventKind.Attempt : report.Kind, report.Record))
                .SelectMany(alike => Join([.. alike.OrderBy(r => r.Time)]))
                .Select(Event)
                .OrderByDescending(e => e.Time),
        ];

    /// <summary>Joins entries of one kind about one record. Gives the earliest time and the nodes of each event.</summary>
    internal static IEnumerable<(DateTimeOffset Time, ImmutableArray<NodeId> Nodes)> Gather(IEnumerable<AuditEntry> alike) =>
        Join([.. alike.Select(e => new Report(e.Node, UnixTime.FromMs(e.Ms), default, e.Event.Record, null)).OrderBy(r => r.Time)])
            .Select(reports => (reports[0].Time, reports.Select(r => r.Node).Order().ToImmutableArray()));

    private static bool IsAttempt(Report report) => report.Kind is HistoryEventKind.Attempt or HistoryEventKind.Recovered;

    /// <summary>
    /// Joins the reports of one event, and begins with those that are nearest in time. Only the time shows which reports belong together,
    /// because each node gets its own blinded point, attempt_id and access token. A lying node can invent attempts between two honest
    /// reports. So if two distances are the same whole second, reports of nodes with fewer reports are joined first.
    /// </summary>
    /// <param name="reports">Reports of one kind about one record, in order of time.</param>
    private static IEnumerable<List<Report>> Join(Report[] reports)
    {
        List<int>[] events = [.. reports.Select((_, index) => new List<int> { index })];
        var counts = reports.CountBy(r => r.Node).ToDictionary();
        IEnumerable<(int Earlier, int Later)> nearestFirst = Neighbours(reports)
            .OrderBy(pair => (long)Distance(pair).TotalSeconds)
            .ThenBy(pair => Math.Max(counts[reports[pair.Earlier].Node], counts[reports[pair.Later].Node]))
            .ThenBy(Distance);
        foreach ((int earlier, int later) in nearestFirst)
        {
            (List<int> one, List<int> other) = (events[earlier], events[later]);
            if (one.All(i => other.All(j => MayBeOne(reports[i], reports[j]))))
            {
                one.AddRange(other);
                other.ForEach(index => events[index] = one);
            }
        }

        return events.Distinct().Select(members => members.Order().Select(index => reports[index]).ToList());

        TimeSpan Distance((int Earlier, int Later) pair) => reports[pair.Later].Time - reports[pair.Earlier].Time;
    }

    /// <summary>Each report with the last one before it of every other node.</summary>
    private static IEnumerable<(int Earlier, int Later)> Neighbours(Report[] reports)
    {
        Dictionary<NodeId, int> last = [];
        for (int index = 0; index < reports.Length; index++)
        {
            foreach ((NodeId node, int earlier) in last)
            {
                if (node != reports[index].Node)
                {
                    yield return (earlier, index);
                }
            }

            last[reports[index].Node] = index;
        }
    }

    private static bool MayBeOne(Report one, Report other) =>
        one.Node != other.Node
        && (one.Time - other.Time).Duration() <= s_window
        && (one.IsOwn is null || other.IsOwn is null || one.IsOwn == other.IsOwn);

    /// <summary>A recovery ends before slow nodes have heard of it, so most of the nodes decide.</summary>
    private static HistoryEvent Event(List<Report> reports)
    {
        bool isRecovery = reports.Count(r => r.Kind == HistoryEventKind.Recovered) * 2 > reports.Count;
        HistoryEventKind kind = IsAttempt(reports[0]) && !isRecovery ? HistoryEventKind.Attempt : reports[0].Kind;
        return new HistoryEvent(reports[0].Time, isRecovery ? HistoryEventKind.Recovered : kind, [.. reports.Select(r => r.Node)])
        {
            Times = reports.ToImmutableDictionary(r => r.Node, r => r.Time),
            IsFromThisDevice = reports.Select(r => r.IsOwn).FirstOrDefault(isOwn => isOwn is not null),
        };
    }

    /// <summary>
    /// The events that a node tells of. A client can use an attempt_id again, after a refund or a later Confirm. So each entry is read with
    /// the attempts that the node counted at that moment.
    /// </summary>
    /// <param name="node">The node.</param>
    /// <param name="entries">Its entries, newest first.</param>
    /// <param name="isOwn">See <see cref="Merge"/>.</param>
    private static IEnumerable<Report> Reports(NodeId node, ImmutableArray<AuditEntry> entries, Func<ReadOnlyMemory<byte>, bool>? isOwn)
    {
        List<Report?> reports = [];
        Dictionary<RecordId, CountedAttempts> records = [];
        foreach (AuditEntry entry in entries.Reverse())
        {
            AuditEvent told = entry.Event;
            if (told.Attempt is { } attempt && told.Kind is AuditKind.Charged or AuditKind.Refunded or AuditKind.Confirmed)
            {
                CountedAttempts counted = records.GetValueOrDefault(told.Record) ?? (records[told.Record] = new CountedAttempts());

                // A Charged entry for an attempt that counts already is the same one, with the right time: the node's clock was ahead.
                if (counted.Take(attempt) is { } place)
                {
                    reports[place] = told.Kind == AuditKind.Confirmed ? reports[place]! with { Kind = HistoryEventKind.Recovered } : null;
                }

                if (told.Kind == AuditKind.Charged)
                {
                    counted.Add(attempt, reports.Count);
                }
                else if (told.Kind == AuditKind.Confirmed)
                {
                    counted.KeepNewest(told.AttemptsUsed);
                }
            }

            if (KindOf(told.Kind) is { } kind)
            {
                bool? own = entry is { Event.Kind: AuditKind.Charged, Links.Blinded: { IsEmpty: false } blinded }
                    ? isOwn?.Invoke(blinded)
                    : null;
                reports.Add(new Report(node, UnixTime.FromMs(entry.Ms), kind, told.Record, own));
            }
        }

        return reports.OfType<Report>();
    }

    /// <summary>The event that an entry stands for; null if it is part of an attempt that has an entry of its own.</summary>
    private static HistoryEventKind? KindOf(AuditKind kind) =>
        kind switch
        {
            AuditKind.Deposited => HistoryEventKind.Stored,
            AuditKind.Activated => HistoryEventKind.Enrolled,
            AuditKind.Charged => HistoryEventKind.Attempt,
            AuditKind.Retired => HistoryEventKind.Removed,
            AuditKind.Deleted => HistoryEventKind.Deleted,
            AuditKind.ShownToOperator => HistoryEventKind.SeenByOperator,
            AuditKind.DestroyedByOperator => HistoryEventKind.DestroyedByOperator,
            AuditKind.Restored => HistoryEventKind.Restored,
            AuditKind.Resealed => HistoryEventKind.Resealed,
            _ => null,
        };
}
