using Google.Protobuf;

namespace Custodian.Node.Tests.Api;

/// <summary>A request with exactly one invalid field.</summary>
/// <param name="Method">The call.</param>
/// <param name="Field">The field that the refusal must name.</param>
/// <param name="Wrong">The fault in the field.</param>
/// <param name="Message">The request.</param>
internal sealed record RequestFault(string Method, string Field, string Wrong, IMessage Message)
{
    public override string ToString() => $"{Method} {Field}: {Wrong}";
}

/// <summary>Requests that each have one invalid field, for every field (protocol.md sections 3, 9, 11 and 12).</summary>
internal static class RequestFaults
{
    /// <summary>X-coordinates from the published vectors for which lift_x fails.</summary>
    private static readonly string[] NoPoint =
    [
        "00000000000000000000000000000000000000000000000000000000000000",
        "000000000000000000000000000000000000000000000000000000000000000000",
        "ffffffff00000001000000000000000000000000ffffffffffffffffffffffff",
        "ffffffff00000001000000000000000000000001000000000000000000000004",
        "ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff",
        "0000000000000000000000000000000000000000000000000000000000000001",
        "0000000000000000000000000000000000000000000000000000000000000002",
        "0000000000000000000000000000000000000000000000000000000000000003",
    ];

    private static readonly string[] NoSet = ["", "A", "-a", "a-", "a_b", "a b", new('a', 64), "another-set", "é"];

    private static readonly ClientRecord Record = new(1);
    private static readonly ClientRecord Former = new(1);
    private static readonly AttemptId Attempt = AttemptId.Draw();

    internal static IEnumerable<RequestFault> All =>
        [
            .. Prepare,
            .. Deposit,
            .. DepositedHeader,
            .. Activate,
            .. Describe,
            .. Evaluate,
            .. Confirm,
            .. Retire,
            .. Delete,
            .. History,
            .. EndLogins,
            .. GetNotices,
            .. SetAddresses,
            .. SendTestMail,
            .. Sheets,
        ];

    /// <summary>A valid request for a record.</summary>
    internal static IMessage Valid(string method, ClientRecord record) =>
        method switch
        {
            "Prepare" => record.Prepare(),
            "Deposit" => record.DepositMessage(Bytes(200)),
            "Activate" => record.ActivateMessage(),
            "Describe" => ClientRequests.Describe(),
            "Evaluate" => record.Evaluate(Attempt),
            "Confirm" => record.ConfirmMessage(Attempt, 1),
            "Retire" => record.RetireMessage(record),
            "Delete" => record.DeleteMessage(RecordState.Active),
            "History" => ClientRequests.History(),
            "EndLogins" => ClientRequests.EndLogins(),
            "GetNotices" => ClientRequests.GetNotices(),
            "SendTestMail" => ClientRequests.SendTestMail(),
            "SetAddresses" => SetAddressesRequest(),
            "Sheets" => SheetsRequest(),
            "Claim" or "Stop" or "Resume" => SheetRequest(),
            _ => throw new ArgumentOutOfRangeException(nameof(method)),
        };

    private static IEnumerable<RequestFault> Prepare =>
        [
            .. Sets("Prepare", Record.Prepare, (m, set) => m.SetId = set),
            .. Lengths("Prepare", "record_id", Record.Prepare, (m, b) => m.RecordId = b, 0, 15, 17),
            .. Points("Prepare", Record.Prepare, (m, b) => m.Blinded = b),
        ];

    private static IEnumerable<RequestFault> Evaluate =>
        [
            .. Sets("Evaluate", EvaluateRequest, (m, set) => m.SetId = set),
            .. Lengths("Evaluate", "record_id", EvaluateRequest, (m, b) => m.RecordId = b, 0, 15, 17),
            .. Lengths("Evaluate", "attempt_id", EvaluateRequest, (m, b) => m.AttemptId = b, 0, 15, 17),
            .. Points("Evaluate", EvaluateRequest, (m, b) => m.Blinded = b),
        ];

    private static IEnumerable<RequestFault> Activate =>
        [
            .. Sets("Activate", Record.ActivateMessage, (m, set) => m.SetId = set),
            .. Lengths("Activate", "record_id", Record.ActivateMessage, (m, b) => m.RecordId = b, 0, 15, 17),
            .. Lengths("Activate", "signature", Record.ActivateMessage, (m, b) => m.Signature = b, 0, 63, 65, 72),
        ];

