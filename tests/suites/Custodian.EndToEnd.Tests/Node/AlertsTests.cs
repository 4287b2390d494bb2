using System.Text.RegularExpressions;

namespace Custodian.EndToEnd.Tests.Node;

/// <summary>Tests the alerts for Prometheus that operators install.</summary>
public sealed partial class AlertsTests
{
    private static readonly string s_alerts = Path.Combine(Programs.Root, "deploy/alerts.yml");
    private static readonly string s_tests = Path.Combine(Programs.Root, "tests/suites/alerts.yml");

    [ProgramFact("promtool")]
    [Trait("Stage", "endtoend-node")]
    public async Task Alerts_OfWellAndFailingNodes_AreRaisedForTheFailingOnesAlone() =>
        Expect.Success(await ChildProcess.RunAsync("promtool", ["test", "rules", s_tests]));

    [Fact]
    public void Runbook_OfEachAlert_IsASection()
    {
        string alerts = File.ReadAllText(s_alerts);
        string[] runbooks = [.. Runbook().Matches(alerts).Select(m => m.Groups[1].Value)];
        string[] sections =
        [
            .. File.ReadLines(Path.Combine(Programs.Root, "docs/operators/runbook.md"))
                .Where(line => line.StartsWith("### ", StringComparison.Ordinal))
                .Select(line => line[4..].ToLowerInvariant().Replace(' ', '-')),
        ];

        Assert.Equal(Alert().Count(alerts), runbooks.Length);
        Assert.Empty(runbooks.Except(sections));
    }

    /// <summary>The names of the metrics that the alerts use.</summary>
    internal static string[] Metrics() =>
        [.. new[] { s_alerts, s_tests }.SelectMany(f => Metric().Matches(File.ReadAllText(f))).Select(m => m.Value).Distinct()];

    [GeneratedRegex(@"\bcustodian_\w+")]
    private static partial Regex Metric();

    [GeneratedRegex(@"^ +- alert:", RegexOptions.Multiline)]
    private static partial Regex Alert();

    [GeneratedRegex(@"runbook: docs/operators/runbook\.md#(\S+)")]
    private static partial Regex Runbook();
}
