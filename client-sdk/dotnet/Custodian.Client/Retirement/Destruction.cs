using Custodian.Client.Operations;

namespace Custodian.Client.Retirement;

/// <summary>The result of sending Retire and Delete calls to one node.</summary>
/// <param name="Done">The calls that the node has carried out.</param>
/// <param name="Outcome">
/// The node's last failure. It is a success if no call failed, or if a later Delete removed all of the user's records there.
/// </param>
internal sealed record Destruction(ImmutableArray<DestructiveCall> Done, NodeOutcome Outcome)
{
    /// <summary>Sends a node its calls, one after the other. A crash in here leaves records that the next operation finds again.</summary>
    /// <param name="operation">Sends the calls to the nodes, for one user.</param>
    /// <param name="calls">The node's part of a <see cref="Verdict"/>.</param>
    /// <param name="signer">Gives the owner key for a call: that of the ACTIVE record for a Retire, the record's own for a Delete.</param>
    /// <param name="cancellation">Cancels.</param>
    internal static async Task<Destruction> RunAsync(
        Operation operation,
        ImmutableArray<DestructiveCall> calls,
        Func<DestructiveCall, SigningKey> signer,
        CancellationToken cancellation
    )
    {
        Destruction sent = new([], NodeOutcome.Answered);
        foreach (DestructiveCall call in calls)
        {
            NodeOutcome outcome = call.DeletesAs is { } state
                ? (await operation.DeleteAsync(call.Node, call.Record, state, signer(call), cancellation).ConfigureAwait(false)).Outcome
                : (await operation.RetireAsync(call.Node, call.Record, signer(call), cancellation).ConfigureAwait(false)).Outcome;
            if (outcome.Condition != NodeCondition.Answered)
            {
                sent = sent with { Outcome = outcome };
            }
            else if (call.EmptiesNode)
            {
                return new Destruction(sent.Done.Add(call), outcome);
            }
            else
            {
                sent = sent with { Done = sent.Done.Add(call) };
            }
        }

        return sent;
    }
}
