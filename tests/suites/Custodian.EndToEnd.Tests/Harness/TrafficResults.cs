namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>An operation of a subject.</summary>
internal enum TrafficOperation
{
    Enrol,
    Recover,
    Check,
    ChangeSecret,
    Verify,
}

/// <summary>The outcome of an operation.</summary>
internal enum TrafficOutcome
{
    /// <summary>It succeeded with the right result.</summary>
    Done,

    /// <summary>It failed without breaking a guarantee: too few nodes, a refusal, or no free attempt now.</summary>
    Refused,

    /// <summary>A guaranteed key is lost: there is no record, or none of the possible secrets works.</summary>
    Lost,

    /// <summary>A wrong key came back.</summary>
    Wrong,

    /// <summary>The client threw an exception that it does not document.</summary>
    Broken,
}

/// <summary>The result of one operation.</summary>
/// <param name="Subject">The subject that ran it.</param>
/// <param name="Why">The exception's type and message; null if it succeeded.</param>
/// <param name="Started">The start, measured from the start of the traffic.</param>
/// <param name="Took">How long the caller waited.</param>
internal sealed record TrafficResult(
    string Subject,
    TrafficOperation Operation,
    TrafficOutcome Outcome,
    string? Why,
    TimeSpan Started,
    TimeSpan Took
);

/// <summary>The results of all operations.</summary>
internal sealed record TrafficReport(IReadOnlyList<TrafficResult> Results)
{
    internal int Lost => Of(TrafficOutcome.Lost);

    internal int Wrong => Of(TrafficOutcome.Wrong);

    internal int Refused => Of(TrafficOutcome.Refused);

    internal int Done => Of(TrafficOutcome.Done);

    internal int Broken => Of(TrafficOutcome.Broken);

    /// <summary>The number of operations of this kind with this outcome.</summary>
    internal int Count(TrafficOperation operation, TrafficOutcome outcome) =>
        Results.Count(r => r.Operation == operation && r.Outcome == outcome);

    /// <summary>The longest wait of this share of the successful operations, counted from the fastest one; null if there is none.</summary>
    internal TimeSpan? Percentile(TrafficOperation operation, double share)
    {
        TimeSpan[] times =
        [
            .. Results.Where(r => r.Operation == operation && r.Outcome == TrafficOutcome.Done).Select(r => r.Took).Order(),
        ];
        return times.Length == 0 ? null : times[Math.Min(times.Length - 1, (int)(share * times.Length))];
    }

    /// <summary>One line for each kind and outcome, then one for each failure.</summary>
    public override string ToString() =>
        string.Join(
            '\n',
            [
                .. Results
                    .GroupBy(r => (r.Operation, r.Outcome))
                    .OrderBy(g => g.Key)
                    .Select(g => $"{g.Key.Operation} {g.Key.Outcome}: {g.Count()}"),
                .. Results
                    .Where(r => r.Outcome != TrafficOutcome.Done)
                    .Select(r =>
                        $"  {r.Started.TotalSeconds:0.0} s {r.Subject} {r.Operation} {r.Outcome} after {r.Took.TotalSeconds:0.00} s: {r.Why}"
                    ),
            ]
        );

    private int Of(TrafficOutcome outcome) => Results.Count(r => r.Outcome == outcome);
}
