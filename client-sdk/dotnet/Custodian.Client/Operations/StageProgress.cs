namespace Custodian.Client.Operations;

/// <summary>Counts the nodes of one stage for the caller's progress. A stage that has nothing to do is not reported.</summary>
internal sealed class StageProgress
{
    private readonly GuardedProgress _progress;
    private readonly CustodyStage _stage;
    private readonly int _total;
    private readonly bool _isResend;
    private int _done;

    /// <summary>Reports the beginning of a stage.</summary>
    /// <param name="progress">Where to.</param>
    /// <param name="stage">The stage.</param>
    /// <param name="total">How many nodes it asks; 1 for work of the device itself.</param>
    /// <param name="isResend">See <see cref="CustodyProgress.IsResend"/>.</param>
    internal StageProgress(GuardedProgress progress, CustodyStage stage, int total = 1, bool isResend = false)
    {
        (_progress, _stage, _total, _isResend) = (progress, stage, total, isResend);
        if (total > 0)
        {
            _progress.Report(new CustodyProgress(stage, null, null, 0, total) { IsResend = isResend });
        }
    }

    internal void Done(NodeId node, NodeOutcome outcome) =>
        _progress.Report(new CustodyProgress(_stage, node, outcome, Interlocked.Increment(ref _done), _total) { IsResend = _isResend });
}
