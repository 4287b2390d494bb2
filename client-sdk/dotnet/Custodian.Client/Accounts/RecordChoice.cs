namespace Custodian.Client.Accounts;

/// <summary>
/// Which record to use (protocol.md section 14). Pure: what the nodes show in, the record out.
/// </summary>
/// <param name="Chosen">The record; null when none is held.</param>
/// <param name="Others">The other held records, newest first: a change may have been interrupted.</param>
internal sealed record RecordChoice(HeldRecord? Chosen, ImmutableArray<HeldRecord> Others)
{
    /// <summary>The chosen record, then the others.</summary>
    internal IEnumerable<HeldRecord> All => Chosen is null ? Others : Others.Prepend(Chosen);

    /// <summary>
    /// Chooses among the held records. Records that a node reports ACTIVE come first, and among these the highest generation. But a record
    /// is chosen over an older held one only if the older record's owner signed the replacement.
    /// </summary>
    /// <param name="views">What the nodes show.</param>
    /// <param name="threshold">The set's threshold. If it was raised, fewer liars can make up a record with the former one. Such a record
    /// must not win over the real one.</param>
    /// <param name="counts">Tells whether a held record counts; null if all do.</param>
    internal static RecordChoice Choose(IReadOnlyCollection<NodeView> views, int threshold, Func<HeldRecord, bool>? counts = null)
    {
        ImmutableArray<HeldRecord> held = [.. Held(views).Where(r => counts?.Invoke(r) != false)];
        ImmutableArray<HeldRecord> credible = [.. held.Where(r => r.IsCredible(threshold))];
        ImmutableArray<HeldRecord> eligible = credible.Any(r => r.IsActiveSomewhere) ? credible : held;
        ReplacementChain replacements = new(eligible);
        HeldRecord? chosen = eligible
            .OrderByDescending(r => r.IsActiveSomewhere)
            .ThenByDescending(r => r.Header.Generation)
            .ThenBy(r => Convert.ToHexString(r.Header.Hash.Span), StringComparer.Ordinal)
            .FirstOrDefault(candidate =>
                eligible.Where(older => IsOlder(older, candidate)).All(older => replacements.Replaces(candidate, older))
            );
        return new RecordChoice(chosen, [.. held.Where(r => r != chosen).OrderByDescending(r => r.Header.Generation)]);
    }

    /// <summary>Every record that is held.</summary>
    internal static ImmutableArray<HeldRecord> Held(IReadOnlyCollection<NodeView> views) =>
        [.. Shown(views).Where(r => r.Reports.Length >= r.Header.Threshold)];

    /// <summary>Every record that a node shows, held or not. Two headers with one record_id count as two records.</summary>
    internal static ImmutableArray<HeldRecord> Shown(IReadOnlyCollection<NodeView> views) =>
        [
            .. views
                .SelectMany(v => v.Live)
                .GroupBy(s => Convert.ToHexString(s.Header.Hash.Span))
                .Select(group => new HeldRecord(group.First().Header, [.. group])),
        ];

    /// <summary>
    /// The nodes that show another header for a held record. A client makes one header for a record, so these nodes made theirs up. If two
    /// headers with one record_id are held, nobody can tell which one is false. Call this when every node has answered or failed.
    /// </summary>
    internal static ImmutableArray<NodeId> Contradicting(IReadOnlyCollection<NodeView> views)
    {
        HeldRecord[] single = [.. Held(views).GroupBy(r => r.Header.RecordId).Where(g => g.Count() == 1).SelectMany(g => g)];
        return
        [
            .. views
                .Where(v => v.Live.Any(s => single.Any(r => r.Header.RecordId == s.Record && !r.Header.IsSameAs(s.Header))))
                .Select(v => v.Node),
        ];
    }

    private static bool IsOlder(HeldRecord older, HeldRecord candidate) => older.Header.Generation < candidate.Header.Generation;
}
