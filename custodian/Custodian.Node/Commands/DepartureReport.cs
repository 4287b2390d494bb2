namespace Custodian.Node.Commands;

/// <summary>What <c>status</c> shows of a retired or gone node: the records and sheets at this node that still name it.</summary>
internal sealed record DepartureReport(string Set, string Node, string State, DepartureReport.Counts Records, DepartureReport.Counts Sheets)
{
    private const string Retired = "retired";

    /// <summary>
    /// Whether no record or sheet needs the node any more. Only the retired node itself can tell; null at all others.
    /// </summary>
    public bool? MayClose => IsThisNode && State == Retired ? Records.Naming + Sheets.Naming == 0 : null;

    private bool IsThisNode { get; init; }

    /// <summary>Reads the header of every ACTIVE record. Returns null, and reads nothing, if no node is retired or gone.</summary>
    internal static async Task<DepartureReport[]?> ReadAllAsync(NodeStore store, DepartedNodes[] sets, CancellationToken cancellation)
    {
        Dictionary<(SetId, NodeId), DepartureReport> reports = sets.SelectMany(set => set.Nodes, (set, node) => (set, node))
            .ToDictionary(
                one => (one.set.Set, one.node),
                one => new DepartureReport(
                    one.set.Set.Value,
                    one.node.Value,
                    one.set.Gone.Contains(one.node) ? "gone" : Retired,
                    new(),
                    new()
                )
                {
                    IsThisNode = one.node == store.Node,
                }
            );
        if (reports.Count == 0)
        {
            return null;
        }

        for (long? next = RowKeys.Lowest; next is { } from; )
        {
            (List<ActiveHeader> headers, next) = await store.ReadActiveAsync(from, cancellation);
            headers.ForEach(active => Array.ForEach(sets, set => Count(set, active)));
        }

        return [.. reports.Values.OrderBy(one => one.Set, StringComparer.Ordinal).ThenBy(one => one.Node, StringComparer.Ordinal)];

        void Count(DepartedNodes set, ActiveHeader header)
        {
            foreach (DepartureReport report in set.NamedBy(header).Select(node => reports[(set.Set, node)]))
            {
                (header.SheetOwner is null ? report.Records : report.Sheets).Add(set.MarginOf(header));
            }
        }
    }

    /// <summary>A gone node stays in its set for ever. So this leaves it out once nothing names it.</summary>
    internal void Write(TextWriter text)
    {
        if (MayClose is { } mayClose)
        {
            WriteClosing(mayClose, text);
        }
        else if (State == Retired || Records.Naming + Sheets.Naming > 0)
        {
            text.WriteLine($"{State, -10}{Node} of {Set}: named by {Records.Describe("record")}");
            text.WriteLine($"          and by {Sheets.Describe("sheet")}");
        }
    }

    private void WriteClosing(bool mayClose, TextWriter text)
    {
        if (mayClose)
        {
            text.WriteLine($"retired   this node may close for {Set}: no record or sheet of that set needs it any more");
            return;
        }

        text.WriteLine($"retired   do not close this node yet: it still serves {Both(counts => counts.Naming)} of {Set}");
        text.WriteLine($"          closing today would lose {Both(counts => counts.AtThreshold)}");
        text.WriteLine($"          and would leave {Both(counts => counts.WithOneSpareNode)} with no node to spare");

        string Both(Func<Counts, long> count) => $"{Quantity.Of(count(Records), "record")} and {Quantity.Of(count(Sheets), "sheet")}";
    }

    /// <summary>The numbers of docs/operators/custodians-leave.md#when-it-may-close.</summary>
    internal sealed class Counts
    {
        public long Naming { get; private set; }

        public long AtThreshold { get; private set; }

        public long BelowThreshold { get; private set; }

        internal long WithOneSpareNode { get; private set; }

        internal void Add(int margin)
        {
            Naming++;
            WithOneSpareNode += margin == 1 ? 1 : 0;
            AtThreshold += margin == 0 ? 1 : 0;
            BelowThreshold += margin < 0 ? 1 : 0;
        }

        internal string Describe(string noun) =>
            $"{Quantity.Of(Naming, noun)} ({AtThreshold} can lose no further node, {BelowThreshold} have too few nodes)";
    }
}
