using System.Globalization;

namespace Custodian.Cli.Reporting.Results;

/// <summary>Prints the history of a user's key.</summary>
internal static class HistoryReport
{
    /// <summary>For people: a line for each event, newest first, and a line for each custodian whose log is not as it should be.</summary>
    /// <param name="isNewDevice">Whether this device cannot know the person's attempts. Then it marks none as another device's.</param>
    internal static string Text(AccountHistory history, bool isNewDevice = false)
    {
        StringBuilder text = new();
        foreach (HistoryEvent entry in Acts(history.Events))
        {
            // The line fits into 80 columns, unless a custodian has a long name. Unusual details stand below it.
            string custodians = entry.Nodes is [NodeId only] ? only.Value : Wording.Count(entry.Nodes.Length, "custodian");
            text.AppendLine(CultureInfo.InvariantCulture, $"{Wording.Time(entry.Time)}  {Words(entry), -45}  {custodians}");
            foreach (string detail in Unusual(entry, isNewDevice))
            {
                text.AppendLine(CultureInfo.InvariantCulture, $"{"", 18}{detail}");
            }
        }

        if (history.Events.IsEmpty && history.Nodes.Values.Any(node => node.Condition == NodeCondition.Answered))
        {
            text.AppendLine("nothing has happened: you have never enrolled a key here");
        }

        foreach (NodeLine node in NodeReport.Lines(history.Nodes).Where(n => n.Condition != "answered"))
        {
            text.AppendLine(CultureInfo.InvariantCulture, $"{node.Node}: {node.Explanation}");
        }

        // Without witnesses there is nothing to miss.
        foreach (NodeId node in history.Witnessed.IsEmpty ? [] : history.SignedBy.Except(history.Witnessed))
        {
            text.AppendLine(
                CultureInfo.InvariantCulture,
                $"{node}: the other custodians have not signed this log, so it may be false or lack events"
            );
        }

        if (history.SignedBy.Except(history.Complete).Except(history.CutOff).ToArray() is { Length: > 0 } unchained)
        {
            text.AppendLine(
                CultureInfo.InvariantCulture,
                $"nobody can check whether the oldest events at {NodeReport.Join(unchained)} are complete"
            );
        }

        if (!history.CutOff.IsEmpty)
        {
            text.AppendLine(CultureInfo.InvariantCulture, $"older events are left out at {string.Join(", ", history.CutOff)}");
        }

        return text.ToString();
    }

    /// <summary>Whether another device made an attempt, and each custodian whose own time is not the one that the line shows.</summary>
    private static IEnumerable<string> Unusual(HistoryEvent entry, bool isNewDevice) =>
        [
            .. isNewDevice || entry.IsFromThisDevice != false ? [] : (string[])["not from this device"],
            .. from report in entry.Times
            where Wording.Time(report.Value) != Wording.Time(entry.Time)
            orderby report.Key
            select $"{report.Key}: {Wording.Time(report.Value)}",
        ];

    /// <summary>
    /// When a person sets a key or secret, custodians store it, put it into effect, and remove the former one. That is one act, and one
    /// line.
    /// </summary>
    internal static IEnumerable<HistoryEvent> Acts(ImmutableArray<HistoryEvent> events)
    {
        HashSet<long> changes = [.. events.Where(e => e.Kind == HistoryEventKind.Enrolled).Select(Minute)];
        return events.Where(e =>
            e.Kind is not (HistoryEventKind.Stored or HistoryEventKind.Removed)
            || !Enumerable.Range(-1, 3).Any(distance => changes.Contains(Minute(e) + distance))
        );
    }

    private static long Minute(HistoryEvent entry) => entry.Time.UtcTicks / TimeSpan.TicksPerMinute;

