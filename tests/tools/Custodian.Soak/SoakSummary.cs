using System.Globalization;
using System.Text.Json;
using Custodian.EndToEnd.Tests.Harness;
using Custodian.Testing;

namespace Custodian.Soak;

/// <summary>The results of a soak test.</summary>
/// <param name="Report">Every operation that ran while faults happened.</param>
/// <param name="Kept">The final recoveries of all guaranteed keys.</param>
/// <param name="Faults">How many times each fault was caused.</param>
/// <param name="Took">The total duration.</param>
internal sealed record SoakSummary(TrafficReport Report, TrafficReport Kept, IReadOnlyDictionary<string, int> Faults, TimeSpan Took)
{
    private const int MostExamples = 20;

    /// <summary>The number of people who had a guaranteed key.</summary>
    internal required int Promised { get; init; }

    /// <summary>The number of enrolments, and of recoveries, that must have succeeded while faults happened.</summary>
    internal required int Least { get; init; }

    /// <summary>The warnings and errors in the nodes' logs.</summary>
    internal required IReadOnlyList<string> Complaints { get; init; }

    /// <summary>Whether the test ended because enrolments or recoveries had stopped succeeding.</summary>
    internal required bool IsStuck { get; init; }

    /// <summary>
    /// True if no key was lost, no result was wrong, every exception was documented, every guaranteed key was recovered, and enough
    /// operations succeeded.
    /// </summary>
    internal bool IsSound => IsEnough && IsKept;

    private int Enrolled => Report.Count(TrafficOperation.Enrol, TrafficOutcome.Done);

    private int Recovered => Report.Count(TrafficOperation.Recover, TrafficOutcome.Done);

    private bool IsEnough => !IsStuck && Enrolled >= Least && Recovered >= Least;

    private bool IsKept =>
        Report is { Lost: 0, Wrong: 0, Broken: 0 } && Kept is { Lost: 0, Wrong: 0, Broken: 0, Refused: 0 } && Kept.Done == Promised;

    internal void Write(TextWriter text)
    {
        text.WriteLine();
        text.WriteLine("| operation | done | refused | lost | wrong | broken | p50 ms | p99 ms |");
        text.WriteLine("|---|---|---|---|---|---|---|---|");
        foreach (TrafficOperation operation in Enum.GetValues<TrafficOperation>())
        {
            text.WriteLine(Line(operation, operation == TrafficOperation.Verify ? Kept : Report));
        }

        text.WriteLine();
        text.WriteLine(
            $"faults     {string.Join(", ", Faults.OrderBy(f => f.Key, StringComparer.Ordinal).Select(f => $"{f.Value} {f.Key}"))}"
        );
        text.WriteLine($"promised   {Promised} keys, {Kept.Done} recovered at the end");
        text.WriteLine(
            $"done       {Enrolled} enrolments and {Recovered} recoveries while faults happened; at least {Least} of each are needed"
        );
        text.WriteLine($"time       {Took.TotalSeconds:0} s, seed {Effort.Seed}");
        WriteRefusals(text);
        WriteComplaints(text);
        WriteExamples(text);
        text.WriteLine(
            IsSound ? "sound: nothing was lost, nothing was wrong"
            : !IsKept ? "NOT SOUND"
            : IsStuck ? "NOT SOUND: enrolments or recoveries stopped succeeding"
            : "NOT SOUND: it was ended before enough operations had succeeded"
        );
    }

    private static string Line(TrafficOperation operation, TrafficReport report)
    {
        int Count(TrafficOutcome outcome) => report.Count(operation, outcome);
        string Milliseconds(double share) =>
            report.Percentile(operation, share)?.TotalMilliseconds.ToString("0", CultureInfo.InvariantCulture) ?? "";
        return $"| {operation} | {Count(TrafficOutcome.Done)} | {Count(TrafficOutcome.Refused)} | {Count(TrafficOutcome.Lost)} "
            + $"| {Count(TrafficOutcome.Wrong)} | {Count(TrafficOutcome.Broken)} | {Milliseconds(0.5)} | {Milliseconds(0.99)} |";
    }

    private void WriteRefusals(TextWriter text)
    {
        IEnumerable<TrafficResult> refused = Report.Results.Where(r => r.Outcome == TrafficOutcome.Refused);
        foreach (var kind in refused.GroupBy(r => (r.Operation, Type: r.Why?.Split(':')[0])).OrderByDescending(k => k.Count()))
        {
            text.WriteLine($"refused    {kind.Count()} x {kind.Key.Operation}: {kind.Key.Type}");
        }
    }

    private void WriteComplaints(TextWriter text)
    {
        foreach (IGrouping<string, string> kind in Complaints.GroupBy(KindOf).OrderByDescending(k => k.Count()))
        {
            text.WriteLine($"logged     {kind.Count()} x {kind.Key}");
        }
    }

    private void WriteExamples(TextWriter text)
    {
        TrafficOutcome[] bad = [TrafficOutcome.Lost, TrafficOutcome.Wrong, TrafficOutcome.Broken];
        IEnumerable<TrafficResult> examples = Report
            .Results.Where(r => bad.Contains(r.Outcome))
            .Concat(Kept.Results.Where(r => r.Outcome != TrafficOutcome.Done));
        foreach (TrafficResult result in examples.Take(MostExamples))
        {
            text.WriteLine(
                $"           {result.Started.TotalSeconds:0.0} s {result.Subject} {result.Operation} {result.Outcome}: {result.Why}"
            );
        }
    }

    /// <summary>The level, category and event of a log line. Lines with the same values are counted together.</summary>
    private static string KindOf(string line)
    {
        try
        {
            JsonElement entry = JsonElement.Parse(line);
            return $"{entry.GetProperty("LogLevel")} {entry.GetProperty("Category")} event {entry.GetProperty("EventId")}";
        }
        catch (Exception error) when (error is JsonException or KeyNotFoundException)
        {
            return line.Length > 100 ? line[..100] : line;
        }
    }
}
