using System.Buffers.Text;
using Custodian.Client.Access;

namespace Custodian.Client.Tests;

public sealed class AccessTokensTests
{
    private static readonly NodeId Node = NodeId.Parse("node-1");
    private readonly TestClock _clock = new();
    private int _asked;

    [Fact]
    public async Task Get_TokenStillGood_AsksOnce()
    {
        AccessTokens tokens = Tokens(lifetimeSeconds: 300);

        string first = await tokens.GetAsync(Node, default);
        _clock.Advance(TimeSpan.FromSeconds(269));

        Assert.Equal(first, await tokens.GetAsync(Node, default));
        Assert.Equal(1, _asked);
        Assert.Equal(AccountId.Derive(ScriptedSet.Id, "i", "s"), tokens.Account);
    }

    [Fact]
    public async Task Get_TokenAboutToExpire_AsksAgain()
    {
        AccessTokens tokens = Tokens(lifetimeSeconds: 300);

        await tokens.GetAsync(Node, default);
        _clock.Advance(TimeSpan.FromSeconds(271));
        await tokens.GetAsync(Node, default);

        Assert.Equal(2, _asked);
    }

    [Fact]
    public async Task Get_TokenForgotten_AsksAgain()
    {
        AccessTokens tokens = Tokens(lifetimeSeconds: 300);

        await tokens.GetAsync(Node, default);
        tokens.Forget(Node);
        await tokens.GetAsync(Node, default);

        Assert.Equal(2, _asked);
    }

    /// <summary>By the wrong clock, the token ended before it came, or lives on for long.</summary>
    [Theory]
    [InlineData(600)]
    [InlineData(-600)]
    public async Task Get_ClockIsWrong_KeepsTheTokenForItsLifetime(int secondsAhead)
    {
        _clock.DateAhead = TimeSpan.FromSeconds(secondsAhead);
        DateTimeOffset now = _clock.GetUtcNow() - _clock.DateAhead;
        AccessTokens tokens = Tokens(_ =>
        {
            long issued = now.ToUnixTimeSeconds();
            return Token($$"""{"iss":"i","sub":"s","aud":"node-1","iat":{{issued}},"exp":{{issued + 300}},"jti":{{++_asked}}}""");
        });

        await tokens.GetAsync(Node, default);
        _clock.Advance(TimeSpan.FromSeconds(269));
        await tokens.GetAsync(Node, default);
        int askedBefore = _asked;
        _clock.Advance(TimeSpan.FromSeconds(2));
        await tokens.GetAsync(Node, default);

        Assert.Equal((1, 2), (askedBefore, _asked));
    }