    /// <summary>For people: whose signatures were not checked or may be under new keys, and how to get the keys.</summary>
    internal static string Unsigned(AccountHistory history)
    {
        const string NewKeys = "run custody setup with the newest fingerprint from a custodian, or name the keys with --keys FILE\n";
        NodeId[] unsigned = [.. With(NodeCondition.Answered).Except(history.SignedBy)];
        return history.SignedBy.IsEmpty ? $"the custodians' signatures were not checked, so events may be missing;\n{NewKeys}"
            : unsigned.Length > 0
                ? $"there are no keys for the log of {NodeReport.Join(unsigned)}, so events may be missing there;\n{NewKeys}"
            : With(NodeCondition.Faulty).Any() ? $"if a custodian was reinstalled, its log has new keys;\n{NewKeys}"
            : "";

        IEnumerable<NodeId> With(NodeCondition condition) =>
            history.Nodes.Where(node => node.Value.Condition == condition).Select(node => node.Key);
    }

    /// <summary>For people who check evidence: what it proves.</summary>
    /// <param name="isNamed">Whether the command line names the user, and it is this one.</param>
    internal static string Proven(AccountHistory history, bool isNamed) =>
        history.SignedBy.IsEmpty
            ? "nothing is proven: none of the keys in the --keys file has signed this\n"
            : $"{string.Join(", ", history.SignedBy)} signed these events\n"
                + (history.Complete.IsEmpty ? "" : $"{string.Join(", ", history.Complete)} signed that there are no others\n")
                + (
                    isNamed
                        ? $"it is the history of this user in the set {history.Evidence.Set}\n"
                        : $"it is the history of account {history.Evidence.Account}; add --issuer and --subject to see whose account it is\n"
                );

    /// <summary>For scripts.</summary>
    /// <param name="isNewDevice">As for <see cref="Text"/>.</param>
    internal static JsonObject ToJson(AccountHistory history, bool isNewDevice = false) =>
        new()
        {
            ["events"] = new JsonArray([
                .. history.Events.Select(entry =>
                    (JsonNode)
                        new JsonObject
                        {
                            ["time"] = Precise(entry.Time),
                            ["event"] = NodeReport.Name(entry.Kind),
                            ["nodes"] = RecordReport.Names(entry.Nodes),
                            ["from_this_device"] = isNewDevice ? null : entry.IsFromThisDevice,
                            ["times"] = new JsonObject(
                                entry
                                    .Times.OrderBy(t => t.Key)
                                    .Select(t => KeyValuePair.Create<string, JsonNode?>(t.Key.Value, Precise(t.Value)))
                            ),
                        }
                ),
            ]),
            ["set_id"] = history.Evidence.Set.Value,
            ["account"] = history.Evidence.Account?.ToString(),
            ["signed_by"] = RecordReport.Names(history.SignedBy),
            ["witnessed"] = RecordReport.Names(history.Witnessed),
            ["complete"] = RecordReport.Names(history.Complete),
            ["cut_off"] = RecordReport.Names(history.CutOff),
            ["nodes"] = Reporter.ToJson(NodeReport.Lines(history.Nodes)),
        };

    private static string Precise(DateTimeOffset time) =>
        time.ToUniversalTime().ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture);

    /// <summary>The event in words for people.</summary>
    internal static string Words(HistoryEvent entry) =>
        entry.Kind switch
        {
            HistoryEventKind.Stored => "a new key or secret, not in effect yet",
            HistoryEventKind.Enrolled => "a new key or a new secret was set",
            HistoryEventKind.Attempt => "a wrong secret, or an attempt that broke off",
            HistoryEventKind.Recovered => "the right secret was given",
            HistoryEventKind.Removed => "an old key or secret was removed",
            HistoryEventKind.Deleted => "the key was deleted",
            HistoryEventKind.SeenByOperator => "the custodian's operator looked at your entry",
            HistoryEventKind.DestroyedByOperator => "the custodian's operator deleted the key",
            HistoryEventKind.Restored => "the custodian went back to a backup",
            _ => "the custodian now uses a newer encryption key",
        };
}
