using Custodian.Client.Operations;

namespace Custodian.Client.Retirement;

/// <summary>The destructive calls that one node has carried out.</summary>
/// <param name="Done">The calls that it answered.</param>
/// <param name="Outcome">Its last failure, unless it has no record any more.</param>
internal sealed record Destruction(ImmutableArray<DestructiveCall> Done, NodeOutcome Outcome)
{
    /// <summary>Sends a node its calls, one after the other. A crash in here leaves records that the next operation finds again.</summary>
    /// <param name="operation">The calls, for one user.</param>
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
