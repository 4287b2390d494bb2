using System.Security.Cryptography;
using Custodian.Core.Rules;
using Google.Protobuf;

namespace Custodian.Core.Requests;

/// <summary>A parsed Prepare, with the blinded point as 65 bytes.</summary>
internal sealed record PrepareCall(RecordId Record, ReadOnlyMemory<byte> Point);

/// <summary>A parsed Evaluate: the call for the rule, and the blinded point for the HSM, 65 bytes.</summary>
internal sealed record ParsedEvaluate(EvaluateCall Call, ReadOnlyMemory<byte> Point)
{
    /// <summary>Set exactly if the account is a sheet's.</summary>
    internal ClaimProof? Proof { get; init; }
}

/// <summary>
/// Parses the messages of protocol.md section 12, whose set_id the caller has parsed. Throws <see cref="RefusedException"/> at the first
/// invalid field. Unknown fields are ignored, as usual in proto3.
/// </summary>
internal static class RequestParser
{
    internal static PrepareCall Prepare(PrepareRequest wire) =>
        new(Field.Record("record_id", wire.RecordId), Field.Point("blinded", wire.Blinded));

    internal static ParsedEvaluate Evaluate(EvaluateRequest wire, bool isOfSheet = false)
    {
        RecordId record = Field.Record("record_id", wire.RecordId);
        AttemptId attempt = Field.Attempt(wire.AttemptId);
        ReadOnlyMemory<byte> point = Field.Point("blinded", wire.Blinded);
        ReadOnlyMemory<byte> signature = wire.ClaimSignature.IsEmpty ? default : Field.ClaimSignature(wire.ClaimSignature, isOfSheet);
        return new ParsedEvaluate(new EvaluateCall(record, attempt, SHA256.HashData(wire.Blinded.Span)), point)
        {
            Proof = isOfSheet ? new ClaimProof(wire.Blinded.Memory, signature) : null,
        };
    }

    internal static SignedCall Activate(ActivateRequest wire) => Signed(wire.RecordId, wire.Signature);

    internal static ConfirmCall Confirm(ConfirmRequest wire)
    {
        RecordId record = Field.Record("record_id", wire.RecordId);
        AttemptId attempt = Field.Attempt(wire.AttemptId);
        ReadOnlyMemory<byte> signature = Field.Exactly("signature", wire.Signature, OwnerSignature.Size);
        return wire.Sequence > 0
            ? new ConfirmCall(record, attempt, wire.Sequence, signature)
            : throw RefusedException.Invalid("sequence", "at least 1");
    }

    internal static SignedCall Retire(RetireRequest wire) => Signed(wire.RecordId, wire.Signature);

    internal static DeleteCall Delete(DeleteRequest wire)
    {
        SignedCall call = Signed(wire.RecordId, wire.Signature);
        return wire.State is RecordState.Pending or RecordState.Active or RecordState.Superseded
            ? new DeleteCall(call.Record, wire.State, call.Signature)
            : throw RefusedException.Invalid("state", "PENDING, ACTIVE or SUPERSEDED");
    }

    /// <summary>The record of a Claim, Stop or Resume.</summary>
    internal static RecordId Sheet(SheetRequest wire) => Field.Record("record_id", wire.RecordId);

    /// <summary>The record of a Stop or Resume, whose account must be a sheet's.</summary>
    internal static RecordId Sheet(SheetRequest wire, AccountName name) =>
        name.IsOfSheet ? Sheet(wire) : throw RefusedException.Invalid("set_id", "a set's name with .sheet-1 to .sheet-9");

    /// <summary>The accounts that a call of Sheets asks about. It must name the main account.</summary>
    internal static IEnumerable<AccountName> Sheets(AccountName name) =>
        name.Main == name ? name.Sheets : throw RefusedException.Invalid("set_id", "the set's own name, without a suffix");

    /// <summary>Index + 1 of the oldest entry that the client has; 0 for the newest page.</summary>
    internal static long History(HistoryRequest wire) =>
        wire.Before <= long.MaxValue ? (long)wire.Before : throw RefusedException.Invalid("before", "an index of the log, plus 1");

    private static SignedCall Signed(ByteString record, ByteString signature) =>
        new(Field.Record("record_id", record), Field.Exactly("signature", signature, OwnerSignature.Size));
}
