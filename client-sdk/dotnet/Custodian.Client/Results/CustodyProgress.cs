namespace Custodian.Client;

/// <summary>The stage of an operation.</summary>
public enum CustodyStage
{
    /// <summary>Asking the nodes what they hold.</summary>
    Describing,

    /// <summary>Stretching the user's secret, which takes the device a moment on purpose.</summary>
    Stretching,

    /// <summary>Having each node make a key for the new record.</summary>
    Preparing,

    /// <summary>Storing the new record.</summary>
    Depositing,

    /// <summary>Putting the new record into effect.</summary>
    Activating,

    /// <summary>Asking the nodes to evaluate the secret.</summary>
    Evaluating,

    /// <summary>Giving the attempts back.</summary>
    Confirming,

    /// <summary>Removing what the new record has replaced.</summary>
    Retiring,

    /// <summary>Deleting records.</summary>
    Deleting,
}

/// <summary>
/// A step of an operation. Reports come from any thread, and only until the call has returned or thrown; <see
/// cref="RecoverResult.Settlement"/> tells how the rest of a recovery went. A <see cref="Progress{T}"/> passes reports on through its
/// synchronisation context: without one, it may do so late and in another order.
/// </summary>
/// <param name="Stage">The stage of the operation.</param>
/// <param name="Node">The node that has just answered or failed; null for the beginning of a stage.</param>
/// <param name="Outcome">How that node fared; null for the beginning of a stage.</param>
/// <param name="Done">How many nodes have answered or failed in this stage.</param>
/// <param name="Total">How many nodes the stage asks; 1 for work of the device itself. Never 0, so a progress bar can show Done /
/// Total.</param>
public sealed record CustodyProgress(CustodyStage Stage, NodeId? Node, NodeOutcome? Outcome, int Done, int Total)
{
    /// <summary>Whether the stage waits for nodes that have failed; see <see cref="CustodianClientOptions.OutageTimeout"/>.</summary>
    public bool IsResend { get; init; }
}
