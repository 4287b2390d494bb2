using System.Globalization;
using System.Text.RegularExpressions;

namespace Custodian.Cli.Reporting;

/// <summary>Brings what the client knows of its nodes into lines.</summary>
internal static partial class NodeReport
{
    /// <summary>A line per node, in the order of their names.</summary>
    internal static ImmutableArray<NodeLine> Lines(IReadOnlyDictionary<NodeId, NodeOutcome> nodes) =>
        [.. nodes.OrderBy(n => n.Key).Select(n => new NodeLine(n.Key.Value, Name(n.Value.Condition), Explain(n.Value)))];

    /// <summary>
    /// Puts a delay into plain words. People see it at a single node, for example after a wrong secret if that node was restored from a
    /// backup.
    /// </summary>
    private static string Explain(NodeOutcome outcome) =>
        outcome.Refusal is { Reason: RefusalReason.Delayed, RetryAfter: { } wait }
            ? $"takes no secret for {Wording.Duration(wait)}"
            : outcome.Explanation;

    /// <summary>A condition, or another value of an enumeration, as scripts read it: <c>timed_out</c>.</summary>
    internal static string Name<T>(T value)
        where T : struct, Enum => Capital().Replace(value.ToString(), "_$0").ToLower(CultureInfo.InvariantCulture);

    /// <summary>The names of some nodes in a sentence.</summary>
    internal static string Join(IEnumerable<NodeId> nodes) => string.Join(", ", nodes.Order());

    /// <summary>The same with each node's operator.</summary>
    internal static string WithOperators(IEnumerable<CustodianNode> nodes) =>
        string.Join(", ", nodes.Select(node => $"{node.Id} ({Wording.Line(node.Operator)})"));

    [GeneratedRegex("(?<=.)[A-Z]")]
    private static partial Regex Capital();
}
