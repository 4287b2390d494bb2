using System.Text.Json.Nodes;
using Custodian.Server;
using Custodian.Server.Tokens;
using Microsoft.IdentityModel.Tokens;

namespace Custodian.Node.Tests.Access;

/// <summary>Tests what a server can do with the login that it has seen, and what a node remembers of a login.</summary>
public sealed class LoginAttackTests : IDisposable
{
    private readonly LoginCheck _node = new();

    public void Dispose() => _node.Dispose();

    [Fact]
    public async Task Check_NodeReplaysItsTokenAtAnother_IsRefused()
    {
        using var other = new LoginCheck("node_id=node-2");
        string seen = _node.Draft().Sign();

        Assert.NotNull((await _node.DecideAsync(seen)).Caller);
        Assert.Equal("aud", await other.FieldAsync(seen));
    }

    [Theory]
    [InlineData("rogue", "id_token.nonce")]
    [InlineData("device", "signature")]
    public async Task Check_NodeSignsANewTokenWithTheIdTokenThatItSaw_IsRefused(string keyInHeader, string field)
    {
        using var other = new LoginCheck("node_id=node-2");
        LoginDraft draft = _node.Draft();
        Assert.NotNull((await _node.DecideAsync(draft.Sign())).Caller);
        draft.Claims["aud"] = "node-2";
        Assert.NotNull((await other.DecideAsync(draft.Sign())).Caller);

        (draft.Device, draft.Header["jwk"]) = ("rogue", LoginDraft.JwkOf(keyInHeader));

        Assert.Equal(field, await other.FieldAsync(draft.Sign()));
    }

    /// <summary>The setting <c>scope</c> is for access tokens. It must not open the node to a vault's tokens.</summary>
    [Fact]
    public async Task Check_VaultNamedLikeTheNodeReplaysItsToken_IsRefused()
    {
        using var node = new LoginCheck("issuers:0:access_tokens=true", "issuers:0:scope=vault");
        LoginDraft draft = node.Draft();
        draft.Claims["scope"] = "vault";

        Assert.Equal("scope", await node.FieldAsync(draft.Sign()));
    }

    /// <summary>The worst case: the client is named like the node, and the provider writes the scope into its ID tokens.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Check_BareIdToken_IsRefused(bool accessTokens)
    {
        using var node = new LoginCheck("issuers:0:client_ids=node-1", $"issuers:0:access_tokens={accessTokens}");

        Assert.Equal("typ", await node.FieldAsync(AccessToken(node.Draft())));
    }

    [Fact]
    public async Task Check_AccessTokenOfAnIssuerWithClientIds_CountsOnlyIfAllowedAndIsTheSameUser()
    {
        using var both = new LoginCheck("issuers:0:access_tokens=true");
        string token = AccessToken(_node.Draft());

        Assert.Equal("typ", await _node.FieldAsync(token));
        Assert.Equal(new Caller(LoginDraft.Issuer, "anna"), (await both.DecideAsync(token)).Caller);
        Assert.Equal(new Caller(LoginDraft.Issuer, "anna"), (await both.DecideAsync(both.Draft().Sign())).Caller);
    }

    [Fact]
    public async Task Check_SettingsOfAccessTokens_DoNotTouchABoundLogin()
    {
        using var node = new LoginCheck(
            "issuers:0:access_tokens=true",
            "issuers:0:audience=urn:custodian:{node_id}",
            "issuers:0:typ=at+jwt",
            "issuers:0:scope=other",
            "issuers:0:longest_life_s=60"
        );

        Assert.NotNull((await node.DecideAsync(node.Draft().Sign())).Caller);
    }

    [Fact]
    public async Task Check_LoginEndsWhileItsTokenIsRemembered_IsRefusedAndNoNewTokenProlongsIt()
    {
        using var node = new LoginCheck("issuers:0:login_life_s=120");
        LoginDraft draft = node.Draft();
        string token = draft.Sign();
        AccessDecision first = await node.DecideAsync(token);
        node.Clock.Advance(TimeSpan.FromSeconds(120));
        Assert.Same(first, await node.DecideAsync(token));
        Assert.NotNull(first.Caller);

        node.Clock.Advance(TimeSpan.FromSeconds(1));
        draft.SignAt(121, 721);

        Assert.Equal("login", await node.FieldAsync(token));
        Assert.Equal("login", await node.FieldAsync(draft.Sign()));
    }

