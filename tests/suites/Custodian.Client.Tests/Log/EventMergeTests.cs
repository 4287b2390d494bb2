using System.Collections.Immutable;
using Custodian.Client.History;
using Custodian.Protocol.Log;

namespace Custodian.Client.Tests.Log;

/// <summary>Several nodes report the same events. A false time or a false number of nodes would be false evidence.</summary>
public sealed class EventMergeTests
{
    private static readonly DateTimeOffset s_noon = new(2026, 12, 20, 12, 0, 0, TimeSpan.Zero);
    private static readonly RecordId s_record = RecordId.Draw();
    private static readonly byte[] s_own = [1];
    private static readonly byte[] s_foreign = [2];

    /// <summary>Two nodes are down at 12:00 and up again at 12:01.</summary>
    [Fact]
    public void Merge_TwoRecoveriesAndTwoNodesMissedTheFirst_EachHasItsOwnNodesAndTimes()
    {
        ImmutableArray<HistoryEvent> found = EventMerge.Merge([
            Log("node-1", Recovery(97.7)),
            Log("node-2", Recovery(97.8)),
            Log("node-3", Recovery(98.1), Recovery(8.9)),
            Log("node-4", Recovery(97.9), Recovery(9.0)),
            Log("node-5", Recovery(98.0), Recovery(9.3)),
        ]);

        Assert.Equal([HistoryEventKind.Recovered, HistoryEventKind.Recovered], found.Select(e => e.Kind));
        Assert.Equal([At(97.7), At(8.9)], found.Select(e => e.Time));
        Assert.Equal(["node-1", "node-2", "node-4", "node-5", "node-3"], found[0].Nodes.Select(n => n.Value));
        Assert.Equal(["node-3", "node-4", "node-5"], found[1].Nodes.Select(n => n.Value));
        Assert.Equal(At(97.8), found[0].Times[NodeId.Parse("node-2")]);
        Assert.Equal(At(98.1), found[0].Times[NodeId.Parse("node-3")]);
        Assert.Equal(At(9.3), found[1].Times[NodeId.Parse("node-5")]);
    }

    /// <summary>A stranger tries a secret at some nodes while the person tries one at the others.</summary>
    [Fact]
    public void Merge_AttemptsOfTwoDevicesAtOnce_AreTwoEvents()
    {
        ImmutableArray<HistoryEvent> found = EventMerge.Merge(
            [
                Log("node-1", Attempt(1.0, s_own)),
                Log("node-2", Attempt(1.1, s_foreign)),
                Log("node-3", Attempt(1.2, s_own)),
                Log("node-4", Attempt(1.3, s_foreign)),
            ],
            digest => digest.Span.SequenceEqual(s_own)
        );

        Assert.Equal([false, true], found.Select(e => e.IsFromThisDevice));
        Assert.All(found, e => Assert.Equal(2, e.Nodes.Length));
    }

    /// <summary>Its entries lie between those of the honest nodes, and must not keep these apart.</summary>
    [Fact]
    public void Merge_OneNodeInventsManyAttempts_TheOthersReportsAreStillOneEvent()
    {
        ImmutableArray<HistoryEvent> found = EventMerge.Merge([
            Log("node-1", Recovery(1.0)),
            Log("node-2", Recovery(1.1)),
            Log("node-3", Recovery(1.2)),
            Log("node-4", [.. Enumerable.Range(0, 30).Select(i => Attempt(0.95 + (i * 0.01), s_foreign))]),
        ]);

        Assert.Equal(30, found.Length);
        Assert.Equal(4, Assert.Single(found, e => e.Nodes.Length > 1).Nodes.Length);
    }

    /// <summary>
    /// After a refund, a client sends the same attempt_id again. A thief can also use an old one, so that guesses look like something else.
    /// </summary>
    /// <param name="entries">What a node logged, a minute apart: + for a charge, - for a refund, ! for a Confirm, ? for a Confirm after
    /// which one attempt still counts.</param>
    /// <param name="expected">The events, oldest first.</param>
    [Theory]
    [InlineData("+a -a", "")]
    [InlineData("+a -a +a", "Attempt@2")]
    [InlineData("+a -a +a !a", "Recovered@2")]
    [InlineData("+a !a +b !b +a", "Recovered@0 Recovered@2 Attempt@4")]
    [InlineData("+a +b !b +a", "Attempt@0 Recovered@1 Attempt@3")]
    [InlineData("+b +a ?b !a", "Recovered@0 Recovered@1")]
    [InlineData("+b +a ?b -a", "Recovered@0")]
    [InlineData("+a +a", "Attempt@1")] // The node's clock was ahead, and it repeats the entry with the right time.
    public void Merge_AttemptIdIsUsedAgain_EveryAttemptIsListedOnce(string entries, string expected)
    {
        var ids = "ab".ToDictionary(name => name, _ => AttemptId.Draw());
        AuditEntry[] log = [.. entries.Split(' ').Select((entry, minute) => Entry(entry[0], 60 * minute, ids[entry[1]]))];

        ImmutableArray<HistoryEvent> found = EventMerge.Merge([Log("node-1", [.. log.Reverse()])]);

        Assert.Equal(expected, string.Join(' ', found.Reverse().Select(e => $"{e.Kind}@{(e.Time - s_noon).TotalMinutes}")));
    }

    private static DateTimeOffset At(double seconds) => s_noon.AddMilliseconds(Math.Round(seconds * 1000));

    private static (NodeId, ImmutableArray<AuditEntry>) Log(string node, params AuditEntry[][] events) =>
        (NodeId.Parse(node), [.. events.SelectMany(entries => entries)]);

    private static AuditEntry[] Recovery(double seconds)
    {
        var attempt = AttemptId.Draw();
        return [Entry(AuditKind.Confirmed, seconds + 1, attempt, default), Entry(AuditKind.Charged, seconds, attempt, default)];
    }

    private static AuditEntry[] Attempt(double seconds, byte[] blinded) => [Entry(AuditKind.Charged, seconds, AttemptId.Draw(), blinded)];

    private static AuditEntry Entry(char kind, double seconds, AttemptId attempt) =>
        kind switch
        {
            '+' => Entry(AuditKind.Charged, seconds, attempt, default),
            '-' => Entry(AuditKind.Refunded, seconds, attempt, default),
            _ => Entry(AuditKind.Confirmed, seconds, attempt, default, used: kind == '?' ? 1u : 0),
        };

    private static AuditEntry Entry(AuditKind kind, double seconds, AttemptId attempt, ReadOnlyMemory<byte> blinded, uint used = 1) =>
        new(
            NodeId.Parse("node-1"),
            At(seconds).ToUnixTimeMilliseconds(),
            new AuditEvent(kind, s_record, 1, attempt, used),
            new byte[32],
            new byte[32],
            new byte[16],
            new AuditLinks(blinded, default, 0, default)
        );
}
