namespace Custodian.Client.Operations;

/// <summary>Counts the nodes of one stage for the caller's progress. A stage that has nothing to do is not reported.</summary>
internal sealed class StageProgress
{
    private readonly GuardedProgress _progress;
    private readonly CustodyStage _stage;
    private readonly int _total;
    private int _done;

    /// <summary>Reports the beginning of a stage.</summary>
    /// <param name="progress">Where to.</param>
    /// <param name="stage">The stage.</param>
    /// <param name="total">How many nodes it asks; 1 for work of the device itself.</param>
    internal StageProgress(GuardedProgress progress, CustodyStage stage, int total = 1)
    {
        (_progress, _stage, _total) = (progress, stage, total);
        if (total > 0)
        {
            _progress.Report(new CustodyProgress(stage, null, null, 0, total));
        }
    }

    internal void Done(NodeId node, NodeOutcome outcome) =>
        _progress.Report(new CustodyProgress(_stage, node, outcome, Interlocked.Increment(ref _done), _total));
}
