namespace Custodian.Server.Host;

/// <summary>
/// Resources that were opened one after the other. Disposing closes them, the newest first. So a start that fails half-way closes what it
/// has opened in the same order as a stop.
/// </summary>
internal sealed class DisposalStack : IAsyncDisposable
{
    private Stack<Func<ValueTask>> _closings = [];

    internal T Add<T>(T opened)
        where T : IDisposable
    {
        Defer(() =>
        {
            opened.Dispose();
            return ValueTask.CompletedTask;
        });
        return opened;
    }

    internal void Defer(Func<ValueTask> close) => _closings.Push(close);

    /// <summary>Hands everything to a new stack, and leaves this one empty.</summary>
    internal DisposalStack Move()
    {
        var next = new DisposalStack { _closings = _closings };
        _closings = [];
        return next;
    }

    public async ValueTask DisposeAsync()
    {
        while (_closings.TryPop(out Func<ValueTask>? close))
        {
            await close();
        }
    }
}
