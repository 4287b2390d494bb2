namespace Custodian.Protocol;

/// <summary>A refusal by rule (protocol.md section 13).</summary>
/// <param name="Reason">Why.</param>
/// <param name="Fault">For INVALID_REQUEST the field that is wrong; for a token that its issuer signed, the claim.</param>
/// <param name="RetryAfter">When to come again, where the reason says so.</param>
internal sealed record Refusal(RefusalReason Reason, FieldFault? Fault = null, TimeSpan? RetryAfter = null)
{
    /// <summary>A reason for the server's log alone. The sender of an unverified token learns nothing of the server.</summary>
    internal string? Note { get; init; }

    /// <summary>The server's time, if the times that a device has signed do not fit it (login.md, "Refusals").</summary>
    internal DateTimeOffset? ServerTime { get; init; }

    internal static Refusal Invalid(string field, string expected) => new(RefusalReason.InvalidRequest, new FieldFault(field, expected));
}
