using System.Text.RegularExpressions;

namespace Custodian.Node.Tests.Reference;

/// <summary>An instrument in the source of a server.</summary>
/// <param name="File">Its file below <c>custodian/</c>.</param>
/// <param name="Instrument">The method or class that makes it, such as <c>ObservableGauge</c>.</param>
/// <param name="Unit">Empty for none.</param>
/// <param name="Labels">The names in the last sentence of its description, which begins with "Labels:".</param>
internal sealed partial record Metric(string File, string Name, string Instrument, string Unit, string Meaning, string[] Labels)
{
    internal static Metric[] All => [.. ServerSource.Files.SelectMany(FindIn).OrderBy(metric => metric.Name, StringComparer.Ordinal)];

    internal string Kind =>
        Instrument switch
        {
            "ObservableGauge" => "Gauge",
            "ObservableCounter" or "CountsByCause" => "Counter from 0",
            "Counter" or "Histogram" => Instrument,
            _ => throw new InvalidOperationException($"{Name} is a {Instrument}, which has no word here"),
        };

    internal string PrometheusName =>
        Name.Replace('.', '_')
        + Unit switch
        {
            "s" => "_seconds",
            "d" => "_days",
            "By" => "_bytes",
            "" or ['{', ..] => "",
            _ => throw new InvalidOperationException($"{Name} has the unit {Unit}, which has no word here"),
        }
        + (Kind.StartsWith("Counter", StringComparison.Ordinal) ? "_total" : "");

    /// <summary>The labels that the code of a file gives to its measurements.</summary>
    internal static IEnumerable<string> LabelsIn(string code) =>
        Label().Matches(code).Select(found => found.Groups["name"].Success ? found.Groups["name"].Value : "cause");

    private static IEnumerable<Metric> FindIn((string Path, string Code) file) =>
        from found in Creation().Matches(file.Code)
        let texts = found.Groups["text"].Captures.Select(text => text.Value[1..^1]).ToArray()
        let description = texts[^1].Replace("{program} ", "", StringComparison.Ordinal).Split(" Labels: ")
        select new Metric(
            file.Path,
            found.Groups["name"].Value,
            found.Groups["kind"].Value,
            texts is [.., var unit, _] ? unit : "",
            description[0],
            description is [_, var labels] ? labels.TrimEnd('.').Split(", ") : []
        );

    [GeneratedRegex(
        $$"""(?:Create|new )(?<kind>\w+)[<>\w]*\(\s*(?:meter,\s*)?"(?<name>custodian\.[\w.]+)"(?:[^";]*{{ServerSource.Text}})+"""
    )]
    private static partial Regex Creation();

    [GeneratedRegex("""new(?: KeyValuePair<string, object\?>)?\("(?<name>[a-z_]+)", |new CountsByCause\(""")]
    private static partial Regex Label();
}
