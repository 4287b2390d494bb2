using Custodian.Client;

namespace Custodian.Vault;

/// <summary>Whether a server refuses the user's older logins.</summary>
public enum LoginsEnded
{
    /// <summary>The server did not answer, or refused to end the logins.</summary>
    Failed,

    /// <summary>The server now refuses the user's older logins.</summary>
    Ended,
}

/// <summary>
/// The result of locking a thief out, the first step after a theft: which servers have ended the older logins, and whether sharing has
/// ended (new-key.md section 2).
/// </summary>
public sealed class LockOut
{
    internal LockOut(LoginsEnded? vault, IReadOnlyDictionary<NodeId, NodeOutcome> outcomes, bool isSharingEnded)
    {
        (Vault, Outcomes, IsSharingEnded) = (vault, outcomes, isSharingEnded);
        Nodes = outcomes.ToDictionary(node => node.Key, node => ResultOf(node.Value));
    }

    /// <summary>Whether the vault has ended the user's older logins; null if no vault was named.</summary>
    public LoginsEnded? Vault { get; }

    /// <summary>For each node of the custodians and of the service, whether it has ended the user's older logins.</summary>
    public IReadOnlyDictionary<NodeId, LoginsEnded> Nodes { get; }

    /// <summary>Whether nobody can read what the user, or the thief, has shared. True without a vault.</summary>
    public bool IsSharingEnded { get; }

    internal IReadOnlyDictionary<NodeId, NodeOutcome> Outcomes { get; }

    /// <summary>Why <see cref="Vault"/> is <see cref="LoginsEnded.Failed"/>; else null.</summary>
    internal VaultException? VaultError { get; init; }

    internal static LoginsEnded ResultOf(NodeOutcome outcome) =>
        outcome.Condition == NodeCondition.Answered ? LoginsEnded.Ended : LoginsEnded.Failed;
}