    [Fact]
    public async Task Recover_NodesRejectTheTokensThatWereKept_AsksForNewOnesInTheSameCall()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);
        await set.EnrolAsync(ScriptedSet.Key, "secret");
        int asked = 0;
        CustodianClient client = set.NewClient(o =>
            o.Token = (node, _) =>
            {
                Interlocked.Increment(ref asked);
                return ValueTask.FromResult(TestTokens.For(node.Value, "user-1"));
            }
        );
        using RecoverySession session = await client.PrepareRecoveryAsync();
        foreach (ScriptedNode node in set.Nodes)
        {
            int calls = 0;
            node.Script.Before = (method, _) =>
                method == "Evaluate" && Interlocked.Increment(ref calls) == 1
                    ? throw RefusedCall.Because(RefusalReason.TokenRejected)
                    : Task.CompletedTask;
        }

        using RecoverResult recovered = await session.RecoverAsync("secret");

        Assert.True(recovered.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
        await recovered.Settlement;
        Assert.Equal(6, asked);
    }

    [Fact]
    public async Task Describe_TokenFunctionThrows_ItsTextIsInTheOutcomeAndNotInTheLog()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 1, threshold: 1);
        CustodianClient client = set.NewClient(o =>
            o.Token = (_, _) => throw new InvalidOperationException("refresh failed: {\"refresh_token\":\"s3cret\"}")
        );

        var refused = await Assert.ThrowsAsync<TokenRejectedException>(() => client.DescribeAsync());

        Assert.Contains("s3cret", refused.Nodes[set[0].Id].Explanation, StringComparison.Ordinal);
        Assert.DoesNotContain(set.Logs.Lines, line => line.Contains("s3cret", StringComparison.Ordinal));
        Assert.Contains(set.Logs.Lines, line => line.Contains(nameof(InvalidOperationException), StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("")]
    [InlineData("not a token")]
    [InlineData("a.b")]
    [InlineData("e30.e30.e30")]
    [InlineData("e30.eyJpc3MiOiJpIn0.e30")]
    [InlineData("e30.eyJpc3MiOjEsInN1YiI6InMifQ.e30")]
    public async Task Get_NoJwtOfAUser_SaysSo(string token)
    {
        AccessTokens tokens = Tokens(token);

        var refused = await Assert.ThrowsAsync<NoTokenException>(async () => await tokens.GetAsync(Node, default));

        Assert.DoesNotContain(token.Length > 0 ? token : "?", refused.Message, StringComparison.Ordinal);
        Assert.Null(tokens.Account);
    }

    /// <summary>In each of these texts, the payload stands between two dots, as in a token.</summary>
    [Theory]
    [InlineData("""{"access_token":"TOKEN","refresh_token":"opaque-without-dots","expires_in":3600}""")]
    [InlineData("""{"refresh_token":"opaque-without-dots","access_token":"TOKEN"}""")]
    [InlineData("Bearer TOKEN")]
    [InlineData("\"TOKEN\"")]
    [InlineData("TOKEN\nrefresh")]
    [InlineData("TOKEN&refresh_token=opaque-without-dots")]
    [InlineData("refresh TOKEN")]
    public async Task Describe_TokenIsWrappedInSomethingElse_NothingIsSent(string wrapped)
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 1, threshold: 1);
        CustodianClient client = set.NewClient(o =>
            o.Token = (node, _) =>
                ValueTask.FromResult(wrapped.Replace("TOKEN", TestTokens.For(node.Value, "user-1"), StringComparison.Ordinal))
        );

        var refused = await Assert.ThrowsAsync<TokenRejectedException>(() => client.DescribeAsync());

        NodeOutcome outcome = refused.Nodes[set[0].Id];
        Assert.Equal(NodeCondition.NoToken, outcome.Condition);
        Assert.DoesNotContain("refresh", outcome.Explanation, StringComparison.Ordinal);
        Assert.Empty(set[0].Script.Calls);
    }

    [Fact]
    public async Task Get_TokenBetweenBlanks_IsTrimmed()
    {
        string token = Token("""{"iss":"i","sub":"s","aud":"node-1"}""");
        AccessTokens tokens = Tokens($" {token}\r\n");

        Assert.Equal(token, await tokens.GetAsync(Node, default));
    }

    [Theory]
    [InlineData("\"node-2\"")]
    [InlineData("\"NODE-1\"")]
    [InlineData("\"\"")]
    [InlineData("1")]
    [InlineData("null")]
    [InlineData("[]")]
    [InlineData("[\"node-1\",\"node-2\"]")]
    [InlineData("[\"node-1\",\"node-1\"]")]
    [InlineData("[[\"node-1\"]]")]
    public async Task Get_TokenForAnotherNode_SaysSoAndNamesNobody(string audience)
    {
        AccessTokens tokens = Tokens(Token($$"""{"iss":"i","sub":"s","aud":{{audience}}}"""));

        var refused = await Assert.ThrowsAsync<NoTokenException>(async () => await tokens.GetAsync(Node, default));

        Assert.Contains("aud", refused.Message, StringComparison.Ordinal);
        Assert.Contains("node-1", refused.Message, StringComparison.Ordinal);
        Assert.Null(tokens.Account);
    }

    [Fact]
    public async Task Get_AudienceInAListOfOne_IsTaken()
    {
        AccessTokens tokens = Tokens(Token("""{"iss":"i","sub":"s","aud":["node-1"]}"""));

        await tokens.GetAsync(Node, default);

        Assert.NotNull(tokens.Account);
    }

    [Fact]
    public async Task Get_ProviderOfAnotherForm_IsReadAsTheOptionsSay()
    {
        string token = Token("""{"iss":"i","sub":"pairwise","oid":"o","aud":"https://acme.example/node-1"}""");
        AccessTokens tokens = Tokens(token, Options);

        Assert.Equal(token, await tokens.GetAsync(Node, default));
        Assert.Equal(AccountId.Derive(ScriptedSet.Id, "i", "o"), tokens.Account);

        AccessTokens bare = Tokens(Token("""{"iss":"i","oid":"o","aud":"node-1"}"""), Options);
        var refused = await Assert.ThrowsAsync<NoTokenException>(async () => await bare.GetAsync(Node, default));
        Assert.Contains("the aud https://acme.example/node-1 and no other", refused.Message, StringComparison.Ordinal);

        static void Options(CustodianClientOptions options)
        {
            options.Audience = node => $"https://acme.example/{node}";
            options.SubjectClaim = "oid";
        }
    }

    [Fact]
    public async Task Describe_TokenOfAnotherNode_IsNotSent()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);
        CustodianClient client = set.NewClient(o => o.Token = (_, _) => ValueTask.FromResult(TestTokens.For("node-1", "user-1")));

        AccountDescription described = await client.DescribeAsync();

        Assert.Equal(NodeCondition.NoToken, described.Nodes[set[1].Id].Condition);
        Assert.Empty(set[1].Script.Calls);
        Assert.NotEmpty(set[0].Script.Calls);
    }

    private static string Token(string payload) => $"e30.{Base64Url.EncodeToString(Encoding.UTF8.GetBytes(payload))}.e30";

    private AccessTokens Tokens(long lifetimeSeconds) =>
        Tokens(_ =>
        {
            _asked++;
            long expires = _clock.GetUtcNow().ToUnixTimeSeconds() + lifetimeSeconds;
            string payload = $$"""{"iss":"i","sub":"s","aud":"node-1","exp":{{expires}}}""";
            return $"e30.{Base64Url.EncodeToString(Encoding.UTF8.GetBytes(payload))}.{_asked}";
        });

    private AccessTokens Tokens(string token, Action<CustodianClientOptions>? change = null) => Tokens(_ => token, change);

    private AccessTokens Tokens(Func<NodeId, string> source, Action<CustodianClientOptions>? change = null)
    {
        var options = new CustodianClientOptions { Token = (node, _) => ValueTask.FromResult(source(node)), TimeProvider = _clock };
        change?.Invoke(options);
        var set = CustodianSet.Create(ScriptedSet.Id, 1, [SampleSet.NodeAt(new Uri("https://node-1:1"))]);
        return new AccessTokens(set, options, user: null);
    }
}
