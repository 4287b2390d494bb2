using System.Text.RegularExpressions;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>The page that Prometheus reads from a node.</summary>
internal sealed partial class MetricsPage
{
    /// <summary>The setting that makes a node serve the page on a free port.</summary>
    internal static string Setting { get; } = $"metrics:listen={NodeProcess.Host}:0";

    private MetricsPage(string text) => Text = text;

    internal string Text { get; }

    /// <summary>The names of all samples.</summary>
    internal IReadOnlySet<string> Names => Sample().Matches(Text).Select(m => m.Groups[1].Value).ToHashSet();

    /// <summary>The value of the single sample that matches this name and label.</summary>
    internal double this[string name, string label = ""] =>
        double.Parse(
            Assert
                .Single(Sample().Matches(Text), m =>
                    m.Groups[1].Value == name && m.Groups[2].Value.Contains(label, StringComparison.Ordinal)
                )
                .Groups[3]
                .Value,
            System.Globalization.CultureInfo.InvariantCulture
        );

    /// <summary>Reads the page of a node that was started with <see cref="Setting"/>.</summary>
    internal static Task<MetricsPage> ReadAsync(NodeProcess node) => ReadAsync(node.Process);

    /// <summary>The same for any server.</summary>
    internal static async Task<MetricsPage> ReadAsync(ChildProcess server)
    {
        using var http = new HttpClient { Timeout = Patience.Limit };
        return new MetricsPage(await http.GetStringAsync(await AddressAsync(server)));
    }

    /// <summary>Reads the page until a condition holds. A node counts a call after it has answered.</summary>
    internal static async Task<MetricsPage> UntilAsync(NodeProcess node, Predicate<MetricsPage> holds)
    {
        MetricsPage? page = null;
        await WitnessedNodes.UntilAsync(async () => holds(page = await ReadAsync(node)), () => page!.Text);
        return page!;
    }

    /// <summary>
    /// Waits until the node has the keys of its OpenID provider. It asks for them in the background, and refuses a call that has waited two
    /// seconds for them.
    /// </summary>
    internal static Task<MetricsPage> WithProviderKeysAsync(NodeProcess node) =>
        UntilAsync(node, page => page.Names.Contains("custodian_issuer_age_seconds"));

    /// <summary>The address of the metrics in the node's log.</summary>
    internal static Task<Uri> AddressAsync(NodeProcess node) => AddressAsync(node.Process);

    private static async Task<Uri> AddressAsync(ChildProcess server) =>
        new(Address().Match(await server.Output.UntilAsync(log => Address().IsMatch(log))).Groups[1].Value);

    [GeneratedRegex(@"metrics are at (http://\S+/metrics)")]
    private static partial Regex Address();

    [GeneratedRegex(@"^([a-z]\w*)(\{.*\})? (\S+)", RegexOptions.Multiline)]
    private static partial Regex Sample();
}
