namespace Custodian.Client.Access;

/// <summary>
/// Keeps the app's tokens while calls of one account run, so that a call asks once for each server. The next call asks again, because the
/// user may log out, or log in again. Thread-safe.
/// </summary>
internal sealed class TokenCache
{
    private readonly Lock _lock = new();
    private readonly Dictionary<(SingleUser, string), CallToken> _tokens = [];
    private int _calls;

    /// <summary>Forgets the tokens of earlier calls, and keeps new ones until the result is disposed.</summary>
    internal IDisposable BeginCall()
    {
        using Lock.Scope held = _lock.EnterScope();
        _tokens.Clear();
        return ContinueCall();
    }

    /// <summary>Keeps the tokens of the running call until the result is disposed, for work that goes on in the background.</summary>
    internal IDisposable ContinueCall()
    {
        using Lock.Scope held = _lock.EnterScope();
        _calls++;
        return new Call(this);
    }

    /// <summary>The user's token for a server. While no call runs, nobody shares the result.</summary>
    internal CallToken For(SingleUser user, string server)
    {
        using Lock.Scope held = _lock.EnterScope();
        return _calls == 0 ? new() : _tokens[(user, server)] = _tokens.GetValueOrDefault((user, server)) ?? new();
    }

    private void EndCall()
    {
        using Lock.Scope held = _lock.EnterScope();
        if (--_calls == 0)
        {
            _tokens.Clear();
        }
    }

    private sealed class Call(TokenCache cache) : IDisposable
    {
        public void Dispose() => cache.EndCall();
    }
}
