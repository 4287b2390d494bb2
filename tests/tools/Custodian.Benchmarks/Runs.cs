using System.Text.Json.Nodes;

namespace Custodian.Benchmarks;

/// <summary>Sums up several runs. A machine differs more from one run to the next than from one round to the next.</summary>
internal static class Runs
{
    private const string Head = """
        | row, in all runs | ours, median of the runs (lowest to highest) | against | ratio | difference | goal met |
        |---|---|---|---|---|---|
        """;

    /// <summary>A Markdown table of these rows of bench.json. Each run counts with its median.</summary>
    internal static string Table(JsonArray rows) =>
        string.Join('\n', [Head, .. rows.OfType<JsonObject>().GroupBy(row => (string)row["name"]!).Select(Line)]);

    private static string Line(IGrouping<string, JsonObject> runs)
    {
        string unit = $" {runs.First()["unit"]}";
        string[] goals = [.. runs.Select(run => (string?)run["met"]).OfType<string>().Where(met => met != "stated")];
        string[] cells =
        [
            runs.Key,
            Range(runs, "ours_measured", unit),
            Range(runs, "against_measured", unit),
            Range(runs, "ratio", ""),
            Range(runs, "excess", unit),
            goals.Length == 0 ? "" : $"in {goals.Count(met => met == "met")} of {goals.Length}",
        ];
        return $"| {string.Join(" | ", cells)} |";
    }

    private static string Range(IEnumerable<JsonObject> runs, string member, string unit)
    {
        Sample medians = new();
        foreach (JsonNode measured in runs.Select(run => run[member]).OfType<JsonNode>())
        {
            medians.Add((double)measured["median"]!);
        }

        return medians.IsEmpty
            ? ""
            : $"{Row.Number(medians.Median)}{unit} ({Row.Number(medians.Quantile(0))} to {Row.Number(medians.Quantile(1))})";
    }
}
