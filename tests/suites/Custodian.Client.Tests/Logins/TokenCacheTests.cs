using Custodian.Client.Access;

namespace Custodian.Client.Tests;

/// <summary>An account keeps the app's tokens only while one of its calls runs, because the user may log out afterwards.</summary>
public sealed class TokenCacheTests
{
    private readonly TokenCache _cache = new();
    private int _asked;

    [Fact]
    public async Task Token_DuringACallAndItsBackgroundWork_IsAskedOnceAndThenForgotten()
    {
        SingleUser user = new(_cache);
        IDisposable call = _cache.BeginCall();
        string first = await AskAsync(user);
        IDisposable background = _cache.ContinueCall();
        call.Dispose();
        string inBackground = await AskAsync(user);
        background.Dispose();

        Assert.Equal(["1", "1", "2", "3"], [first, inBackground, await AskAsync(user), await AskAsync(user)]);
    }

    [Fact]
    public async Task Token_OfANewCallOrOfAnotherClient_IsAskedAgain()
    {
        SingleUser user = new(_cache);
        using IDisposable running = _cache.BeginCall();
        string first = await AskAsync(user);
        string ofAnotherClient = await AskAsync(new(_cache));
        using IDisposable next = _cache.BeginCall();

        Assert.Equal(["1", "2", "3"], [first, ofAnotherClient, await AskAsync(user)]);
    }

    private Task<string> AskAsync(SingleUser user) => user.TokenFor("node").GetAsync(_ => new($"{++_asked}"), default);
}
