namespace Custodian.Client;

/// <summary>How one node fared in an operation, and why.</summary>
/// <param name="Condition">The kind of outcome.</param>
/// <param name="Explanation">Why, in words for a person; holds no secret, no token and no account name.</param>
/// <param name="Refusal">The node's refusal when <paramref name="Condition"/> is <see cref="NodeCondition.Refused"/>, else null.</param>
public sealed record NodeOutcome(NodeCondition Condition, string Explanation, NodeRefusal? Refusal = null)
{
    /// <summary>The node did what was asked.</summary>
    public static NodeOutcome Answered { get; } = new(NodeCondition.Answered, "answered");

    /// <summary>The operation ended before the node answered.</summary>
    public static NodeOutcome Unanswered { get; } = new(NodeCondition.Unanswered, "had not answered when the operation ended");

    internal static NodeOutcome Gone { get; } = NotAsked("is gone, and was not asked");

    internal static NodeOutcome Unknown { get; } = NotAsked("is not in this device's set file, and was not asked");

    internal static NodeOutcome Unavailable { get; } =
        new(NodeCondition.Refused, "cannot evaluate a secret now", new(RefusalReason.HsmUnavailable, null, null, null, null));

    /// <summary>Whether its answer is used.</summary>
    internal bool HasAnswered => Condition is NodeCondition.Answered or NodeCondition.OutdatedSet;

    /// <summary>Whether the same call may succeed soon.</summary>
    internal bool IsTransient =>
        Condition is NodeCondition.Unreachable or NodeCondition.TimedOut
        || Refusal?.Reason is RefusalReason.Overloaded or RefusalReason.HsmUnavailable or RefusalReason.StorageUnavailable;

    /// <summary>The explanation.</summary>
    public override string ToString() => Explanation;

    internal static NodeOutcome NotAsked(string why) => new(NodeCondition.NotAsked, why);

    internal static NodeOutcome Faulty(string why) => new(NodeCondition.Faulty, $"faulty: {why}");

    internal static NodeOutcome OutdatedSet(NodeId unknown) =>
        new(
            NodeCondition.OutdatedSet,
            $"its record names {unknown}, which this device's set file lacks: the file may be too old, or the record planted"
        );

    internal static NodeOutcome Refused(NodeRefusal refusal) => new(NodeCondition.Refused, $"refused: {refusal}", refusal);
}
