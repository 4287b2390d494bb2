using Custodian.Client;

namespace Custodian.EndToEnd.Tests.Faults;

/// <summary>Tells a test when an operation of the SDK has reached a stage.</summary>
/// <param name="stage">The stage.</param>
/// <param name="done">How many nodes must have answered or failed in it; 0 for its beginning.</param>
internal sealed class StageSignal(CustodyStage stage, int done = 0) : IProgress<CustodyProgress>
{
    private readonly TaskCompletionSource _reached = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Waits until the operation has reached the stage, or has ended without it.</summary>
    internal Task ReachedAsync(Task operation) => Task.WhenAny(_reached.Task, operation).WaitAsync(Patience.Limit, TimeProvider.System);

    public void Report(CustodyProgress value)
    {
        if (value.Stage == stage && value.Done >= done)
        {
            _reached.TrySetResult();
        }
    }
}
