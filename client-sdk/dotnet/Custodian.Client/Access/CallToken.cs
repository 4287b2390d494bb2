namespace Custodian.Client.Access;

/// <summary>The app's token for one server. Operations that need it at the same time ask the app only once.</summary>
internal sealed class CallToken
{
    private Task<string>? _asked;

    internal bool IsKept => _asked is { IsCompletedSuccessfully: true };

    internal async Task<string> GetAsync(Func<CancellationToken, ValueTask<string>> ask, CancellationToken cancellation)
    {
        TaskCompletionSource<Task<string>> own = new();
        Task<string> asked = own.Task.Unwrap();
        if (Interlocked.CompareExchange(ref _asked, asked, null) is { } others)
        {
            await ((Task)others).WaitAsync(cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellation.ThrowIfCancellationRequested();
            if (others.IsCompletedSuccessfully)
            {
                return await others.ConfigureAwait(false);
            }

            // That operation may have been cancelled, so its failure does not count here.
            _asked = asked;
        }

        own.SetResult(AskAsync());
        return await asked.ConfigureAwait(false);

        async Task<string> AskAsync() => await ask(cancellation).ConfigureAwait(false);
    }

    /// <summary>Forgets a token that has expired, or that the server has rejected.</summary>
    internal void Forget() => _asked = null;
}
