namespace Custodian.Cli.Reporting.Results;

/// <summary>Records and enrolments, for scripts and for people.</summary>
internal static class RecordReport
{
    /// <summary>The summary of a record's header, for scripts.</summary>
    internal static JsonObject ToJson(RecordSummary record) =>
        new()
        {
            ["record_id"] = record.Id.ToString(),
            ["generation"] = record.Generation,
            ["created"] = record.Created is { } created ? Wording.Iso(created) : null,
            ["threshold"] = record.Threshold,
            ["max_attempts"] = record.MaxAttempts,
            ["participants"] = Names(record.Participants),
        };

    /// <summary>The names of some nodes, for scripts.</summary>
    internal static JsonArray Names(IEnumerable<NodeId> nodes) => new([.. nodes.Order().Select(n => (JsonNode)n.Value)]);

    /// <summary>When a record was made, in this device's time zone.</summary>
    internal static string Created(RecordSummary record) => record.Created is { } created ? Wording.Time(created) : "at an unknown time";

    /// <summary>Reports a new record, and warns if it is not stored or not yet in effect at some nodes.</summary>
    /// <param name="cause">Why it was made. Unless it is the first one, the owner key of the former record ends with it.</param>
    /// <param name="ownerKeyFile">Where the owner key was written; null for nowhere.</param>
    /// <param name="forgotten">The command that finds it on this device if the secret is forgotten; null if none does.</param>
    /// <param name="freshStart">The number of its fresh start; null for the first key.</param>
    /// <param name="isLoggedIn">Whether the tokens come from <c>custody login</c>.</param>
    /// <param name="keptFile">The key's file, if the person named one for a change.</param>
    internal static void Enrolled(
        Reporter reporter,
        EnrollResult enrolled,
        NewRecordCause cause,
        string? ownerKeyFile,
        string? forgotten,
        int? freshStart,
        bool isLoggedIn,
        string? keptFile
    )
    {
        WarnOfGaps(reporter, enrolled);
        RecordSummary record = enrolled.Record;
        JsonObject members = ToJson(record);
        members["stored"] = Names(enrolled.Stored);
        members["active"] = Names(enrolled.Active);
        members["still_holding_old"] = Names(enrolled.StillHoldingOld);
        members["in_effect"] = enrolled.IsInEffect;
        members["complete"] = enrolled.IsComplete;
        members["owner_key_file"] = ownerKeyFile;
        members["started_over"] = freshStart;
        members["nodes"] = Reporter.ToJson(NodeReport.Lines(enrolled.Nodes));
        string owner =
            ownerKeyFile is not null
                ? $"the owner key is in {ownerKeyFile}; with it, this device can change the secret or delete the key without the old secret\n"
            : forgotten is not null ? $"if you forget the secret, this device can set a new one: {forgotten}\n"
            : "";
        string formerOwner =
            cause == NewRecordCause.Enrolment || forgotten is not null
                ? ""
                : "an owner key file from before this change is useless now"
                    + (ownerKeyFile is null ? "; custody recover FILE --owner-key FILE writes the new one\n" : "\n");
        reporter.Result(
            members,
            $"{Done(cause, keptFile)}: any {record.Threshold} of {Wording.Count(record.Participants.Length, "custodian")} and your secret give the key back, "
                + $"and {Wording.Count(record.MaxAttempts, "wrong secret")} in a row {(record.MaxAttempts == 1 ? "locks" : "lock")} it\n{owner}{formerOwner}"
                + (
                    freshStart is { } number
                        ? $"on a new device, get it back with custody recover FILE --started-over {number}{(isLoggedIn ? "" : " --tokens PATTERN")}\n"
                        : ""
                )
        );
    }

    private static string Done(NewRecordCause cause, string? keptFile) =>
        cause switch
        {
            NewRecordCause.Enrolment => "enrolled",
            NewRecordCause.Renewal => "every custodian that answered has the key again, and the secret stays",
            _ when keptFile is not null => $"your custodians now keep {keptFile} under the new secret",
            _ => "the secret is changed",
        };

    private static void WarnOfGaps(Reporter reporter, EnrollResult enrolled)
    {
        ImmutableArray<NodeId> missing = [.. enrolled.Record.Participants.Except(enrolled.Stored)];
        if (!missing.IsEmpty)
        {
            reporter.Warn($"not stored at {NodeReport.Join(missing)}", "run custody renew when they answer again; your secret stays");
        }

        if (!enrolled.IsInEffect)
        {
            reporter.LeaveUndone(
                "the change is stored, but not active yet",
                "run custody check with the new secret as soon as the custodians answer"
            );
        }

        ImmutableArray<NodeId> later = [.. enrolled.Stored.Except(enrolled.Active)];
        if (!later.IsEmpty)
        {
            reporter.Warn($"stored but not yet in effect at {NodeReport.Join(later)}", "the next recovery or custody check completes it");
        }

        if (!enrolled.StillHoldingOld.IsEmpty)
        {
            Action<string, string> warn =
                enrolled.StillHoldingOld.Length >= enrolled.Record.Threshold ? reporter.LeaveUndone : reporter.Warn;
            warn(
                $"the old version is still kept at {NodeReport.Join(enrolled.StillHoldingOld)}",
                "the old secret may still work until a custody check has reached them"
            );
        }
    }
}
