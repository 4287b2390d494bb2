using Custodian.Node.Tests.Storage;

namespace Custodian.Node.Tests.Api.Node;

/// <summary>Keeps a database's writer busy with one call until disposal.</summary>
internal sealed class HeldWriter : IDisposable
{
    private readonly ManualResetEventSlim _gate = new();

    /// <summary>Also fills the queue.</summary>
    internal static async Task<HeldWriter> FillAsync(NodeStore store)
    {
        HeldWriter held = await HoldAsync(store);
        for (int i = 0; i < store.Database.Options.QueueLength; i++)
        {
            _ = store.DecideAsync(Samples.NewAccount(), _ => Keep(), CancellationToken.None);
        }

        return held;
    }

    internal static async Task<HeldWriter> HoldAsync(NodeStore store)
    {
        var held = new HeldWriter();
        var taken = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _ = store.DecideAsync(
            Samples.NewAccount(),
            _ =>
            {
                taken.TrySetResult();
                held._gate.Wait();
                return Keep();
            },
            CancellationToken.None
        );
        await taken.Task;
        return held;
    }

    // The event is not disposed, because the writer may still wait for it.
    public void Dispose() => _gate.Set();

    private static Decision<StateAnswer> Keep() => Decision<StateAnswer>.Keep(new StateAnswer(RecordState.Active, 1));
}
