using Google.Protobuf;

namespace Custodian.Core.Requests;

/// <summary>Converts the fields of a request to types. Throws <see cref="RefusedException"/> if a field is invalid.</summary>
internal static class Field
{
    /// <summary>A record_id of 16 bytes.</summary>
    internal static RecordId Record(string field, ByteString bytes) =>
        RecordId.TryRead(bytes.Span, out RecordId id) ? id : throw RefusedException.Invalid(field, "16 bytes");

    /// <summary>A record_id of 16 bytes, or none.</summary>
    internal static RecordId? OptionalRecord(string field, ByteString bytes) =>
        bytes.IsEmpty ? null
        : RecordId.TryRead(bytes.Span, out RecordId id) ? id
        : throw RefusedException.Invalid(field, "16 bytes, or empty");

    /// <summary>An attempt_id of 16 bytes.</summary>
    internal static AttemptId Attempt(ByteString bytes) =>
        AttemptId.TryRead(bytes.Span, out AttemptId id) ? id : throw RefusedException.Invalid("attempt_id", "16 bytes");

    /// <summary>A claim_signature of 64 bytes, which only a sheet's account takes.</summary>
    internal static ReadOnlyMemory<byte> ClaimSignature(ByteString bytes, bool isOfSheet) =>
        isOfSheet
            ? Exactly("claim_signature", bytes, OwnerSignature.Size)
            : throw RefusedException.Invalid("claim_signature", "empty, except for a sheet");

    /// <summary>Bytes of one length.</summary>
    internal static ReadOnlyMemory<byte> Exactly(string field, ByteString bytes, int length) =>
        bytes.Length == length ? bytes.Memory : throw RefusedException.Invalid(field, $"{length} bytes");

    /// <summary>Bytes of a length between two bounds, inclusive.</summary>
    internal static ReadOnlyMemory<byte> Between(string field, ByteString bytes, int shortest, int longest) =>
        bytes.Length >= shortest && bytes.Length <= longest
            ? bytes.Memory
            : throw RefusedException.Invalid(field, $"{shortest} to {longest} bytes");

    /// <summary>
    /// Converts the blinded x-coordinate to the 65-byte point with even y. The check is needed before the HSM gets it (section 6): on
    /// hardware that does not check, points off the curve reveal the key bit by bit.
    /// </summary>
    internal static ReadOnlyMemory<byte> Point(string field, ByteString x)
    {
        byte[] point = new byte[P256.PointSize];
        return P256.TryLiftX(x.Span, point)
            ? point
            : throw RefusedException.Invalid(field, "the x-coordinate of a P-256 point, 32 bytes big-endian");
    }
}
