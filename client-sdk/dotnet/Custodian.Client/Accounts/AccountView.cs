using Custodian.Client.Operations;
using WireState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Client.Accounts;

/// <summary>
/// The account as the nodes show it, and the record to use. Nodes with a faulty answer are left out.
/// Immutable.
/// </summary>
internal sealed record AccountView
{
    internal required ImmutableArray<NodeView> Nodes { get; init; }

    /// <summary>
    /// The nodes that have closed for good, according to the set file. They are never asked. Unlike silent nodes, they are assumed to hold
    /// nothing.
    /// </summary>
    internal ImmutableArray<NodeId> Gone { get; init; } = [];

    /// <summary>
    /// The whole answers of the nodes that show a record with an unknown participant, if fewer than <see cref="MinThreshold"/> show it. One
    /// liar could invent that record, so <see cref="Nodes"/> leaves it out. It could also be real, so no change touches these nodes.
    /// </summary>
    internal ImmutableArray<NodeView> Strays { get; init; } = [];

    /// <summary>The nodes that the records in <see cref="Nodes"/> name as participants, and that are missing from the set file.</summary>
    internal ImmutableArray<NodeId> Unknown => [.. RecordChoice.Shown(Nodes).SelectMany(r => UnknownIn(r.Header)).Distinct().Order()];

    /// <summary>Whether the set may be false, and with it <see cref="Gone"/> and the answers of nodes that it has moved.</summary>
    internal bool IsSetUnconfirmed { get; init; }

    /// <summary>Whether enough nodes could hold a record that is not in the view.</summary>
    internal bool CouldHideWholeRecord => Outcomes.Keys.Count(node => IsSilent(node) || IsStray(node)) >= MinThreshold;

    internal required RecordChoice Choice { get; init; }

    internal required GenerationChoice Generation { get; init; }

    private static NodeOutcome AnotherHeader => NodeOutcome.Faulty("it shows another header than the others for the same record");

    private static NodeOutcome FarAbove => NodeOutcome.Faulty("it claims a generation far above the others'");

    /// <summary>
    /// Every record that enough nodes hold, in the order in which a secret is tried. Records that pass <see cref="IsCredible"/> come first,
    /// led by the chosen record. Otherwise a few lying nodes could use up every try, and the device's memory, with invented records.
    /// </summary>
    internal required ImmutableArray<HeldRecord> ToTry { get; init; }

    /// <summary>
    /// The record at which the next secret is tried: the record with the shortest wait. If no record can be tried, it is the chosen record.
    /// Null if no record is held.
    /// </summary>
    internal HeldRecord? Next => ToTry.Where(r => r.Wait is not null).MinBy(r => r.Wait) ?? Choice.Chosen;

    /// <summary>The set's threshold.</summary>
    internal required int Threshold { get; init; }

    /// <summary>
    /// The lowest threshold that the set ever had. Fewer silent nodes than this cannot hold a recoverable record by themselves.
    /// </summary>
    internal required int MinThreshold { get; init; }

    /// <summary>The outcome of Describe at each node of the set.</summary>
    internal required ImmutableDictionary<NodeId, NodeOutcome> Outcomes { get; init; }

    /// <summary>
    /// Reads the answers so far. Pure. Nodes are not compared with each other yet, because more answers may come.
    /// </summary>
    internal static AccountView Of(CustodianSet set, IReadOnlyDictionary<NodeId, NodeView> views, OutcomeTable outcomes)
    {
        var fared = set.Nodes.ToImmutableDictionary(n => n.Id, n => outcomes[n.Id]);
        ImmutableArray<NodeView> whole =
        [
            .. views.Values.Where(v => fared[v.Node].Condition == NodeCondition.Answered).OrderBy(v => v.Node),
        ];
        HeldRecord[] foreign = [.. RecordChoice.Shown(whole).Where(r => Lacked(r.Header).Any())];
        HeldRecord[] leftOut = [.. foreign.Where(r => r.Reports.Length < set.MinThreshold)];
        ImmutableArray<NodeView> answered = [.. whole.Select(v => v with { Live = v.Live.RemoveAll(IsLeftOut) })];
        foreach (ReportedRecord report in foreign.SelectMany(r => r.Reports))
        {
            fared = fared.SetItem(report.Node, NodeOutcome.OutdatedSet(Lacked(report.Header).First()));
        }

        // A record that names nodes outside the set file can be chosen only if the set's threshold of nodes show it. So lying nodes gain
        // nothing by inventing participants.
        RecordChoice choice = RecordChoice.Choose(answered, set.Threshold, r => r.IsCredible(set.Threshold) || !foreign.Any(r.IsSameAs));
        return new AccountView
        {
            Nodes = answered,
            Gone = [.. set.Gone.Select(n => n.Id)],
            Strays = [.. whole.Where(v => v.Live.Any(IsLeftOut))],
            Choice = choice,
            ToTry = [.. choice.All.OrderByDescending(r => r.IsCredible(set.Threshold))],
            Generation = GenerationChoice.Choose([.. answered.Select(v => (v.Node, v.HighestClaim))], set.Threshold),
            Threshold = set.Threshold,
            MinThreshold = set.MinThreshold,
            Outcomes = fared,
        };

        IEnumerable<NodeId> Lacked(Header header) =>
            header.Participants.Select(p => p.Node).Where(node => !set.TryGetNode(node, out _) && !set.IsGone(node));

        bool IsLeftOut(ReportedRecord report) => leftOut.Any(r => r.Header.IsSameAs(report.Header));
    }

