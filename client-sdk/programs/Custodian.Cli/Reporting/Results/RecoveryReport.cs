namespace Custodian.Cli.Reporting.Results;

/// <summary>Reports the findings of a recovery: other records, faulty or late nodes, and attempts from other devices.</summary>
internal static class RecoveryReport
{
    /// <summary>Warns of the records beside the one that the secret opened.</summary>
    /// <param name="settlement">The result of the settlement; null if it has not come in time.</param>
    internal static void WarnOfOtherRecords(Reporter reporter, RecoverResult recovered, SettlementReport? settlement)
    {
        if (recovered.HasUnreadableRecord)
        {
            reporter.Warn(SeveralKeys.Unreadable, SeveralKeys.UnreadableEnding);
        }
        else if (recovered.NewerRecordError is { } error)
        {
            reporter.Warn(NewerRecord.Text(error), NewerRecord.Hint);
        }
        else if (recovered.IsOlderRecord)
        {
            reporter.Warn(
                "a change of the secret was interrupted, and this was the old one",
                "run custody change-secret again, with the same new secret; if you changed the key as well, run custody recover with the new "
                    + "secret first"
            );
        }

        LeftoverReport.Warn(reporter, Leftovers(recovered, settlement));
    }

    /// <summary>The records that stay beside the one that the secret opened.</summary>
    internal static ImmutableArray<LeftoverRecord> Leftovers(RecoverResult recovered, SettlementReport? settlement) =>
        settlement?.Leftovers ?? recovered.Leftovers;

    /// <summary>Warns of custodians that lack the key, unless something else must be done first.</summary>
    internal static void WarnOfMissing(Reporter reporter, CustodianSet set, ImmutableArray<NodeId> missing, bool isOlder, bool isHeld)
    {
        if (isHeld && !isOlder)
        {
            AccountReport.WarnOfMissing(reporter, missing, set.Participants.Length);
        }
    }

    /// <summary>Names the nodes that were late, and warns of those that answered falsely.</summary>
    /// <param name="settlement">The result of the settlement; null if it has not come in time.</param>
    /// <param name="threshold">How many custodians open the key.</param>
    internal static void Settled(Reporter reporter, SettlementReport? settlement, int threshold)
    {
        if (settlement is null)
        {
            reporter.Warn("some custodians are slow and may not have given the attempt back", "custody check does it later");
            return;
        }

        foreach ((NodeId node, NodeOutcome outcome) in settlement.Nodes.OrderBy(n => n.Key))
        {
            Say(reporter, node, outcome, settlement.Faulty.Contains(node));
        }

        reporter.Step($"{Wording.Count(settlement.Confirmed.Length, "custodian")} gave the attempt back");
        if (settlement.StillHoldingOld.Length >= threshold)
        {
            reporter.Warn(
                "a change is not finished, because not all custodians answered: if you had another secret before, it still opens your key",
                "run custody check again when all of them answer"
            );
        }

        if (!settlement.IsHeld)
        {
            reporter.Warn(
                "too few custodians still keep the key, because another device has deleted it or undone its enrolment",
                "keep your key file, and enroll the key again; if a custodian refuses that, run custody delete --owner-key FILE first"
            );
        }
    }

    /// <summary>The members that recover and check share.</summary>
    internal static JsonObject ToJson(
        RecordSummary record,
        IReadOnlyDictionary<NodeId, int> foreign,
        bool isOlder,
        SettlementReport? settlement
    )
    {
        JsonObject members = RecordReport.ToJson(record);
        members["older_record"] = isOlder;
        members["foreign_attempts"] = ForeignAttempts.ToJson(foreign);
        members["settled"] = settlement is not null;
        if (settlement is not null)
        {
            members["confirmed"] = RecordReport.Names(settlement.Confirmed);
            members["faulty"] = RecordReport.Names(settlement.Faulty);
            members["renewal_due"] = settlement.IsRenewalDue;
            members["held"] = settlement.IsHeld;
            members["retired"] = RecordReport.Names(settlement.Retired);
            members["still_holding_old"] = RecordReport.Names(settlement.StillHoldingOld);
            members["nodes"] = Reporter.ToJson(NodeReport.Lines(settlement.Nodes));
        }

        return members;
    }

    private static void Say(Reporter reporter, NodeId node, NodeOutcome outcome, bool isFaulty)
    {
        if (isFaulty)
        {
            reporter.Warn($"{node} answered falsely ({outcome})", "it is broken or lies, and was left out; tell whoever runs it");
        }
        else if (outcome.Condition != NodeCondition.Answered)
        {
            reporter.Step($"{node}: {outcome}");
        }
    }
}
