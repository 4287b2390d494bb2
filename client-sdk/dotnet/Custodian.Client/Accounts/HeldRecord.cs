using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Accounts;

/// <summary>A record that at least its threshold of its own participants show with the same header (protocol.md section 14).</summary>
internal sealed record HeldRecord(Header Header, ImmutableArray<ReportedRecord> Reports)
{
    internal bool IsActiveSomewhere => Reports.Any(s => s.State == Wire.RecordState.Active);

    internal bool IsOnlyPending => Reports.All(s => s.State == Wire.RecordState.Pending);

    /// <summary>
    /// The attempts left: the t-th highest count, so that fewer than t liars can neither announce a lockout nor hide one.
    /// </summary>
    internal int AttemptsLeft => Ranking.Highest(Reports.Select(s => s.AttemptsRemaining), Header.Threshold);

    /// <summary>How many attempts t nodes still allow after <see cref="AttemptsLeft"/>, one a day.</summary>
    internal int AttemptsLater =>
        Ranking.Highest(Reports.Select(s => s.AttemptsRemaining + s.AttemptsLater), Header.Threshold) - AttemptsLeft;

    /// <summary>How many participants would evaluate an attempt now.</summary>
    internal int Free => Reports.Count(s => s.IsFree);

    /// <summary>Whether those are enough to try a secret at it.</summary>
    internal bool CanBeTried => Free >= Header.Threshold;

    /// <summary>Whether it has attempts left, and too few nodes can evaluate one. That is no delay.</summary>
    internal bool IsUnavailable => AttemptsLeft > 0 && Reports.Count(s => s.IsAble) < Header.Threshold;

    /// <summary>How long until t participants have an attempt free; null when too few of those seen have one left at all.</summary>
    internal TimeSpan? Wait
    {
        get
        {
            TimeSpan[] waits = [.. Reports.Where(s => s.IsAble).Select(s => s.Wait).Order()];
            return AttemptsLeft > 0 ? waits.ElementAtOrDefault(Header.Threshold - 1) : null;
        }
    }

    /// <summary>The attempts that this client did not make, by node. Nodes without such attempts are left out.</summary>
    internal Dictionary<NodeId, int> ForeignAttempts => Reports.Where(r => r.Foreign > 0).ToDictionary(r => r.Node, r => r.Foreign);

    /// <summary>
    /// Whether as many nodes show it as the set's threshold. Fewer could have made it up, if the set still takes records with a lower one.
    /// </summary>
    internal bool IsCredible(int threshold) => Reports.Length >= threshold;

    internal bool IsSameAs(HeldRecord other) => Header.IsSameAs(other.Header);
}

/// <summary>Counting so that a minority of liars does not decide.</summary>
internal static class Ranking
{
    /// <summary>The <paramref name="rank"/>-th highest value, 1 being the highest; 0 when there are fewer values.</summary>
    internal static T Highest<T>(IEnumerable<T> values, int rank)
        where T : struct => values.OrderDescending().ElementAtOrDefault(rank - 1);
}
