namespace Custodian.Client.History;

/// <summary>The attempts that a node counts at one record, while its entries are read from the oldest to the newest.</summary>
internal sealed class CountedAttempts
{
    private readonly List<(AttemptId Attempt, int Place)> _attempts = [];

    /// <param name="attempt">The attempt.</param>
    /// <param name="place">Where its report is.</param>
    internal void Add(AttemptId attempt, int place)
    {
        _attempts.Add((attempt, place));

        // Only a faulty node counts more. Searching them would take ever longer.
        KeepNewest(Limits.MaxAttempts);
    }

    /// <summary>Takes an attempt out. Returns the place of its report, or null if it does not count now.</summary>
    internal int? Take(AttemptId attempt)
    {
        int index = _attempts.FindIndex(a => a.Attempt == attempt);
        if (index < 0)
        {
            return null;
        }

        int place = _attempts[index].Place;
        _attempts.RemoveAt(index);
        return place;
    }

    /// <summary>Forgets the oldest. A Confirm ends all attempts, or only those before the confirmed one, and logs how many are left.</summary>
    internal void KeepNewest(long count) => _attempts.RemoveRange(0, (int)Math.Max(0, _attempts.Count - count));
}
