using Custodian.Server.Tokens;
using Microsoft.IdentityModel.Tokens;

namespace Custodian.Node.Tests.Access;

public sealed class ProviderKeysTests : IDisposable
{
    private readonly LoopbackProvider _provider = new() { Keys = TestKeys.Jwks("a") };
    private readonly TestClock _clock = new();
    private readonly TestLog _log = new();
    private readonly ProviderKeys _keys;

    public ProviderKeysTests() => _keys = new ProviderKeys(_provider.Issuer, _clock, _log.CreateLogger("access"));

    [Fact]
    public async Task Current_ProviderExchangedItsKey_CountsTheNewOneAloneAfterTenMinutes()
    {
        Assert.Equal(["a"], await KeyIdsAsync());
        _provider.Keys = TestKeys.Jwks("b");

        await PassAsync(TimeSpan.FromMinutes(10));

        Assert.Equal(["b"], await KeyIdsAsync());
    }

    [Theory]
    [InlineData("""{"keys":[]}""")]
    [InlineData("""{"keys":[{"kty":"OKP","crv":"Ed25519","use":"sig","kid":"b","x":"11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"}]}""")]
    public async Task Current_ProviderListsNoKeyThatCanBeUsed_HasNoneAndWarnsOnce(string list)
    {
        Assert.Equal(["a"], await KeyIdsAsync());
        _provider.Keys = list;

        await PassAsync(TimeSpan.FromMinutes(10));
        await PassAsync(TimeSpan.FromMinutes(10));

        Assert.Empty(await KeyIdsAsync());
        Assert.Contains("lists no key that can be used", Assert.Single(_log.TakeWarnings()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Age_ProviderFails_GrowsUntilItAnswersAgain()
    {
        Assert.Equal(["a"], await KeyIdsAsync());
        string? keys = _provider.Keys;
        _provider.Keys = null;
        await PassAsync(TimeSpan.FromMinutes(10));
        await PassAsync(TimeSpan.FromMinutes(10));
        Assert.Equal(TimeSpan.FromMinutes(20), _keys.Age);
        Assert.All(_log.TakeWarnings(), warning => Assert.Contains("gives no keys", warning, StringComparison.Ordinal));

        _provider.Keys = keys;
        await PassAsync(TimeSpan.FromMinutes(10));
        Assert.Equal(TimeSpan.Zero, _keys.Age);
    }

    [Fact]
    public async Task Look_AtAProvider_CountsItsKeysOrSaysWhyThereAreNone()
    {
        // The ask that began in the constructor must be over before the provider fails.
        await _keys.AskAsync();
        IssuerSettings issuer = _provider.Issuer;
        IssuerKeyProbe found = await IssuerKeyProbe.TakeAsync(issuer, CancellationToken.None);
        Assert.Equal((new IssuerKeyProbe(_provider.Address, 1, null), "1 usable key"), (found, found.Text));

        _provider.Keys = null;
        IssuerKeyProbe failed = await IssuerKeyProbe.TakeAsync(issuer, CancellationToken.None);
        Assert.Equal(0, failed.Keys);
        Assert.NotNull(failed.Problem);
    }

    [Theory]
    [InlineData(null, "openid-configuration' answers with HTTP status 500")]
    [InlineData("<html>sign in</html>", "openid-configuration' answers with something else than a provider's configuration")]
    [InlineData("""{"jwks_uri":"keys"}""", "names 'keys', which is no https address")]
    public async Task Ask_ProviderGivesNoKeys_LogAndLookNameTheCause(string? configuration, string cause)
    {
        await _keys.AskAsync();
        (_provider.Configuration, _provider.Keys) = (configuration, configuration is null ? null : _provider.Keys);

        await PassAsync(TimeSpan.FromMinutes(10));

        Assert.Contains(cause, Assert.Single(_log.TakeWarnings()), StringComparison.Ordinal);
        Assert.Contains(cause, (await IssuerKeyProbe.TakeAsync(_provider.Issuer, CancellationToken.None)).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Read_HttpsProviderNamesAnAddressWithoutTls_DoesNotAskThere()
    {
        await _keys.AskAsync();
        IssuerSettings issuer = _provider.Issuer with { Issuer = "https://login.example" };

        await Assert.ThrowsAsync<InvalidDataException>(() => OpenIdDiscovery.ReadAsync(issuer, $"{_provider.Address}/jwks", default));

        Assert.Equal(1, _provider.KeyAsks);
    }

    [Fact]
    public async Task Ask_ProviderCallsItselfByAnotherName_WarnsOnceAndTakesItsKeys()
    {
        await _keys.AskAsync();
        string words = $"calls itself '{_provider.Address}/'";
        _provider.Configuration = $$"""{"issuer":"{{_provider.Address}}/","jwks_uri":"{{_provider.Address}}/jwks"}""";
        _provider.Keys = TestKeys.Jwks("b");

        await PassAsync(TimeSpan.FromMinutes(10));
        await PassAsync(TimeSpan.FromMinutes(10));

        Assert.Equal(["b"], await KeyIdsAsync());
        Assert.Contains(words, Assert.Single(_log.TakeWarnings()), StringComparison.Ordinal);
        Assert.Contains(words, (await IssuerKeyProbe.TakeAsync(_provider.Issuer, CancellationToken.None)).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Current_ProviderFails_CountsTheLastKeysForOneMoreHourAndNotLonger()
    {
        Assert.Equal(["a"], await KeyIdsAsync());
        _provider.Keys = null;

        await PassAsync(TimeSpan.FromMinutes(10));
        await PassAsync(TimeSpan.FromMinutes(50));
        Assert.Equal(["a"], await KeyIdsAsync());
        Assert.All(_log.TakeWarnings(), line => Assert.Contains("the last ones count for", line, StringComparison.Ordinal));

        await PassAsync(TimeSpan.FromMinutes(10));
        Assert.Empty(await KeyIdsAsync());
        Assert.Contains("its tokens are rejected", Assert.Single(_log.TakeWarnings()), StringComparison.Ordinal);

        _provider.Keys = TestKeys.Jwks("b");
        _clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(["b"], await KeyIdsAsync());
        Assert.Contains(_log.Lines, line => line.Contains("again", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("<html>sign in to the guest network</html>", null)]
    [InlineData("{}", null)]
    [InlineData(null, "<html>come back later</html>")]
    [InlineData(null, "{\"error\":\"come back later\"}")]
    public async Task Current_AnswerIsNoKeySet_DropsNothing(string? configuration, string? keys)
    {
        Assert.Equal(["a"], await KeyIdsAsync());
        (_provider.Configuration, _provider.Keys) = (configuration, keys ?? TestKeys.Jwks("b"));

        await PassAsync(TimeSpan.FromMinutes(10));

        Assert.Equal(["a"], await KeyIdsAsync());
        Assert.Single(_log.TakeWarnings());
    }

    [Fact]
    public async Task Ask_AgainAndAgain_AsksOnceASecondAndWarnsOnceAMinute()
    {
        Assert.Equal(["a"], await KeyIdsAsync());
        _provider.Keys = null;
        for (int second = 0; second < 59; second++)
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
            _ = _keys.AskAsync();
            _ = _keys.AskAsync();
            await _keys.AskAsync();
            _ = _keys.AskAsync();
        }

        // Two documents were read at first. The 59 later requests failed.
        Assert.Equal(2 + 59, _provider.Asks + _provider.KeyAsks);
        Assert.Single(_log.TakeWarnings());
    }

    [Fact]
    public async Task Current_ProviderGivesTheSameKeySetAgain_IsTheSameObject()
    {
        Assert.Equal(["a"], await KeyIdsAsync());
        IReadOnlyList<SecurityKey> first = _keys.Current;

        await PassAsync(TimeSpan.FromMinutes(10));

        Assert.Equal(2, _provider.KeyAsks);
        Assert.Same(first, _keys.Current);
    }

    [Fact]
    public async Task Find_UnknownKeysAgainAndAgain_ReadsTheKeySetOnceASecondAndTheMetadataNotAgain()
    {
        Assert.Equal(["a"], await KeyIdsAsync());
        for (int second = 0; second < 60; second++)
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
            await _keys.FindAsync($"forged {second}", CancellationToken.None);
            await _keys.FindAsync($"forged {second} too", CancellationToken.None);
        }

        Assert.Equal((1, 61), (_provider.Asks, _provider.KeyAsks));
    }

    [Fact]
    public async Task Find_KeySetMoved_FindsItFromTheMetadataAfterOneFailure()
    {
        Assert.Equal(["a"], await KeyIdsAsync());
        (string good, _provider.Keys) = (_provider.Keys!, null);
        _clock.Advance(TimeSpan.FromSeconds(1));
        await _keys.FindAsync("b", CancellationToken.None);
        Assert.Single(_log.TakeWarnings());

        _provider.Keys = good;
        _clock.Advance(TimeSpan.FromSeconds(1));
        await _keys.FindAsync("b", CancellationToken.None);

        Assert.Equal(2, _provider.Asks);
    }

    [Fact]
    public async Task Find_ProviderNamesNoKeys_AsksNotForEachToken()
    {
        using var provider = new LoopbackProvider { Keys = TestKeys.Jwks("a").Replace("\"kid\":\"a\",", "", StringComparison.Ordinal) };
        using var keys = new ProviderKeys(provider.Issuer, _clock, _log.CreateLogger("access"));
        await keys.FindAsync("a", CancellationToken.None);
        _clock.Advance(TimeSpan.FromSeconds(1));

        IReadOnlyList<SecurityKey>? found = await keys.FindAsync("a", CancellationToken.None);

        Assert.True(string.IsNullOrEmpty(Assert.Single(found!).KeyId));
        Assert.Equal(1, provider.KeyAsks);
    }

    [Fact]
    public async Task Find_ProviderHangs_HoldsThirtyTwoCallsForTwoSeconds()
    {
        var ready = new TaskCompletionSource();
        _provider.Ready = ready.Task;

        // This is created only now, because it asks the provider at once.
        using var keys = new ProviderKeys(_provider.Issuer, _clock, _log.CreateLogger("access"));

        Task<IReadOnlyList<SecurityKey>?>[] waiting = [.. Enumerable.Range(0, 32).Select(_ => keys.FindAsync("a", CancellationToken.None))];
        Assert.Null(await keys.FindAsync("a", CancellationToken.None));
        Assert.DoesNotContain(waiting, call => call.IsCompleted);
        _clock.Advance(TimeSpan.FromSeconds(2));
        Assert.All(await Task.WhenAll(waiting), Assert.Null);

        Task<IReadOnlyList<SecurityKey>?> next = keys.FindAsync("a", CancellationToken.None);
        Assert.False(next.IsCompleted);
        ready.SetResult();
        Assert.Single((await next)!);
    }

    public void Dispose()
    {
        _keys.Dispose();
        _provider.Dispose();
        Assert.Empty(_log.TakeWarnings());
    }

    private async Task<IEnumerable<string>> KeyIdsAsync() =>
        (await _keys.FindAsync(keyId: null, CancellationToken.None))!.Select(k => k.KeyId);

    /// <summary>Advances the clock until the provider is asked again without any call. Returns when its answer was processed.</summary>
    private async Task PassAsync(TimeSpan time)
    {
        Task asked = _provider.NextAsk();
        _clock.Advance(time);
        await asked.WaitAsync(Patience.Limit);
        await _keys.AskAsync();
    }
}