    private static IEnumerable<RequestFault> Describe => Sets("Describe", ClientRequests.Describe, (m, set) => m.SetId = set);

    private static IEnumerable<RequestFault> EndLogins => Sets("EndLogins", ClientRequests.EndLogins, (m, set) => m.SetId = set);

    private static IEnumerable<RequestFault> GetNotices => Sets("GetNotices", ClientRequests.GetNotices, (m, set) => m.SetId = set);

    private static IEnumerable<RequestFault> SendTestMail => Sets("SendTestMail", ClientRequests.SendTestMail, (m, set) => m.SetId = set);

    private static IEnumerable<RequestFault> SetAddresses =>
        [
            .. Sets("SetAddresses", SetAddressesRequest, (m, set) => m.SetId = set),
            Fault("SetAddresses", "addresses", "three", SetAddressesRequest, m => m.Addresses.Add("cy@example.com")),
            Fault("SetAddresses", "addresses[0]", "empty", SetAddressesRequest, m => m.Addresses[0] = ""),
            Fault("SetAddresses", "addresses[1]", "a line break", SetAddressesRequest, m => m.Addresses[1] += "\r\n"),
            .. new[] { "", "e", "EN", "de-ch" }.Select(l =>
                Fault("SetAddresses", "language", $"'{l}'", SetAddressesRequest, m => m.Language = l)
            ),
        ];

    private static IEnumerable<RequestFault> Sheets =>
        [
            .. Sets("Sheets", SheetsRequest, (m, set) => m.SetId = set),
            .. Lengths("Deposit", "claim_signature", DepositRequest, (m, b) => m.ClaimSignature = b, 1, 64),
            .. Lengths("Evaluate", "claim_signature", EvaluateRequest, (m, b) => m.ClaimSignature = b, 1, 64),
            .. ((string[])["Claim", "Stop", "Resume"]).SelectMany(method =>
                Sets(method, SheetRequest, (m, set) => m.SetId = set)
                    .Concat(Lengths(method, "record_id", SheetRequest, (m, b) => m.RecordId = b, 0, 15, 17))
            ),
        ];

    private static IEnumerable<RequestFault> History =>
        [
            .. Sets("History", ClientRequests.History, (m, set) => m.SetId = set),
            Fault("History", "before", "2^63", ClientRequests.History, m => m.Before = 1UL << 63),
            Fault("History", "before", "2^64 - 1", ClientRequests.History, m => m.Before = ulong.MaxValue),
        ];

    private static IEnumerable<RequestFault> Confirm =>
        [
            .. Sets("Confirm", ConfirmRequest, (m, set) => m.SetId = set),
            .. Lengths("Confirm", "record_id", ConfirmRequest, (m, b) => m.RecordId = b, 0, 15, 17),
            .. Lengths("Confirm", "attempt_id", ConfirmRequest, (m, b) => m.AttemptId = b, 0, 15, 17),
            .. Lengths("Confirm", "signature", ConfirmRequest, (m, b) => m.Signature = b, 0, 63, 65),
            Fault("Confirm", "sequence", "0", ConfirmRequest, m => m.Sequence = 0),
        ];

    private static IEnumerable<RequestFault> Retire =>
        [
            .. Sets("Retire", RetireRequest, (m, set) => m.SetId = set),
            .. Lengths("Retire", "record_id", RetireRequest, (m, b) => m.RecordId = b, 0, 15, 17),
            .. Lengths("Retire", "signature", RetireRequest, (m, b) => m.Signature = b, 0, 63, 65),
        ];

    private static IEnumerable<RequestFault> Delete =>
        [
            .. Sets("Delete", DeleteRequest, (m, set) => m.SetId = set),
            .. Lengths("Delete", "record_id", DeleteRequest, (m, b) => m.RecordId = b, 0, 15, 17),
            .. Lengths("Delete", "signature", DeleteRequest, (m, b) => m.Signature = b, 0, 63, 65),
            .. new[] { 0, 4, 5, -1, int.MaxValue }.Select(s =>
                Fault("Delete", "state", $"{s}", DeleteRequest, m => m.State = (RecordState)s)
            ),
        ];

