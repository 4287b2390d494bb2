using Custodian.Client.Accounts;

namespace Custodian.Client.Sheets;

/// <summary>The owner's rules of sheets.md section 7, over the nodes' answers to Sheets. Pure.</summary>
/// <param name="set">The set, under its own name.</param>
/// <param name="answers">The nodes that gave a usable answer. All others are silent.</param>
internal sealed class OwnerView(CustodianSet set, IReadOnlyDictionary<NodeId, NodeSheets> answers)
{
    private static readonly TimeSpan s_timeToFinish = TimeSpan.FromMinutes(15);

    internal ImmutableArray<NodeId> Silent => [.. Nodes.Where(node => !answers.ContainsKey(node))];

    internal TimeSpan ShortestWait =>
        set.Participants.Max(node => answers.GetValueOrDefault(node.Id)?.ShortestWait) ?? TimeSpan.FromDays(1);

    internal int? FreeNumber =>
        Enumerable
            .Range(1, SetId.MaxSheets)
            .Where(number => set.Id.Sheet(number) is { } name && !Accounts.Any(account => account.Set == name && account.IsTaken))
            .Cast<int?>()
            .FirstOrDefault();

    /// <summary>The <c>.sheet-N</c> names that some node shows.</summary>
    internal IEnumerable<SetId> Names => Accounts.Select(account => account.Set).Distinct();

    private IEnumerable<NodeId> Nodes => set.Nodes.Select(node => node.Id);

    private IEnumerable<SheetAccount> Accounts => Nodes.SelectMany(node => answers.GetValueOrDefault(node)?.Accounts ?? []);

    private IEnumerable<ShownSheet> Shown => Accounts.SelectMany(account => account.Shown);

    /// <summary>
    /// Whether a sheet is the rest of a making or a deletion that was interrupted, and no device can still be at it.
    /// </summary>
    internal static bool IsUnfinished(SheetSummary sheet, DateTimeOffset now) => sheet.IsRemnant && now - sheet.Created > s_timeToFinish;

    /// <summary>The generation of a new sheet under this name.</summary>
    internal ulong NextGeneration(SetId name) =>
        GenerationChoice
            .Choose(
                [.. answers.Select(a => (a.Key, a.Value.Accounts.FirstOrDefault(s => s.Set == name)?.HighestClaim ?? 0))],
                set.Threshold
            )
            .Next;

    /// <summary>The sheets to list, by number. Under one number, the live sheet that most nodes show comes first.</summary>
    /// <param name="holdsKey">Tells whether a sheet holds the caller's key, or gives null if the caller has none.</param>
    /// <param name="key">That key, which reads the labels.</param>
    internal SheetSummary[] Summarise(Func<ShownSheet, bool?> holdsKey, ReadOnlySpan<byte> key = default)
    {
        ShownSheet[][] live = [.. ShownSheet.ByHeader(Shown)];
        var tombstones = Shown.Where(s => s.Header is null).ToLookup(Identity);
        IEnumerable<SheetSummary> deleted = tombstones
            .Where(same => same.Any(s => s.WasEvaluated) && !live.Any(sheet => Identity(sheet[0]) == same.Key))
            .Select(same => Summarise([], [.. same], holdsKey(same.First())));
        SheetSummary[] sheets = [.. live.Select(same => Summarise(same, [.. tombstones[Identity(same[0])]], holdsKey(same[0])))];
        foreach (SheetSummary sheet in sheets)
        {
            sheet.ReadLabel(key);
        }

        bool wasAnyDeleted = tombstones.Any(same => holdsKey(same.First()) == true);
        Array.ForEach(sheets, sheet => sheet.Successor = SuccessorRule.Find(sheet, sheets, wasAnyDeleted));
        return [.. sheets.Concat(deleted).OrderBy(sheet => sheet.Number).ThenByDescending(sheet => sheet.AtNodes.Count)];
    }

    /// <summary>
    /// Whether so many nodes say that a sheet is stopped or deleted that the vault should drop its pass. False for another set's.
    /// </summary>
    internal bool VoidsPass(SetId sheetSet, RecordId record)
    {
        ShownSheet[] traces = [.. Shown.Where(s => s.Set == sheetSet && s.Record == record)];
        if (sheetSet.SheetOf != set.Id || traces.DistinctBy(s => s.Node).Count() < set.MinThreshold)
        {
            // These few may lie, while the sheet works at nodes that only a newer set file names.
            return false;
        }

        if (traces.Any(s => !s.UnknownIn(set).IsEmpty))
        {
            return false;
        }

        // A later version may have made a header that this one refuses.
        int working =
            traces.Count(s => s.State is not (SheetState.Stopped or SheetState.Deleted))
            + Accounts.Count(a => a.Set == sheetSet && a.Refusal is not null && (a.RefusedRecord ?? record) == record);

        // A node may have been declared gone by mistake.
        int unheard = Silent.Length + traces.Max(s => s.Participants.Count(set.IsGone));
        int threshold = traces.Min(s => s.Header?.Threshold) ?? set.MinThreshold;

        // Liars alone cannot say that the sheet has ended. And it must be closed even if every unheard node still has it.
        bool isVouchedFor = answers.Count - working >= set.Threshold;
        bool mayStillOpen = working + unheard >= threshold;
        return isVouchedFor && !mayStillOpen;
    }

