using Custodian.Node.Host;
using Custodian.Node.Tests.Host;
using Custodian.Server;
using Custodian.Server.Tokens;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Custodian.Node.Tests.Access;

public sealed class TokenAccessTests : IDisposable
{
    private readonly SettingsFolder _settings = new();
    private readonly TestLog _log = new();
    private readonly TestClock _clock = new();

    [Fact]
    public async Task Add_OneIssuer_LeavesTokensToTheCheckAlone()
    {
        await using ServiceProvider services = Services();

        Assert.Null(services.GetService<IAuthenticationSchemeProvider>());
    }

    [Fact]
    public async Task Check_ProviderAnswersWithNoKeys_RejectsAndTellsTheOperator()
    {
        using var provider = new LoopbackProvider { Configuration = "<html>come back later</html>", Keys = "" };
        await using ServiceProvider services = Services($"issuers:0:issuer={provider.Address}", "issuers:0:jwks_file=");

        AccessDecision decision = await CheckAsync(services, TokenOf(provider.Address));

        Assert.NotNull(decision.Refusal);
        Assert.Contains(provider.Address, Assert.Single(_log.TakeWarnings()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Check_ProviderDroppedTheKey_RejectsATokenThatWasTakenBefore()
    {
        using var provider = new LoopbackProvider { Keys = TestKeys.Jwks("a", "b") };
        await using ServiceProvider services = Services($"issuers:0:issuer={provider.Address}", "issuers:0:jwks_file=");
        string token = TokenOf(provider.Address);
        Assert.Equal("somebody", (await CheckAsync(services, token)).Caller?.Subject);
        Assert.Equal("somebody", (await CheckAsync(services, token)).Caller?.Subject);

        provider.Keys = TestKeys.Jwks("b");
        _clock.Advance(TimeSpan.FromMinutes(10));
        await KeysOf(services).AskAsync();

        Assert.NotNull((await CheckAsync(services, token)).Refusal);
    }

    [Fact]
    public async Task Check_FirstTokenOfANewKey_IsTakenAtOnce()
    {
        using var provider = new LoopbackProvider { Keys = TestKeys.Jwks("b") };
        await using ServiceProvider services = Services($"issuers:0:issuer={provider.Address}", "issuers:0:jwks_file=");
        string token = TokenOf(provider.Address);
        Assert.NotNull((await CheckAsync(services, token)).Refusal);

        provider.Keys = TestKeys.Jwks("a", "b");
        _clock.Advance(TimeSpan.FromSeconds(1));

        Assert.Equal("somebody", (await CheckAsync(services, token)).Caller?.Subject);
    }

    [Fact]
    public async Task Check_ProviderGivesTheSameKeySetAgain_StillRemembersTheToken()
    {
        using var provider = new LoopbackProvider { Keys = TestKeys.Jwks("a") };
        await using ServiceProvider services = Services($"issuers:0:issuer={provider.Address}", "issuers:0:jwks_file=");
        string token = TokenOf(provider.Address);
        Assert.NotNull((await CheckAsync(services, token)).Caller);
        AccessDecision remembered = await CheckAsync(services, token);

        _clock.Advance(TimeSpan.FromMinutes(10));
        await KeysOf(services).AskAsync();

        Assert.Same(remembered, await CheckAsync(services, token));
    }

    /// <summary>The provider takes more than a second to refuse. So the rate limit would already allow another request.</summary>
    [Fact]
    public async Task Check_ProviderFailsSlowly_AsksItOnceForACall()
    {
        var ready = new TaskCompletionSource();
        using var provider = new LoopbackProvider { Asked = () => _clock.Advance(TimeSpan.FromSeconds(1.5)), Ready = ready.Task };
        await using ServiceProvider services = Services($"issuers:0:issuer={provider.Address}", "issuers:0:jwks_file=");

        Task<AccessDecision> waiting = CheckAsync(services, TokenOf(provider.Address));
        ready.SetResult();

        Assert.Equal(RefusalReason.TokenRejected, (await waiting).Refusal?.Reason);
        Assert.Equal(1, provider.Asks);
        Assert.Single(_log.TakeWarnings());
    }

    [Fact]
    public async Task Check_ProviderHangs_RejectsNothingAndAsksToComeAgain()
    {
        var ready = new TaskCompletionSource();
        using var provider = new LoopbackProvider { Keys = TestKeys.Jwks("a"), Ready = ready.Task };
        await using ServiceProvider services = Services($"issuers:0:issuer={provider.Address}", "issuers:0:jwks_file=");
        string token = TokenOf(provider.Address);

        Task<AccessDecision> waiting = CheckAsync(services, token);
        _clock.Advance(TimeSpan.FromSeconds(2));
        Assert.Equal(RefusalReason.Overloaded, (await waiting).Refusal?.Reason);

        ready.SetResult();
        Assert.NotNull((await CheckAsync(services, token)).Caller);
    }

    [Theory]
    [InlineData("null", false)]
    [InlineData("7", false)]
    [InlineData("[\"a\"]", false)]
    [InlineData("\"\\ud800\"", false)]
    [InlineData("\"\"", true)]
    [InlineData("\"a\"", true)]
    [InlineData("\"b\"", true)]
    [InlineData("\"unknown\"", true)]
    public async Task Check_KeyIdOfAnyKind_IsTakenOnlyIfItIsText(string keyId, bool isTaken)
    {
        using var provider = new LoopbackProvider { Keys = TestKeys.Jwks("a") };
        await using ServiceProvider services = Services($"issuers:0:issuer={provider.Address}", "issuers:0:jwks_file=");
        string claims = TokenOf(provider.Address).Split('.')[1];
        string text = $"{Base64UrlEncoder.Encode($$"""{"alg":"ES256","typ":"JWT","kid":{{keyId}}}""")}.{claims}";
        byte[] signature = TestKeys.Of("a").SignData(Encoding.ASCII.GetBytes(text), HashAlgorithmName.SHA256);

        AccessDecision decision = await CheckAsync(services, $"{text}.{Base64UrlEncoder.Encode(signature)}");

        Assert.Equal(isTaken ? null : RefusalReason.TokenRejected, decision.Refusal?.Reason);
    }

    [Theory]
    [InlineData("RS256", true)]
    [InlineData("PS256", true)]
    [InlineData("RS384", false)]
    [InlineData("RS512", false)]
    [InlineData("PS384", false)]
    [InlineData("PS512", false)]
    public async Task Check_RsaKeyHasSigned_TakesOnlyTheAlgorithmsOfTheProtocol(string algorithm, bool isTaken)
    {
        using var key = RSA.Create(2048);
        RSAParameters open = key.ExportParameters(includePrivateParameters: false);
        using var provider = new LoopbackProvider
        {
            Keys =
                $$"""{"keys":[{"kty":"RSA","n":"{{Base64UrlEncoder.Encode(open.Modulus)}}","e":"{{Base64UrlEncoder.Encode(open.Exponent)}}"}]}""",
        };
        await using ServiceProvider services = Services($"issuers:0:issuer={provider.Address}", "issuers:0:jwks_file=");
        string text = $"{Base64UrlEncoder.Encode($$"""{"alg":"{{algorithm}}"}""")}.{TokenOf(provider.Address).Split('.')[1]}";
        byte[] signature = key.SignData(
            Encoding.ASCII.GetBytes(text),
            new HashAlgorithmName($"SHA{algorithm[2..]}"),
            algorithm[0] == 'P' ? RSASignaturePadding.Pss : RSASignaturePadding.Pkcs1
        );

        AccessDecision decision = await CheckAsync(services, $"{text}.{Base64UrlEncoder.Encode(signature)}");

        Assert.Equal(isTaken ? null : RefusalReason.TokenRejected, decision.Refusal?.Reason);
    }

    [Theory]
    [InlineData(" {0}", true)]
    [InlineData("{0}\t ", true)]
    [InlineData("{0} x", false)]
    [InlineData("{0}=", false)]
    public async Task Check_MoreThanTheTokenInTheHeader_IsTakenOnlyIfItIsBlank(string form, bool isTaken)
    {
        using var provider = new LoopbackProvider { Keys = TestKeys.Jwks("a") };
        await using ServiceProvider services = Services($"issuers:0:issuer={provider.Address}", "issuers:0:jwks_file=");
        string token = form.Replace("{0}", TokenOf(provider.Address), StringComparison.Ordinal);

        AccessDecision decision = await CheckAsync(services, token);

        Assert.Equal(isTaken ? null : RefusalReason.TokenRejected, decision.Refusal?.Reason);
    }

    /// <summary>The provider has the key that signed the token, but the token names another one.</summary>
    [Fact]
    public async Task Check_TokenNamesAnotherKeyOfTheIssuer_IsRejected()
    {
        using var provider = new LoopbackProvider { Keys = TestKeys.Jwks("a", "b") };
        await using ServiceProvider services = Services($"issuers:0:issuer={provider.Address}", "issuers:0:jwks_file=");

        Assert.Equal(RefusalReason.TokenRejected, (await CheckAsync(services, TokenOf(provider.Address, "b"))).Refusal?.Reason);
    }

    /// <summary>
    /// Callers without a signed token must learn nothing about the rules, not even whether a forged token would follow them.
    /// </summary>
    [Theory]
    [InlineData("b", null)]
    [InlineData("a", "aud should be https://custody.acme.example/node-1 and nothing else")]
    public async Task Check_TokenForAnotherAudience_SaysSoOnlyIfItIsSigned(string signer, string? said)
    {
        using var provider = new LoopbackProvider { Keys = TestKeys.Jwks("a") };
        await using ServiceProvider services = Services(
            $"issuers:0:issuer={provider.Address}",
            "issuers:0:jwks_file=",
            "issuers:0:audience=https://custody.acme.example/{node_id}"
        );

        Refusal? refusal = (await CheckAsync(services, TokenOf(provider.Address, signer))).Refusal;

        Assert.Equal((RefusalReason.TokenRejected, said), (refusal!.Reason, refusal.Fault?.ToString()));
    }

    /// <summary>One slash too many in the settings locks every user out. Only the log can explain that.</summary>
    [Theory]
    [InlineData("https://login.example/other/", "'https://login.example/other/'")]
    [InlineData("a\n\u001b[2J\u202e'b", "'a??[2J??b'")]
    public async Task Check_IssuerIsNotInTheSettings_TellsTheOperatorAlone(string issuer, string shown)
    {
        await using ServiceProvider services = Services();

        Refusal? refusal = (await CheckAsync(services, TokenOf(issuer))).Refusal;

        Assert.Equal((null, $"the setting 'issuers' does not name its issuer {shown}"), (refusal?.Fault, refusal?.Note));
    }

    [Theory]
    [InlineData(29, null)]
    [InlineData(30, "exp")]
    public async Task Check_TokenFirstSeenAfterItsEnd_IsTakenOnlyWithinTheLeeway(int secondsLate, string? claim)
    {
        using var provider = new LoopbackProvider { Keys = TestKeys.Jwks("a") };
        await using ServiceProvider services = Services($"issuers:0:issuer={provider.Address}", "issuers:0:jwks_file=");
        string token = TokenOf(provider.Address);
        _clock.Advance(TimeSpan.FromMinutes(50) + TimeSpan.FromSeconds(secondsLate));

        AccessDecision decision = await CheckAsync(services, token);

        Assert.Equal((claim is null, claim), (decision.Caller is not null, decision.Refusal?.Fault?.Field));
    }

    [Fact]
    public async Task Check_RememberedTokenExpires_IsRejectedAndSaysSo()
    {
        using var provider = new LoopbackProvider { Keys = TestKeys.Jwks("a") };
        await using ServiceProvider services = Services($"issuers:0:issuer={provider.Address}", "issuers:0:jwks_file=");
        string token = TokenOf(provider.Address);
        Assert.NotNull((await CheckAsync(services, token)).Caller);

        _clock.Advance(TimeSpan.FromMinutes(51));

        Assert.Equal("exp", (await CheckAsync(services, token)).Refusal?.Fault?.Field);
    }

    public void Dispose() => _settings.Dispose();

    private static ProviderKeys KeysOf(ServiceProvider services) =>
        Assert.IsType<ProviderKeys>(Assert.Single(services.GetRequiredService<TokenAccess>().Issuers).Keys);

    private ServiceProvider Services(params string[] overrides)
    {
        var services = new ServiceCollection();
        services.AddLogging(logging => logging.AddProvider(_log));
        NodeConfiguration configuration = _settings.Load(overrides);
        services.AddSingleton<TimeProvider>(_clock);
        TokenAccess.Add(services, [.. configuration.Issuers.Select(Patient.Issuer)], configuration.NodeId.Value, _clock);
        return services.BuildServiceProvider();
    }

    private static async Task<AccessDecision> CheckAsync(ServiceProvider services, string token)
    {
        await using AsyncServiceScope call = services.CreateAsyncScope();
        var context = new DefaultHttpContext { RequestServices = call.ServiceProvider };
        context.Request.Headers.Authorization = $"Bearer {token}";
        return await services.GetRequiredService<AccessCheck>()(context);
    }

    /// <param name="issuer">The issuer that the token names.</param>
    /// <param name="signer">The key that signs the token. The token always names the key "a".</param>
    private string TokenOf(string issuer, string signer = "a") =>
        new JsonWebTokenHandler().CreateToken(
            new SecurityTokenDescriptor
            {
                Issuer = issuer,
                Audience = "node-1",
                IssuedAt = _clock.GetUtcNow().UtcDateTime,
                NotBefore = _clock.GetUtcNow().UtcDateTime,
                Expires = _clock.GetUtcNow().AddMinutes(50).UtcDateTime,
                Claims = new Dictionary<string, object> { ["sub"] = "somebody", ["scope"] = "custody" },
                SigningCredentials = new SigningCredentials(
                    new ECDsaSecurityKey(TestKeys.Of(signer))
                    {
                        KeyId = "a",
                        CryptoProviderFactory = new CryptoProviderFactory { CacheSignatureProviders = false },
                    },
                    SecurityAlgorithms.EcdsaSha256
                ),
            }
        );
}