    /// <summary>
    /// Also marks nodes as faulty that the other answers contradict. Call it when every node has answered or failed. <see cref="Nodes"/>
    /// keeps their answers, because liars may have outvoted an honest node.
    /// </summary>
    internal AccountView Judged()
    {
        var outcomes = Outcomes.SetItems(RecordChoice.Contradicting(WithStrays().Nodes).Select(n => KeyValuePair.Create(n, AnotherHeader)));
        bool allSpoke = Nodes.Length == Outcomes.Count;
        return this with
        {
            Outcomes = allSpoke ? outcomes.SetItems(Generation.Faulty.Select(n => KeyValuePair.Create(n, FarAbove))) : outcomes,
        };
    }

    /// <summary>
    /// A copy of the view that includes the records of <see cref="Strays"/>, because a deletion that the user asks for must reach them too.
    /// </summary>
    internal AccountView WithStrays() => this with { Nodes = [.. Nodes.Select(v => Strays.FirstOrDefault(s => s.Node == v.Node) ?? v)] };

    internal bool IsStray(NodeId node) => Strays.Any(v => v.Node == node);

    /// <summary>A record's participants that the set lacks. They count as silent.</summary>
    internal IEnumerable<NodeId> UnknownIn(Header record) => record.Participants.Select(p => p.Node).Except(Outcomes.Keys).Except(Gone);

    internal IEnumerable<NodeId> GoneIn(Header record) => record.Participants.Select(p => p.Node).Intersect(Gone);

    /// <summary>The nodes at which a record has no attempt left.</summary>
    internal ImmutableArray<NodeId> ExhaustedAt(Header record) =>
        [.. Nodes.Where(v => v.Live.Any(s => s.Header.IsSameAs(record) && s.AttemptsRemaining == 0)).Select(v => v.Node)];

    /// <summary>The same record with the reports of this view; null if too few nodes show it here.</summary>
    internal HeldRecord? Find(HeldRecord record) => ToTry.FirstOrDefault(r => r.IsSameAs(record));

    /// <summary>
    /// Whether the set's threshold of nodes show a record. At least one of them is then honest, so the record is not invented.
    /// </summary>
    internal bool IsCredible(HeldRecord record) => record.IsCredible(Threshold);

    /// <summary>
    /// Whether a record is exhausted, whatever the silent nodes say: its participants that have an attempt left and those that are silent
    /// are too few together.
    /// </summary>
    internal bool IsExhausted(HeldRecord record) =>
        record.Header.Participants.Count(p => IsSilent(p.Node) || record.Reports.Any(s => s.Node == p.Node && s.AttemptsRemaining > 0))
        < record.Header.Threshold;

    /// <summary>
    /// The present nodes that answered, and show neither the record nor a newer activated record. Such a node was reinstalled, was down
    /// when the record was made, or has joined the set since.
    /// </summary>
    internal ImmutableArray<NodeId> Lacking(CustodianSet set, Header record) =>
        [
            .. Nodes
                .Where(v => set.Participants.Any(n => n.Id == v.Node))
                .Where(v =>
                    !v.Live.Any(s => s.Header.IsSameAs(record) || (s.State != WireState.Pending && s.Header.Generation > record.Generation))
                )
                .Select(v => v.Node),
        ];

    /// <summary>The answer of a node; null if it has not answered, or if its answer was faulty by itself.</summary>
    internal NodeView? At(NodeId node) => Nodes.FirstOrDefault(v => v.Node == node);

    /// <summary>
    /// Whether silent nodes can change neither the choice of the record nor whether an attempt can be made now.
    /// </summary>
    internal bool IsSettled() => !CouldHideARecord() && (Choice.Chosen is null || IsUsable());

    /// <summary>
    /// Whether a record can be used now. Silent nodes could at most hold a newer one.
    /// </summary>
    internal bool IsUsable() =>
        Choice.Chosen is { } chosen
        && !RecordChoice.Shown(Nodes).Any(IsInDoubt)
        && (chosen.CanBeTried || ToTry.All(r => r.CanBeTried || r.Free + Silent(r.Header) < r.Header.Threshold));

    /// <summary>
    /// Whether silent nodes, retired ones included, could hold a record that nobody has shown at enough nodes. It could be the newest.
    /// </summary>
    internal bool CouldHideARecord() => CouldHideWholeRecord || RecordChoice.Shown(Nodes).Any(IsInDoubt);

    /// <summary>How many of a record's participants gave no usable answer.</summary>
    internal int Silent(Header header) => header.Participants.Count(p => IsSilent(p.Node));

    /// <summary>Whether a threshold of nodes would hold a record if every silent participant had it.</summary>
    internal bool CouldBeHeld(HeldRecord record) => MayHold(record) >= record.Header.Threshold;

    /// <summary>
    /// Like <see cref="CouldBeHeld"/>, but also counts the participants that the set file calls gone, because that entry may be a mistake.
    /// </summary>
    internal bool CouldBeHeldWithGone(HeldRecord record) => MayHold(record) + GoneIn(record.Header).Count() >= record.Header.Threshold;

    /// <summary>
    /// How many participants show the record or are silent. A node counts once, also if it shows the record and was then found faulty.
    /// </summary>
    private int MayHold(HeldRecord record) =>
        record.Header.Participants.Count(p => IsSilent(p.Node) || record.Reports.Any(s => s.Node == p.Node));

    /// <summary>Whether a node gave no usable answer, and may hold something.</summary>
    internal bool IsSilent(NodeId node) => !Gone.Contains(node) && Outcomes.GetValueOrDefault(node)?.HasAnswered != true;

    private bool IsInDoubt(HeldRecord record) => Find(record) is null && CouldBeHeld(record);
}
