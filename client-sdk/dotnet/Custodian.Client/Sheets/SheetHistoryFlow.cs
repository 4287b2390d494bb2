using Custodian.Client.History;
using Custodian.Client.Operations;
using Custodian.Protocol.Log;

namespace Custodian.Client.Sheets;

/// <summary>Reads the logs of a login's sheets (sheets.md section 7, "The history").</summary>
/// <param name="operation">The calls, under the set's own name.</param>
internal sealed class SheetHistoryFlow(Operation operation)
{
    private readonly CustodianLogKeys _keys = operation.Core.Options.LogKeys ?? CustodianLogKeys.None;

    /// <summary>One node's log of one number. It has no entries unless the node has answered with a log that is in order.</summary>
    private sealed record Reading(int Number, NodeId Node, NodeOutcome Outcome, ImmutableArray<AuditEntry> Entries);

    internal async Task<SheetHistory> RunAsync(CancellationToken cancellation)
    {
        var (view, outcomes) = await new OwnerFlow(operation).AskAsync(cancellation).ConfigureAwait(false);

        // A node that hides an account is asked for it too, if another node shows it.
        NodeId[] asked = [.. outcomes.Keys.Where(node => outcomes[node].Condition == NodeCondition.Answered).Order()];
        Reading[] readings = await Task.WhenAll(view.Names.SelectMany(name => asked.Select(node => ReadAsync(name, node, cancellation))))
            .ConfigureAwait(false);

        // A faulty node stays faulty, whatever it does with another number.
        foreach (Reading failed in readings.Where(one => one.Outcome.Condition != NodeCondition.Answered))
        {
            outcomes = outcomes[failed.Node].Condition == NodeCondition.Faulty ? outcomes : outcomes.SetItem(failed.Node, failed.Outcome);
        }

        Reading[] honest = [.. readings.Where(one => outcomes[one.Node].Condition != NodeCondition.Faulty)];
        return new SheetHistory
        {
            Events = [.. EventsOf(honest).OrderByDescending(e => e.Time)],
            Nodes = outcomes,
            SignedBy = [.. asked.Where(node => outcomes[node].Condition == NodeCondition.Answered && !_keys.Of(node).IsEmpty)],
            CutOff = [.. asked.Where(node => honest.Any(one => one.Node == node && AccountLog.IsCutOff(one.Entries)))],
        };
    }

    private static IEnumerable<SheetEvent> EventsOf(Reading[] readings) =>
        from reading in readings
        from entry in reading.Entries
        where Enum.IsDefined((SheetEventKind)entry.Event.Kind)
        group entry by (Kind: (SheetEventKind)entry.Event.Kind, reading.Number, entry.Event.Record) into alike
        from joined in EventMerge.Gather(alike)
        select new SheetEvent(joined.Time, alike.Key.Kind, alike.Key.Number, alike.Key.Record, joined.Nodes);

    private async Task<Reading> ReadAsync(SetId name, NodeId node, CancellationToken cancellation)
    {
        var (log, outcome) = await new HistoryFlow(operation.Under(name)).AskAsync(node, cancellation).ConfigureAwait(false);
        Reading unread = new(name.SheetNumber, node, outcome, []);
        return log is null ? unread
            : log.TryRead(_keys.Of(node), out ImmutableArray<AuditEntry>? entries, out string? fault)
                ? unread with
                {
                    Entries = entries.Value,
                }
            : unread with { Outcome = NodeOutcome.Faulty(fault) };
    }
}