    [Fact]
    public async Task Check_RememberedTokenOfALoginExpires_IsRefused()
    {
        string token = _node.Draft().Sign();
        Assert.NotNull((await _node.DecideAsync(token)).Caller);

        _node.Clock.Advance(TimeSpan.FromSeconds(630));

        Assert.Equal("exp", await _node.FieldAsync(token));
    }

    [Fact]
    public async Task Check_KeyOfARememberedLoginWithdrawn_IsRefused()
    {
        string token = _node.Draft().Sign();
        Assert.NotNull((await _node.DecideAsync(token)).Caller);

        _node.WriteKeys(TestKeys.Jwks("b", "c"));

        Assert.Null(await _node.FieldAsync(token));
    }

    /// <summary>The device's signature is checked only after the provider's, so the count bounds both.</summary>
    [Fact]
    public async Task Check_TokenOfALoginAHundredTimes_ChecksSignaturesOnce()
    {
        TrustedIssuer issuer = Assert.Single(_node.Access.Issuers);
        var checks = new CountedChecks();
        Assert.Single(issuer.Keys.Current).CryptoProviderFactory = checks;
        string token = _node.Draft().Sign();

        for (int i = 0; i < 100; i++)
        {
            Assert.NotNull((await _node.DecideAsync(token)).Caller);
        }

        Assert.Equal(1, checks.Count);
    }

    /// <summary>Rates and places count for each fingerprint, so a device gains nothing by signing more tokens.</summary>
    [Fact]
    public async Task Check_TwoTokensOfOneLogin_HaveTheFingerprintOfItsIdToken()
    {
        LoginDraft draft = _node.Draft();
        AccessDecision first = await _node.DecideAsync(draft.Sign());
        string idToken = draft.Claims["id_token"]!.ToString();
        draft.SignAt(1, 300);
        AccessDecision second = await _node.DecideAsync(draft.Sign());

        byte[] expected = SHA256.HashData(Encoding.ASCII.GetBytes(idToken[..idToken.LastIndexOf('.')]));
        Assert.Equal(expected, first.Login.ToArray());
        Assert.Equal(expected, second.Login.ToArray());
    }

    [Fact]
    public async Task Check_MutantsOfALogin_AreRefusedWithoutThrowing()
    {
        string token = _node.Draft().Sign();
        foreach (string mutant in Mutants.OfText(token, Effort.Rounds(200, 20_000), "login/check").Where(m => m.Trim() != token))
        {
            Assert.Null((await _node.DecideAsync(mutant)).Caller);
        }
    }

    [Fact]
    public async Task Check_TokenOfThePublishedVector_IsTakenWithItsFingerprint()
    {
        JsonNode vectors = JsonNode.Parse(Repository.Read("docs/spec/vectors/login-v1.json"))!;
        JsonNode vector = vectors["cases"]![0]!;
        using var node = new LoginCheck($"node_id={vector["audience"]}", $"issuers:0:issuer={vectors["issuer"]}");
        node.WriteKeys(vectors["jwks"]!.ToJsonString());

        AccessDecision decision = await node.DecideAsync(vector["token"]!.ToString());

        Assert.Equal(vector["subject"]!.ToString(), decision.Caller?.Subject);
        Assert.Equal(vector["fingerprint"]!.ToString(), Convert.ToHexStringLower(decision.Login.Span));
    }

    private static string AccessToken(LoginDraft draft)
    {
        (draft.Id["aud"], draft.Id["scope"]) = ("node-1", "custody");
        return draft.IdToken();
    }

    private sealed class CountedChecks : CryptoProviderFactory
    {
        internal int Count { get; private set; }

        public override SignatureProvider CreateForVerifying(SecurityKey key, string algorithm, bool cacheProvider)
        {
            Count++;
            return base.CreateForVerifying(key, algorithm, cacheProvider: false);
        }
    }
}
