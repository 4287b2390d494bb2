using Custodian.Client.Operations;

namespace Custodian.Client.Retirement;

/// <summary>
/// Destroys the records that an interrupted change has left, if the user has agreed to remove them. The present record's owner key signs
/// the Retire calls (protocol.md section 14).
/// </summary>
internal static class RetirementFlow
{
    /// <exception cref="OperationCanceledException">Cancelled. Records that were already retired stay destroyed.</exception>
    internal static async Task<RetireResult> RunAsync(
        Operation operation,
        RetirementFacts now,
        SigningKey owner,
        CancellationToken cancellation
    )
    {
        Verdict verdict = RetirementRule.Decide(now);
        ImmutableArray<NodeId> nodes = [.. verdict.Calls.Select(c => c.Node).Distinct()];
        StageProgress stage = new(operation.Progress, CustodyStage.Retiring, nodes.Length);
        Destruction[] sent = await Task.WhenAll(nodes.Select(RetireAsync)).ConfigureAwait(false);
        ImmutableArray<DestructiveCall> done = [.. sent.SelectMany(s => s.Done)];
        ImmutableArray<LeftoverRecord> leftovers = Leftovers.After(now, done);
        return new RetireResult
        {
            Retired = [.. done.Select(c => c.Node).Distinct()],
            Leftovers = leftovers,
            IsComplete = !leftovers.Any(l => now.GivenUp.Contains(l.Record.Id)),
            Nodes = now.View.Outcomes.SetItems(
                nodes.Zip(sent, (node, s) => KeyValuePair.Create(node, s.Outcome)).Where(o => o.Value != NodeOutcome.Answered)
            ),
        };

        async Task<Destruction> RetireAsync(NodeId node)
        {
            Destruction retired = await Destruction.RunAsync(operation, verdict.At(node), _ => owner, cancellation).ConfigureAwait(false);
            stage.Done(node, retired.Outcome);
            return retired;
        }
    }
}
