namespace Custodian.Client;

/// <summary>How a node fared in an operation.</summary>
public enum NodeCondition
{
    /// <summary>It did what was asked.</summary>
    Answered,

    /// <summary>It was asked, and the operation ended before it answered.</summary>
    Unanswered,

    /// <summary>The operation did not need this node.</summary>
    NotAsked,

    /// <summary>It refused; <see cref="NodeOutcome.Refusal"/> says why.</summary>
    Refused,

    /// <summary>It could not be reached, or the connection broke, as often as it was tried.</summary>
    Unreachable,

    /// <summary>It did not answer in time, as often as it was tried.</summary>
    TimedOut,

    /// <summary>Its certificate or its encryption cannot be trusted. Perhaps somebody else answers at its address.</summary>
    Untrusted,

    /// <summary>Its answer fails a check: the node is broken, or it lies (protocol.md section 14).</summary>
    Faulty,

    /// <summary>
    /// The application had no token for it, or one that names another user than the other nodes' tokens do. If its token function threw,
    /// <see cref="NodeOutcome.Explanation"/> has the text of that exception.
    /// </summary>
    NoToken,

    /// <summary>
    /// It shows a record that also names a node unknown to this client: the set file is older than the record. Load the app's newest set
    /// file. If that names the same nodes, this node lies. A recovery uses its answer, and no change touches it.
    /// </summary>
    OutdatedSet,
}
