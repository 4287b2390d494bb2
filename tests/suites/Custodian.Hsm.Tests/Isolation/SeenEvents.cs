using System.Threading.Channels;

namespace Custodian.Hsm.Tests.Isolation;

/// <summary>Records the events of the HSM's processes, so that a test can wait for them and count them.</summary>
internal sealed class SeenEvents
{
    private readonly Channel<IsolationEvent> events = Channel.CreateUnbounded<IsolationEvent>();
    private readonly List<IsolationEvent> seen = [];

    internal void See(IsolationEvent happened)
    {
        lock (seen)
        {
            seen.Add(happened);
        }
        events.Writer.TryWrite(happened);
    }

    internal IReadOnlyList<T> Of<T>()
        where T : IsolationEvent
    {
        lock (seen)
        {
            return [.. seen.OfType<T>()];
        }
    }

    /// <summary>Waits for the next event of this kind, after the last one that was returned.</summary>
    internal async Task<T> NextAsync<T>()
        where T : IsolationEvent
    {
        using var patience = new CancellationTokenSource(Patience.Limit, TimeProvider.System);
        while (true)
        {
            if (await events.Reader.ReadAsync(patience.Token) is T awaited)
            {
                return awaited;
            }
        }
    }
}
