using System.Collections.Immutable;
using Custodian.Client;
using Custodian.Client.Accounts;
using RecordState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>An account as the browser's client sees it: account-view.ts and choice.ts of client-sdk/web/sdk/src/custody/account.</summary>
internal sealed class BrowserView
{
    private readonly ImmutableArray<NodeView> _answers;
    private readonly Lazy<ImmutableArray<HeldRecord>> _toTry;

    internal BrowserView(CustodianSet set, ImmutableArray<NodeView> answers)
    {
        (Set, _answers) = (set, answers);
        ILookup<bool, HeldRecord> byCounting = RecordChoice
            .Shown(answers)
            .OrderByDescending(r => r.Header.Generation)
            .ThenBy(r => Convert.ToHexString(r.Header.Hash.Span), StringComparer.Ordinal)
            .ToLookup(r => !NamesUnknownNode(r) || r.Reports.Length >= set.MinThreshold);
        Records = [.. byCounting[true]];
        Strays = [.. byCounting[false].SelectMany(r => r.Reports).Select(s => s.Node).Distinct()];
        Nodes = [.. answers.Select(n => n with { Live = n.Live.RemoveAll(s => Find(s.Header) is null) })];
        _toTry = new(InOrderOfTries);
    }

    internal CustodianSet Set { get; }

    /// <summary>See <see cref="ClientRules.NeedsEveryLink"/>.</summary>
    internal bool NeedsEveryLink { get; init; }

    /// <summary>The newest record comes first.</summary>
    internal ImmutableArray<HeldRecord> Records { get; }

    internal ImmutableArray<NodeView> Nodes { get; }

    /// <summary>The nodes that show a record which the view leaves out, because it names an unknown node.</summary>
    internal ImmutableArray<NodeId> Strays { get; }

    internal ImmutableArray<HeldRecord> ToTry => _toTry.Value;

    internal IEnumerable<NodeId> Present => Set.Participants.Select(n => n.Id);

    internal IEnumerable<NodeId> Takers => Present.Where(n => !IsSilent(n) && !Strays.Contains(n));

    internal int Silent => Set.Nodes.Count(n => IsSilent(n.Id));

    internal bool CouldHideWholeRecord => Silent + Strays.Length >= Set.MinThreshold;

    internal ulong NextGeneration => Nodes.Select(n => n.HighestClaim).DefaultIfEmpty().Max() + 1;

    internal static bool IsOnlyPending(HeldRecord record) => record.Reports.All(s => s.State == RecordState.Pending);

    internal Standing StandingOf(NodeId node) =>
        Set.TryGetNode(node, out CustodianNode? entry) ? (entry.Retired ? Standing.Retired : Standing.Present)
        : Set.IsGone(node) ? Standing.Gone
        : Standing.Unknown;

    internal bool IsSilent(NodeId node) => !_answers.Any(n => n.Node == node);

    internal bool NamesUnknownNode(HeldRecord record) => record.Header.Participants.Any(p => StandingOf(p.Node) == Standing.Unknown);

    internal bool IsHeld(HeldRecord record) =>
        record.Reports.Length >= Math.Max(record.Header.Threshold, NamesUnknownNode(record) ? Set.Threshold : 0);

    internal bool IsCredible(HeldRecord record) => record.Reports.Length >= Set.Threshold;

    internal bool CouldBeHeld(HeldRecord record) => IsCompletedBy(record, node => IsSilent(node) && !Set.IsGone(node));

    internal bool CouldBeHeldWithGone(HeldRecord record) => IsCompletedBy(record, IsSilent);

    internal HeldRecord? Find(Header header) => Records.FirstOrDefault(r => r.Header.IsSameAs(header));

    internal ImmutableArray<ReportedRecord> LiveAt(NodeId node) => Nodes.FirstOrDefault(n => n.Node == node)?.Live ?? [];

    /// <summary>All records but this one.</summary>
    internal IEnumerable<HeldRecord> Beside(Header? record) => Records.Where(r => record is null || !r.Header.IsSameAs(record));

    internal ImmutableArray<NodeId> Showing(Header record, RecordState state) =>
        [.. (Find(record)?.Reports ?? []).Where(s => s.State == state).Select(s => s.Node)];

    /// <summary>The record in effect; null if none is held.</summary>
    internal HeldRecord? Chosen()
    {
        ImmutableArray<HeldRecord> held = [.. Records.Where(IsHeld)];
        ImmutableArray<HeldRecord> eligible = held.Any(r => IsCredible(r) && r.IsActiveSomewhere) ? [.. held.Where(IsCredible)] : held;
        ReplacementChain chain = new(eligible);
        return eligible
            .OrderByDescending(r => r.IsActiveSomewhere)
            .FirstOrDefault(r => eligible.Where(o => o.Header.Generation < r.Header.Generation).All(older => chain.Replaces(r, older)));
    }

    private static bool IsCompletedBy(HeldRecord record, Func<NodeId, bool> mayHold) =>
        record.Reports.Length + record.Header.Participants.Count(p => mayHold(p.Node)) >= record.Header.Threshold;

    private bool HasOvertaken(HeldRecord newer, HeldRecord older)
    {
        bool isReplaced = !NeedsEveryLink && older.Reports.Any(s => s.State == RecordState.Superseded);
        return newer.Header.Generation > older.Header.Generation && (isReplaced || (newer.IsActiveSomewhere && !older.IsActiveSomewhere));
    }

    private ImmutableArray<HeldRecord> InOrderOfTries()
    {
        ImmutableArray<HeldRecord> held = [.. Records.Where(IsHeld)];
        ReplacementChain chain = new(held);
        HeldRecord? chosen = Chosen();
        return
        [
            .. held.OrderByDescending(IsCredible)
                .ThenByDescending(r => chosen is not null && (chain.Replaces(r, chosen) || HasOvertaken(r, chosen)))
                .ThenByDescending(r => r == chosen),
        ];
    }
}
