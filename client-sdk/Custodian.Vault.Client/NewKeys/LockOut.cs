using Custodian.Client;

namespace Custodian.Vault;

/// <summary>Whether a server refuses the user's older logins.</summary>
public enum LoginsEnded
{
    /// <summary>It did not answer, or refused the call.</summary>
    Failed,

    /// <summary>It is too old for the call. A thief's login lasts there until it ends by itself.</summary>
    Unsupported,

    /// <summary>It refuses them.</summary>
    Ended,
}

/// <summary>What a thief can no longer do after the first step of replacing a key (new-key.md section 2).</summary>
public sealed class LockOut
{
    internal LockOut(LoginsEnded? vault, IReadOnlyDictionary<NodeId, NodeOutcome> outcomes, bool isSharingEnded)
    {
        (Vault, Outcomes, IsSharingEnded) = (vault, outcomes, isSharingEnded);
        Nodes = outcomes.ToDictionary(node => node.Key, node => ResultOf(node.Value));
    }

    /// <summary>The logins at the vault; null if no vault was named.</summary>
    public LoginsEnded? Vault { get; }

    /// <summary>The logins at the nodes of the custodians and of the service.</summary>
    public IReadOnlyDictionary<NodeId, LoginsEnded> Nodes { get; }

    /// <summary>Whether nobody can read what the user, or the thief, has shared. True without a vault.</summary>
    public bool IsSharingEnded { get; }

    internal IReadOnlyDictionary<NodeId, NodeOutcome> Outcomes { get; }

    /// <summary>Why <see cref="Vault"/> is <see cref="LoginsEnded.Failed"/>; else null.</summary>
    internal VaultException? VaultError { get; init; }

    internal static LoginsEnded ResultOf(NodeOutcome outcome) =>
        outcome.Condition == NodeCondition.Answered ? LoginsEnded.Ended
        : outcome.IsUnknownCall ? LoginsEnded.Unsupported
        : LoginsEnded.Failed;
}
