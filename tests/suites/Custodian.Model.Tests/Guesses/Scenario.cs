namespace Custodian.Model.Tests.Guesses;

/// <summary>The small numbers of one search. Nothing limits the thief's requests, the resends, the replays or the HSM's failures.</summary>
/// <param name="MaxAttempts">The <c>max_attempts</c> of every record.</param>
/// <param name="Recoveries">How many Confirms the user signs for the node, over all records.</param>
/// <param name="AtHsm">How many requests can be between their charge and their end at the same time.</param>
/// <param name="Renews">Whether the user makes a second record under the same secret.</param>
internal sealed record Scenario(int MaxAttempts, int Recoveries, int AtHsm, bool Renews = false)
{
    /// <summary>Whether the thief also has the owner keys of the user's records.</summary>
    internal bool HasOwnerKey { get; init; }

    /// <summary>How often the operator restores a backup, which can be of any earlier state that has the user's record.</summary>
    internal int Restores { get; init; }
}
