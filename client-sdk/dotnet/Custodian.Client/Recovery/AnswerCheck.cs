using System.Diagnostics.CodeAnalysis;
using Custodian.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Client.Recovery;

/// <summary>
/// Checks an EvaluateResponse (protocol.md section 14). If it fails, the node is faulty. Pure. Above all, the masked share must be the one
/// that the owner deposited. Otherwise a node could choose a share with which only one guess of the secret succeeds, and learn from the
/// client's success whether that guess was right.
/// </summary>
internal static class AnswerCheck
{
    private const int FirstReserved = 10;
    private const int LastReserved = 12;

    /// <summary>Says which check the node's answer fails; null if the answer is valid.</summary>
    internal static string? WhyFaulty(EvaluateResponse response, Header header, NodeId node, AccountId account) =>
        HasReservedFields(response) ? "its answer carries fields that version 1 does not know how to apply"
        : response.MaskedShare.Length != Limits.ShareSize ? "its masked share is not 32 bytes"
        : !IsDeposited(response, header, node, account) ? "its masked share is not the one that was deposited"
        : !header.EnvelopeDigest.Span.SequenceEqual(Envelope.Digest(response.Envelope.Span))
            ? "its envelope is not the one that was deposited"
        : !P256.IsXCoordinate(response.Evaluated.Span) ? "what it evaluated is no point of the curve"
        : header.Sheet is null && response.AttemptsRemaining >= header.MaxAttempts ? "it shows no charge for the attempt"
        : null;

    private static bool IsDeposited(EvaluateResponse response, Header header, NodeId node, AccountId account)
    {
        byte[] body = SignatureBody.Deposit(header.Hash.Span, response.MaskedShare.Span);
        byte[] message = OwnerSignature.Message(SignaturePurpose.Deposit, node, account, header.RecordId, body);
        return OwnerSignature.Verify(header.OwnerPublicKey.Span, message, response.DepositSignature.Span);
    }

    /// <summary>
    /// Whether the answer has a top-level protobuf field that is reserved for later versions. Groups are treated as reserved: version 1 has
    /// none, and a node could nest them so deep that skipping them fails. So is any field that cannot be skipped.
    /// </summary>
    [SuppressMessage("Design", "CA1031:Do not catch general exception types", Justification = "the scan fails closed")]
    private static bool HasReservedFields(EvaluateResponse response)
    {
        try
        {
            using CodedInputStream stream = new(response.ToByteArray());
            for (uint tag = stream.ReadTag(); tag != 0; tag = stream.ReadTag())
            {
                if (IsReserved(tag))
                {
                    return true;
                }

                stream.SkipLastField();
            }

            return false;
        }
        catch (Exception)
        {
            return true;
        }
    }

    private static bool IsReserved(uint tag) =>
        WireFormat.GetTagFieldNumber(tag) is >= FirstReserved and <= LastReserved
        || WireFormat.GetTagWireType(tag) is WireFormat.WireType.StartGroup or WireFormat.WireType.EndGroup;
}
