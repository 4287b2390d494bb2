namespace Custodian.Client.Accounts;

/// <summary>The counts on which the safety of a change rests (protocol.md section 14). Pure.</summary>
internal static class Majority
{
    /// <summary>
    /// How many nodes must have activated a record before the record that it replaced may be destroyed: ceil((n+t)/2). Any two groups of
    /// this size share at least t nodes, and at least one of these is honest.
    /// </summary>
    internal static int ToRetire(int nodes, int threshold) => (nodes + threshold + 1) / 2;

    /// <summary>How many nodes must have stored a record before the first Activate: all, or t+1 where the caller allows it.</summary>
    internal static int ToActivate(int nodes, int threshold, bool allowPartial) => allowPartial ? Math.Min(nodes, threshold + 1) : nodes;

    /// <summary>
    /// How many good answers that do not fit together prove that the secret was wrong: 2t-1. Fewer than t nodes lie, so at least t of these
    /// answers are honest.
    /// </summary>
    internal static int ToBlameTheSecret(int threshold) => (2 * threshold) - 1;
}
