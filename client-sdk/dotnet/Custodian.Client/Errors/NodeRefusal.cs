namespace Custodian.Client;

/// <summary>A node's refusal (protocol.md section 13).</summary>
/// <param name="Reason">The reason; null if the node gave none that this version knows.</param>
/// <param name="Field">The field of the request or the claim of the token that is wrong; null if the node names none.</param>
/// <param name="Expected">The rule for <paramref name="Field"/>, such as <c>32 bytes</c>; null if the node names no field.</param>
/// <param name="RetryAfter">The time to wait before the next try; null if the node gives none.</param>
/// <param name="RequestId">The node's name for the call, for questions to its operator; null if it gave none.</param>
public sealed record NodeRefusal(RefusalReason? Reason, string? Field, string? Expected, TimeSpan? RetryAfter, string? RequestId)
{
    /// <summary>The time that the server claims to have, if it refused the times of a bound login's token.</summary>
    internal DateTimeOffset? ServerTime { get; init; }

    /// <summary>Whether the server says that a bound login is too old. The user must log in again.</summary>
    public bool IsLoginEnded => Reason == RefusalReason.TokenRejected && Field == LoginFaults.Ended;

    /// <summary>
    /// How far the device's clock is ahead of the server's, if the server refused a bound login's token for that; negative if it is behind.
    /// Null for other refusals.
    /// </summary>
    public TimeSpan? ClockAhead { get; internal init; }

    /// <summary>The refusal in one line.</summary>
    public override string ToString() =>
        (Reason?.WireName() ?? "refused")
        + (Field is null ? "" : $": {Field} should be {Expected}")
        + (RetryAfter is { } wait ? $", again in {Math.Ceiling(wait.TotalSeconds):0} s" : "")
        + (RequestId is null ? "" : $" (request {RequestId})");
}
