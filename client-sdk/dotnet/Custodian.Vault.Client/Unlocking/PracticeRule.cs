using Custodian.Client;
using Custodian.Client.Retirement;

namespace Custodian.Vault.Unlocking;

/// <summary>When to ask a user for a secret that they otherwise never type (protocol.md section 14, "Practise"). Pure.</summary>
internal sealed class PracticeRule(int threshold, AccountDescription kept, AccountHistory history, DateTimeOffset now)
{
    private static readonly TimeSpan s_week = TimeSpan.FromDays(7);
    private static readonly TimeSpan s_quarter = TimeSpan.FromDays(91);

    /// <param name="typedHere">When the right secret was last typed on this device. The logs show that only after a checkpoint.</param>
    /// <param name="putOff">When the user last chose to be asked later.</param>
    internal Practice Decide(DateTimeOffset? typedHere, DateTimeOffset? putOff)
    {
        bool canSpare =
            kept.Record is { } record && RetirementRule.HasAttemptsToSpare(kept.AttemptsLeft + kept.AttemptsLater, record.MaxAttempts);
        if (history.Nodes.Values.Count(node => node.Condition == NodeCondition.Answered) < threshold || kept.Doubt is not null)
        {
            return new(PracticeStatus.Unknown) { HasAttemptsToSpare = canSpare };
        }

        DateTimeOffset due = DueTime(IfPast(typedHere), IfPast(putOff));
        return new(now >= due ? PracticeStatus.Due : PracticeStatus.NotDue) { DueFrom = due, HasAttemptsToSpare = canSpare };
    }

    /// <summary>A week after the first enrolment, and then three months after the last right secret. Putting it off gives a week.</summary>
    private DateTimeOffset DueTime(DateTimeOffset? typedHere, DateTimeOffset? putOff)
    {
        // Each time is the t-th over the nodes, so fewer than t liars cannot postpone the question.
        DateTimeOffset? firstLogged = TimesByNode(HistoryEventKind.Enrolled)
            .Select(Enumerable.Min)
            .Order()
            .ElementAtOrDefault(threshold - 1);
        DateTimeOffset? lastLogged = TimesByNode(HistoryEventKind.Recovered)
            .Select(Enumerable.Max)
            .OrderDescending()
            .ElementAtOrDefault(threshold - 1);

        // The first enrolment cannot be later than the present record, whatever a node claims.
        DateTimeOffset enrolled = Enumerable.Min([firstLogged, IfPast(kept.Record?.Created)]) ?? DateTimeOffset.UnixEpoch;
        DateTimeOffset typed = Enumerable.Max([lastLogged, typedHere]) ?? DateTimeOffset.UnixEpoch;
        DateTimeOffset scheduled = typed < enrolled + s_week ? enrolled + s_week : typed + s_quarter;
        return putOff + s_week is { } later && later > scheduled ? later : scheduled;
    }

    private IEnumerable<IEnumerable<DateTimeOffset?>> TimesByNode(HistoryEventKind kind) =>
        from logged in history.Events
        where logged.Kind == kind
        from report in logged.Times
        let time = IfPast(report.Value)
        where time is not null
        group time by report.Key;

    /// <summary>A clock that was far ahead must not silence the question for years.</summary>
    private DateTimeOffset? IfPast(DateTimeOffset? time) => time <= now.AddDays(1) ? time : null;
}
