using System.Globalization;

namespace Custodian.Cli.Reporting.Results;

/// <summary>Reports the records that the nodes hold for a user.</summary>
internal static class AccountReport
{
    /// <summary>For people: the record in two lines, then a line per node.</summary>
    internal static string Text(AccountDescription account, CustodianSet set, DateTimeOffset now)
    {
        RecordSummary record = account.Record!;
        StringBuilder text = new();
        text.AppendLine(
            CultureInfo.InvariantCulture,
            $"a key is enrolled in {Place(set.Id)} since {RecordReport.Created(record)}: any {record.Threshold} of {record.Participants.Length} custodians give it back"
        );
        string? interrupted = InterruptedChange.Text(account.Attempts, now);
        text.AppendLine(interrupted ?? Attempts(account, now) + (account.Delay is null ? "" : RenewalWarnings.ButNoneAt(account)));
        foreach (CustodianNode node in set.Nodes)
        {
            string retired = node.Retired ? ", retired" : "";
            text.AppendLine(CultureInfo.InvariantCulture, $"  {node.Id} ({node.Region}{retired}): {AtNode(account, node.Id)}");
        }

        foreach (NodeId node in record.Participants.Except(account.Nodes.Keys))
        {
            text.AppendLine(
                CultureInfo.InvariantCulture,
                $"  {node}: {(account.UnknownNodes.Contains(node) ? "not in this device's set file" : "gone")}"
            );
        }

        if (interrupted is not null)
        {
            text.AppendLine("run custody check with your latest secret; if only an older one works, run custody recover FILE with that");
        }

        return text.ToString();
    }

    /// <summary>The set as the person knows it. Only operators see the name of a fresh start.</summary>
    private static string Place(SetId set) => set.FreshStartOf is { } first ? $"{first} (--started-over {set.Value[^1]})" : set.Value;

    /// <summary>For scripts.</summary>
    internal static JsonObject ToJson(AccountDescription account, CustodianSet set)
    {
        JsonObject members = RecordReport.ToJson(account.Record!);
        members["set_id"] = set.Id.Value;
        members["attempts_left"] = account.AttemptsLeft;
        members["retry_after_seconds"] = Seconds(account.Delay);
        members["exhausted"] = account.Attempts[0].IsExhausted;
        members["foreign_attempts"] = ForeignAttempts.ToJson(account.ForeignAttempts);
        members["missing_at"] = RecordReport.Names(account.MissingAt);
        members["exhausted_at"] = RecordReport.Names(account.ExhaustedAt);
        members["renewal_for"] = RecordReport.Names(account.RenewalFor);
        members["unknown_nodes"] = RecordReport.Names(account.UnknownNodes);
        members["other_records"] = new JsonArray([.. account.Attempts.Skip(1).Select(OtherToJson)]);
        members["nodes"] = NodesToJson(account);
        return members;
    }

    /// <summary>Warns if custodians lack the key.</summary>
    /// <param name="all">The number of all custodians.</param>
    internal static void WarnOfMissing(Reporter reporter, ImmutableArray<NodeId> missing, int all)
    {
        if (!missing.IsEmpty)
        {
            string lack = missing.Length == 1 ? "lacks" : "lack";
            reporter.Warn(
                $"{missing.Length} of {Wording.Count(all, "custodian")} {lack} your key: {NodeReport.Join(missing)}",
                "custody renew gives it to all of them again; your secret stays"
            );
        }
    }

    /// <summary>Warns if no more custodians have the key ready than a recovery needs. Returns whether it did.</summary>
    internal static bool WarnIfFew(Reporter reporter, AccountDescription account)
    {
        RecordSummary record = account.Record!;
        int healthy = account.AtNodes.Values.Count(records => records.Any(at => at.Record.Id == record.Id && !at.IsUnavailable));
        if (healthy > record.Threshold || healthy == record.Participants.Length)
        {
            return false;
        }

        reporter.Warn(
            $"only {Wording.Count(healthy, "custodian")} with your key can be reached, and {record.Threshold} are needed to get it back",
            "if that stays so for days, tell the makers of the app, and keep the device that has the key"
        );
        return true;
    }

    private static JsonNode OtherToJson(RecordAttempts other)
    {
        JsonObject members = RecordReport.ToJson(other.Record);
        members["attempts_left"] = other.AttemptsLeft;
        members["retry_after_seconds"] = Seconds(other.Delay);
        members["exhausted"] = other.IsExhausted;
        return members;
    }

    private static long? Seconds(TimeSpan? wait) => wait is { } time ? (long)Math.Ceiling(time.TotalSeconds) : null;

    private static string Attempts(AccountDescription account, DateTimeOffset now) =>
        account.Delay switch
        {
            null => account.Attempts[0].IsExhausted
                ? "no attempt is left: it is locked until a device that has the key sets a new secret with the owner key"
                : "no attempt is left at the custodians that answer: it can be tried when more do",
            _ when account.Attempts[0].IsUnavailable =>
                $"too few custodians can check a secret now; {Wording.AttemptsLeft(account.AttemptsLeft, account.AttemptsLater)}",
            { } wait when wait > TimeSpan.Zero =>
                $"{Wording.AttemptsLeft(account.AttemptsLeft, account.AttemptsLater)}, the next {Wording.When(wait, now)}",
            _ when account.AttemptsLater > 0 => Wording.AttemptsLeft(account.AttemptsLeft, account.AttemptsLater),
            _ => $"{account.AttemptsLeft} of {Wording.Count(account.Record!.MaxAttempts, "attempt")} left",
        };

    private static string AtNode(AccountDescription account, NodeId node)
    {
        NodeOutcome outcome = account.Nodes[node];
        if (
            outcome.Condition is not (NodeCondition.Answered or NodeCondition.OutdatedSet)
            || !account.AtNodes.TryGetValue(node, out ImmutableArray<RecordAtNode> records)
        )
        {
            return outcome.Explanation;
        }

        string[] parts =
        [
            .. records.Select(r =>
                $"{NodeReport.Name(r.State)}, {Wording.Count(r.AttemptsLeft, "attempt")} left"
                + (r.IsUnavailable ? ", cannot check a secret now" : "")
            ),
            .. outcome.Condition == NodeCondition.OutdatedSet ? [outcome.Explanation] : Array.Empty<string>(),
        ];
        return parts.Length == 0 ? "holds nothing" : string.Join("; ", parts);
    }

    private static JsonObject NodesToJson(AccountDescription account)
    {
        JsonObject nodes = Reporter.ToJson(NodeReport.Lines(account.Nodes));
        foreach ((NodeId node, ImmutableArray<RecordAtNode> records) in account.AtNodes)
        {
            nodes[node.Value]!["records"] = new JsonArray([
                .. records.Select(r =>
                    (JsonNode)
                        new JsonObject
                        {
                            ["record_id"] = r.Record.Id.ToString(),
                            ["generation"] = r.Record.Generation,
                            ["state"] = NodeReport.Name(r.State),
                            ["attempts_left"] = r.AttemptsLeft,
                            ["retry_after_seconds"] = Seconds(r.Delay),
                            ["unavailable"] = r.IsUnavailable,
                        }
                ),
            ]);
        }

        return nodes;
    }
}
