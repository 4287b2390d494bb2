using System.Collections.Concurrent;

namespace Custodian.Client.Access;

/// <summary>
/// The app's token for one server, during one call of an account. All operations of that call share it, also those in the background. The
/// next call asks again, because the user may log out, or log in again.
/// </summary>
internal sealed class CallToken
{
    private static readonly AsyncLocal<ConcurrentDictionary<(SingleUser, string), CallToken>> s_ofCall = new();

    private Task<string>? _asked;

    internal bool IsKept => _asked is { IsCompletedSuccessfully: true };

    /// <summary>Call it in an async method. It holds for the rest of that method, and for all work that the method starts.</summary>
    internal static void BeginCall() => s_ofCall.Value = [];

    /// <summary>Outside a call of an account, nobody shares the result.</summary>
    internal static CallToken For(SingleUser? user, string server) =>
        user is not null && s_ofCall.Value is { } all ? all.GetOrAdd((user, server), _ => new()) : new();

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