    private static (SetId, RecordId, Google.Protobuf.ByteString) Identity(ShownSheet sheet) => (sheet.Set, sheet.Record, sheet.Commitment);

    private static DateTimeOffset? TimeOf(long? ms) => ms > 0 ? UnixTime.FromMs(ms.Value) : null;

    private static SheetState StateOf(ShownSheet[] live, bool isAnySilent) =>
        live.Length == 0 ? SheetState.Deleted
        : live.Any(s => s.State == SheetState.Open) ? SheetState.Open
        : live.Any(s => s.State == SheetState.Waiting) ? SheetState.Waiting
        : live.All(s => s.State == SheetState.Stopped) && !isAnySilent ? SheetState.Stopped
        : SheetState.Idle;

    private SheetSummary Summarise(ShownSheet[] live, ShownSheet[] tombstones, bool? holdsKey)
    {
        ShownSheet[] all = [.. live, .. tombstones];
        Header? header = all[0].Header;
        NodeId[] inSet = [.. Nodes.Where(node => header?.TryGetIndex(node, out _) == true)];
        ImmutableArray<NodeId> silent = [.. inSet.Where(node => !answers.ContainsKey(node))];
        ImmutableArray<NodeId> missing = [.. inSet.Except(silent).Except(live.Select(s => s.Node))];
        ImmutableArray<NodeId> unknown = all[0].UnknownIn(set);
        SheetState state = StateOf(live, isAnySilent: !silent.IsEmpty || !unknown.IsEmpty);
        int? margin = live.Length + silent.Length + unknown.Length - header?.Threshold;
        int gone = all[0].Participants.Count(set.IsGone);
        bool isLostEvenWithGone = margin + gone < 0;
        bool hasLeaver = gone > 0 || set.Nodes.Any(node => node.Retired && inSet.Contains(node.Id));
        int working = live.Count(s => s.State != SheetState.Stopped);
        int mayGive = working + silent.Length + unknown.Length;

        // After the set's threshold has risen, fewer nodes than that may hold a sheet. Their word counts if no node could contradict it.
        bool isDisputed = Shown.Count(s => s.Set == all[0].Set && s.Record == all[0].Record) > live.Length;
        bool isUnanimous = !isDisputed && set.Participants.All(node => answers.ContainsKey(node.Id));
        return new SheetSummary(all[0])
        {
            State = state,
            Claimed = live.Where(s => s.State is SheetState.Waiting or SheetState.Open).Min(s => TimeOf(s.Status.ClaimedUnixMs)),
            Opens = state == SheetState.Waiting ? live.Where(s => s.State == state).Min(s => s.Until) : null,
            Closes = state == SheetState.Open ? live.Where(s => s.State == state).Max(s => s.Until) : null,
            OpenedByHolder = all.Max(s => TimeOf(s.Status.TokenEvaluatedUnixMs)),
            OpenedByLogin = all.Max(s => TimeOf(s.Status.LoginEvaluatedUnixMs)),
            AtNodes = live.ToImmutableDictionary(s => s.Node, s => s.State),
            MissingAt = missing,
            Silent = silent,
            UnknownNodes = unknown,
            Margin = margin,
            // Only a tombstone proves a deletion: a silent node may have the sheet, and so may a node whose database is behind.
            IsDeletedInEffect = missing.Count(node => tombstones.Any(s => s.Node == node)) >= header?.Threshold,
            // If the sheet names an unknown node, this device's set file may be the older one, and the sheet may work.
            IsRemnant = isLostEvenWithGone && unknown.IsEmpty,
            // An unknown participant is no reason. A device with an old set file would replace a good sheet with a worse one.
            ShouldBeReplaced = hasLeaver || (!missing.IsEmpty && margin <= 1),
            HoldsKey = holdsKey,
            DeservesPass = holdsKey == true && working >= header?.Threshold && (working >= set.Threshold || isUnanimous),
            // One node can show a real sheet with another pass. That is no reason to warn.
            NeedsPass = holdsKey == true && live.Length >= set.MinThreshold && mayGive >= header?.Threshold,
        };
    }
}
