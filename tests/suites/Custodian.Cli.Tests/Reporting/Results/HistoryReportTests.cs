using System.Collections.Immutable;
using Custodian.Cli.Reporting.Results;

namespace Custodian.Cli.Tests.Reporting.Results;

public sealed class HistoryReportTests
{
    private static readonly DateTimeOffset s_noon = new(2026, 12, 19, 12, 0, 0, TimeSpan.Zero);

    /// <summary>A custodian that was away removes the former key later. That is a line of its own.</summary>
    [Fact]
    public void Acts_ChangeOfTheSecret_IsOneEvent()
    {
        ImmutableArray<HistoryEvent> events =
        [
            Event(HistoryEventKind.Removed, minutes: 60),
            Event(HistoryEventKind.Removed, minutes: 1),
            Event(HistoryEventKind.Enrolled, minutes: 0),
            Event(HistoryEventKind.Stored, minutes: 0),
            Event(HistoryEventKind.Recovered, minutes: 0),
            Event(HistoryEventKind.Stored, minutes: -60),
        ];

        Assert.Equal([events[0], events[2], events[4], events[5]], HistoryReport.Acts(events));
    }

    /// <summary>A custodian's clock is late, or it was reached late. Nobody may read that it signed the time of the others.</summary>
    [Fact]
    public void Text_OneCustodianHasAnotherTime_IsNamedWithItsOwn()
    {
        (NodeId one, NodeId two) = (NodeId.Parse("node-1"), NodeId.Parse("node-2"));
        HistoryEvent merged = new(s_noon, HistoryEventKind.Recovered, [one, two])
        {
            Times = new Dictionary<NodeId, DateTimeOffset> { [one] = s_noon.AddSeconds(59), [two] = s_noon.AddSeconds(61) },
        };

        string text = HistoryReport.Text(History(merged));

        Assert.Contains("  2 custodians\n", text, StringComparison.Ordinal);
        Assert.EndsWith($"\n{"", 18}node-2: {Wording.Time(s_noon.AddMinutes(1))}\n", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Text_OneCustodianWentBackToABackup_IsNamed()
    {
        string text = HistoryReport.Text(History(Event(HistoryEventKind.Restored, minutes: 0)));

        Assert.EndsWith("  node-1", text.TrimEnd(), StringComparison.Ordinal);
    }

    [Fact]
    public void Text_AnyEvent_FitsInEightyColumns()
    {
        foreach (HistoryEventKind kind in Enum.GetValues<HistoryEventKind>())
        {
            HistoryEvent entry = new(s_noon, kind, [NodeId.Parse("node-1"), NodeId.Parse("node-2")]);
            Assert.All(HistoryReport.Text(History(entry)).Split('\n'), line => Assert.InRange(line.Length, 0, 80));
        }
    }

    private static AccountHistory History(HistoryEvent entry) =>
        new()
        {
            Events = [entry],
            Nodes = ImmutableDictionary<NodeId, NodeOutcome>.Empty,
            SignedBy = [],
            Witnessed = [],
            CutOff = [],
            Complete = [],
            Evidence = new HistoryEvidence(SetId.Parse("acme"), []),
        };

    private static HistoryEvent Event(HistoryEventKind kind, int minutes) =>
        new(s_noon.AddMinutes(minutes), kind, [NodeId.Parse("node-1")]);
}