    private static IEnumerable<RequestFault> Deposit =>
        [
            .. Sets("Deposit", DepositRequest, (m, set) => m.SetId = set),
            .. Lengths("Deposit", "sealed_key", DepositRequest, (m, b) => m.SealedKey = b, 0, 1025, 65536),
            .. Lengths("Deposit", "masked_share", DepositRequest, (m, b) => m.MaskedShare = b, 0, 31, 33, 64),
            .. Lengths("Deposit", "envelope", DepositRequest, (m, b) => m.Envelope = b, 0, 284, 65537),
            .. Lengths("Deposit", "deposit_signature", DepositRequest, (m, b) => m.DepositSignature = b, 0, 63, 65),
            .. Lengths("Deposit", "replace_signature", Replacing, (m, b) => m.ReplaceSignature = b, 0, 63, 65),
            .. Lengths("Deposit", "replaces_record_id", Replacing, (m, b) => m.ReplacesRecordId = b, 0, 15, 17),
            .. Lengths("Deposit", "replaces_pending", DepositRequest, (m, b) => m.ReplacesPending = b, 1, 15, 17),
        ];

    /// <summary>One fault that the header's own parser finds, and those that only a node can find.</summary>
    private static IEnumerable<RequestFault> DepositedHeader =>
        [
            HeaderFault("header.threshold", "1 of 3", h => h.Threshold = 1),
            HeaderFault("header.set_id", "another set", h => h.SetId = "acme-test"),
            HeaderFault("header.account_id", "another account", h => h.AccountId = Bytes(32)),
            HeaderFault("header.participants", "without this node", h => h.Participants[0].NodeId = "node-z.example"),
        ];

    private static SetAddressesRequest SetAddressesRequest() => ClientRequests.SetAddresses("ann@example.com", "ben@example.com");

    private static SheetsRequest SheetsRequest() => new() { SetId = ClientRecord.Set.Value };

    private static SheetRequest SheetRequest() => new() { SetId = $"{ClientRecord.Set}.sheet-1", RecordId = Bytes(RecordId.Size) };

    private static EvaluateRequest EvaluateRequest() => Record.Evaluate(Attempt);

    private static ConfirmRequest ConfirmRequest() => Record.ConfirmMessage(Attempt, 1);

    private static RetireRequest RetireRequest() => Record.RetireMessage(Record);

    private static DeleteRequest DeleteRequest() => Record.DeleteMessage(RecordState.Active);

    private static DepositRequest DepositRequest() => Record.DepositMessage(Bytes(200));

    private static DepositRequest Replacing() => Record.DepositMessage(Bytes(200), Former);

    private static RequestFault HeaderFault(string field, string wrong, Action<RecordHeader> spoil) =>
        Fault("Deposit", field, wrong, DepositRequest, m =>
        {
            RecordHeader header = RecordHeader.Parser.ParseFrom(m.Header);
            spoil(header);
            m.Header = header.ToByteString();
        });

    private static IEnumerable<RequestFault> Sets<T>(string method, Func<T> valid, Action<T, string> put)
        where T : IMessage => NoSet.Select(set => Fault(method, "set_id", $"'{set}'", valid, m => put(m, set)));

    private static IEnumerable<RequestFault> Lengths<T>(
        string method,
        string field,
        Func<T> valid,
        Action<T, ByteString> put,
        params int[] lengths
    )
        where T : IMessage => lengths.Select(n => Fault(method, field, $"{n} bytes", valid, m => put(m, Bytes(n))));

    private static IEnumerable<RequestFault> Points<T>(string method, Func<T> valid, Action<T, ByteString> put)
        where T : IMessage =>
        NoPoint.Append("").Select(x => Fault(method, "blinded", x, valid, m => put(m, ByteString.CopyFrom(Convert.FromHexString(x)))));

    private static RequestFault Fault<T>(string method, string field, string wrong, Func<T> valid, Action<T> spoil)
        where T : IMessage
    {
        T message = valid();
        spoil(message);
        return new RequestFault(method, field, wrong, message);
    }

    private static ByteString Bytes(int length) => ByteString.CopyFrom(new byte[length]);
}
