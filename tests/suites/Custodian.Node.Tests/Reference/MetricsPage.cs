namespace Custodian.Node.Tests.Reference;

/// <summary>Makes docs/reference/metrics.md.</summary>
internal static class MetricsPage
{
    private const string Introduction = """
        It lists the metrics of a node and of a vault. [The runbook](../operators/runbook.md#set-up-monitoring) shows how to collect them.

        - Each entry has the name for OpenTelemetry, and in brackets the name for Prometheus.
        - A *counter from 0* is there from the start. Another counter, or a histogram, appears with its first event.
        - No metric names a user. For notices, the label `way` is `mail` or `webhook`. Only a webhook has the label `of`: its set or vault.
        - The meter is `Custodian.Node` or `Custodian.Vault`. There are also the metrics of .NET (`dotnet_…`) and of the web server
          (`kestrel_…`).

        """;

    private static readonly string[] s_groups = ["Every server", "Replicas on PostgreSQL", "Node", "Vault"];

    internal static IEnumerable<string> Write()
    {
        ILookup<string, Metric> groups = Metric.All.ToLookup(GroupOf);
        return
        [
            Markdown.Head("Metrics", "node"),
            Introduction,
            .. s_groups.SelectMany(group => groups[group].Select(Entry).Prepend($"## {group}\n").Append("")),
        ];
    }

    private static string GroupOf(Metric metric) =>
        metric.File.Split('/') switch
        {
            ["Custodian.Node", ..] => "Node",
            ["Custodian.Vault", ..] => "Vault",
            [_, "Replicas", ..] => "Replicas on PostgreSQL",
            _ => "Every server",
        };

    private static string Entry(Metric metric)
    {
        string unit = metric.Unit.Length > 0 ? $" Unit: `{metric.Unit}`." : "";
        string labels = metric.Labels.Length > 0 ? $" Labels: {string.Join(", ", metric.Labels.Select(Markdown.Code))}." : "";
        return $"- **`{metric.Name}`** (`{metric.PrometheusName}`): {Markdown.Of(metric.Meaning)} {metric.Kind}.{unit}{labels}";
    }
}
