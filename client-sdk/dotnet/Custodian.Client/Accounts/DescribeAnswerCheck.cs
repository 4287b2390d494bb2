using System.Diagnostics.CodeAnalysis;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Accounts;

/// <summary>Checks a DescribeResponse (protocol.md sections 9 and 14): what fails makes the node faulty. Pure.</summary>
internal static class DescribeAnswerCheck
{
    /// <summary>
    /// The longest delay that a client believes a node. Real delays are much shorter: a day at most, unless a node is set otherwise.
    /// </summary>
    private static readonly TimeSpan LongestWait = TimeSpan.FromDays(366);

    private const string LowThreshold = "it shows a header with a threshold below the set's lowest";

    /// <summary>An honest node can have this fault, because a thief of the login can enrol a record with any threshold.</summary>
    internal static bool HasLowThreshold(NodeOutcome outcome) => outcome == NodeOutcome.Faulty(LowThreshold);

    /// <summary>Reads a node's answer. Returns false, with the node's outcome, if the answer cannot be used.</summary>
    internal static bool TryRead(
        Wire.DescribeResponse response,
        NodeId node,
        CustodianSet set,
        AccountId account,
        [NotNullWhen(true)] out NodeView? view,
        [NotNullWhen(false)] out NodeOutcome? failure
    )
    {
        var live = ImmutableArray.CreateBuilder<ReportedRecord>();
        failure =
            response.NodeId != node.Value ? NodeOutcome.Faulty("it calls itself by another node's name")
            : response.SetId != set.Id.Value ? NodeOutcome.Faulty("it answers for another set")
            : null;
        foreach (Wire.RecordStatus status in response.Records)
        {
            failure ??= ReadRecord(status, node, set, account, live);
        }

        failure ??= CheckTogether(live) is { } why ? NodeOutcome.Faulty(why) : null;
        view = failure is null ? new NodeView(node, live.ToImmutable(), HighestClaim(response, live)) : null;
        return view is not null;
    }

    private static NodeOutcome? ReadRecord(
        Wire.RecordStatus status,
        NodeId node,
        CustodianSet set,
        AccountId account,
        ImmutableArray<ReportedRecord>.Builder live
    )
    {
        if (status.State == Wire.RecordState.Destroyed && status.Header.IsEmpty)
        {
            return status.RecordId.Length == RecordId.Size ? null : NodeOutcome.Faulty("it shows a tombstone without a record_id");
        }

        if (status.State is not (Wire.RecordState.Pending or Wire.RecordState.Active or Wire.RecordState.Superseded))
        {
            return NodeOutcome.Faulty("it shows a record in an unknown state");
        }

        if (!Header.TryParse(status.Header.Span, out Header? header, out FieldFault? fault))
        {
            return NodeOutcome.Faulty($"it shows a header that is refused: {fault}");
        }

        if ((CheckHeader(header, status, node, set.Id, set.MinThreshold, account) ?? CheckAttempts(header, status)) is { } why)
        {
            return NodeOutcome.Faulty(why);
        }

        live.Add(ToReportedRecord(status, header, node));
        return null;
    }

    private static ReportedRecord ToReportedRecord(Wire.RecordStatus status, Header header, NodeId node) =>
        new()
        {
            Node = node,
            Header = header,
            State = status.State,
            AttemptsRemaining = (int)status.AttemptsRemaining,
            AttemptsLater = (int)status.AttemptsLater,
            IsUnavailable = status.Unavailable,
            Wait = status.Unavailable
                ? TimeSpan.Zero
                : TimeSpan.FromMilliseconds(Math.Min(status.RetryAfterMs, (long)LongestWait.TotalMilliseconds)),
            ReplaceSignature = status.ReplaceSignature.Memory,
            Attempts = [.. status.Attempts.Select(a => a.Memory)],
            IsRestored = status.Restored,
        };

    /// <summary>Why the client refuses a header that a node shows, or null.</summary>
    internal static string? CheckHeader(
        Header header,
        Wire.RecordStatus status,
        NodeId node,
        SetId set,
        int minThreshold,
        AccountId account
    )
    {
        if (header.CheckFor(set, account, null, node) is { } fault)
        {
            return $"it shows a header that is refused: {fault}";
        }

        return !status.RecordId.IsEmpty && !status.RecordId.Span.SequenceEqual(header.RecordId.ToArray())
                ? "it shows a record_id that is not the header's"
            : header.Threshold < minThreshold ? LowThreshold
            : status.Generation != 0 && status.Generation != header.Generation ? "it shows a generation that is not the header's"
            : null;
    }

    private static string? CheckAttempts(Header header, Wire.RecordStatus status)
    {
        long most = Math.Max(0, header.MaxAttempts - (long)status.AttemptsUsed);
        long mostLater = status.AttemptsRemaining == 0 ? 0 : status.AttemptsUsed - status.Attempts.Count;
        return status.AttemptsRemaining > most ? "it shows more attempts left than the record allows"
            : status.RetryAfterMs < 0 ? "it shows a negative delay"
            : status.Attempts.Count > status.AttemptsUsed ? "it lists more attempts than it counts"
            : status.AttemptsLater > mostLater ? "it shows more later attempts than the record allows"
            : status.Attempts.Any(a => a.Length != Limits.WordSize) ? "it lists an attempt that is no digest"
            : null;
    }

    /// <summary>
    /// An account has at most one PENDING and one ACTIVE record (section 11). A SUPERSEDED one can be alone: a node that was restored from
    /// a backup does not revive the record that had replaced it, if that one was destroyed since.
    /// </summary>
    private static string? CheckTogether(ImmutableArray<ReportedRecord>.Builder live)
    {
        int active = live.Count(s => s.State == Wire.RecordState.Active);
        return live.DistinctBy(s => s.Record).Count() != live.Count ? "it shows one record twice"
            : live.Count > Limits.MaxLiveRecords ? "it shows more live records than a node holds"
            : active > 1 ? "it shows two ACTIVE records"
            : live.Count(s => s.State == Wire.RecordState.Pending) > 1 ? "it shows two PENDING records"
            : null;
    }

    private static ulong HighestClaim(Wire.DescribeResponse response, IEnumerable<ReportedRecord> live) =>
        response.Records.Select(r => r.Generation).Concat(live.Select(s => s.Header.Generation)).DefaultIfEmpty().Max();
}
