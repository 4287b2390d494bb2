using System.Text.Json.Nodes;
using Custodian.Server;

namespace Custodian.Node.Tests.Access;

/// <summary>Breaks each condition of login.md alone, and goes to the edge of each.</summary>
public sealed class LoginConditionTests : IDisposable
{
    /// <summary>The field is null if the provider's signature was not verified: then the sender learns nothing.</summary>
    private static readonly Dictionary<string, (string? Field, Action<LoginDraft> Change)> Broken = new()
    {
        ["ID token signed by a stranger"] = (null, d => d.Provider = "stranger"),
        ["ID token signed by a stranger, with another fault"] = (null, d => (d.Provider, d.Claims["salt"]) = ("stranger", "")),
        ["ID token signed by the device"] = (null, d => (d.Provider, d.IdHeader["jwk"]) = ("device", LoginDraft.JwkOf("device"))),
        ["ID token with alg none"] = (null, d => d.IdHeader["alg"] = "none"),
        ["ID token of another issuer"] = (null, d => d.Id["iss"] = "https://other.example"),
        ["ID token with crit"] = (null, d => d.IdHeader["crit"] = new JsonArray("x")),
        ["ID token too long"] = (null, d => d.Id["groups"] = new string('g', 12_300)),
        ["another typ"] = (null, d => d.Header["typ"] = "JWT"),
        ["access token as ID token"] = ("id_token.typ", d => d.IdHeader["typ"] = "application/at+jwt"),
        ["ID token for another client"] = ("id_token.aud", d => d.Id["aud"] = "shop"),
        ["ID token for the client in upper case"] = ("id_token.aud", d => d.Id["aud"] = "CUSTODIAN"),
        ["ID token without aud"] = ("id_token.aud", d => d.Id.Remove("aud")),
        ["azp right, aud wrong"] = ("id_token.aud", d => (d.Id["aud"], d.Id["azp"]) = ("shop", LoginDraft.Client)),
        ["azp of another client"] = ("id_token.azp", d => d.Id["azp"] = "shop"),
        ["ID token unreadable: azp a number"] = (null, d => d.Id["azp"] = 7),
        ["ID token unreadable: azp a list"] = (null, d => d.Id["azp"] = new JsonArray(LoginDraft.Client, "shop")),
        ["two audiences without azp"] = ("id_token.azp", d => d.Id["aud"] = new JsonArray(LoginDraft.Client, "shop")),
        ["ID token from the future"] = ("id_token.iat", d => d.Id["iat"] = d.Now + 31),
        ["ID token without iat"] = ("id_token.iat", d => d.Id.Remove("iat")),
        ["ID token with the least iat"] = ("id_token.iat", d => d.Id["iat"] = long.MinValue),
        ["ID token not valid yet"] = ("id_token.nbf", d => d.Id["nbf"] = d.Now + 31),
        ["ID token without sub"] = ("id_token.sub", d => d.Id.Remove("sub")),
        ["no nonce"] = ("id_token.nonce", d => d.Id.Remove("nonce")),
        ["another nonce"] = ("id_token.nonce", d => d.Id["nonce"] = "n-0S6"),
        ["another salt"] = ("id_token.nonce", d => d.Claims["salt"] = new string('A', 43)),
        ["short salt"] = ("salt", d => d.Claims["salt"] = "AAAA"),
        ["signed by another key"] = ("signature", d => d.Device = "stranger"),
        ["alg HS256"] = ("header", d => d.Header["alg"] = "HS256"),
        ["alg none"] = ("header", d => d.Header["alg"] = "none"),
        ["crit"] = ("header", d => d.Header["crit"] = new JsonArray("x")),
        ["jwk with a private part"] = ("jwk", d => d.Header["jwk"]!["d"] = "AAAA"),
        ["jwk off the curve"] = ("jwk", d => d.Header["jwk"]!["y"] = LoginDraft.JwkOf("stranger")["y"]!.ToString()),
        ["for another node"] = ("aud", d => d.Claims["aud"] = "node-2"),
        ["for two nodes"] = ("payload", d => d.Claims["aud"] = new JsonArray("node-1", "node-2")),
        ["both sub and oid"] = ("payload", d => d.Claims["oid"] = "anna"),
        ["without exp"] = ("payload", d => d.Claims.Remove("exp")),
        ["the scope of a vault"] = ("scope", d => d.Claims["scope"] = "vault"),
        ["both scopes"] = ("scope", d => d.Claims["scope"] = "custody vault"),
        ["another iss outside"] = ("iss", d => d.Claims["iss"] = "https://other.example"),
        ["another sub outside"] = ("sub", d => d.Claims["sub"] = "ben"),
        ["login too old"] = ("login", d => d.Id["iat"] = d.Now - 3601),
        ["login too old, with a late exp"] = ("login", d => (d.Id["iat"], d.Id["exp"]) = (d.Now - 3601, d.Now + 86400)),
        ["life too long"] = ("exp", d => d.SignAt(0, 601)),
        ["no life"] = ("exp", d => d.SignAt(0, 0)),
    };

    private static readonly Dictionary<string, Action<LoginDraft>> Good = new()
    {
        ["as it is"] = _ => { },
        ["aud as a list"] = d => d.Id["aud"] = new JsonArray(LoginDraft.Client),
        ["azp of the client"] = d => d.Id["azp"] = LoginDraft.Client,
        ["two audiences with azp"] = d => (d.Id["aud"], d.Id["azp"]) = (new JsonArray("project", LoginDraft.Client), LoginDraft.Client),
        ["ID token expired, login in its last second"] = d => (d.Id["iat"], d.Id["exp"]) = (d.Now - 3600, d.Now - 3300),
        ["provider 30 s ahead"] = d => (d.Id["iat"], d.Id["nbf"]) = (d.Now + 30, d.Now + 30),
        ["device 30 s ahead"] = d => d.SignAt(30, 630),
        ["expired 29 s ago"] = d => d.SignAt(-629, -29),
        ["200 groups"] = d => d.Id["groups"] = new JsonArray([.. Enumerable.Range(0, 200).Select(_ => (JsonNode)Guid.Empty.ToString())]),
    };

    private readonly LoginCheck _node = new();

    public static TheoryData<string> BrokenNames => [.. Broken.Keys];

    public static TheoryData<string> GoodNames => [.. Good.Keys];

    public void Dispose() => _node.Dispose();

    [Theory]
    [MemberData(nameof(BrokenNames))]
    public async Task Check_OneConditionOfALoginBroken_RefusesAndNamesItOnlyIfTheProviderSigned(string name)
    {
        LoginDraft draft = _node.Draft();
        (string? field, Action<LoginDraft> change) = Broken[name];
        change(draft);

        AccessDecision decision = await _node.DecideAsync(draft.Sign());

        Assert.Null(decision.Caller);
        Assert.Equal(field, decision.Refusal!.Fault?.Field);
        Assert.Equal(field == "scope" ? RefusalReason.ScopeMissing : RefusalReason.TokenRejected, decision.Refusal.Reason);
        Assert.Null(decision.Refusal.ServerTime);
    }

    [Theory]
    [MemberData(nameof(GoodNames))]
    public async Task Check_LoginWithinEveryCondition_IsTheUserOfTheIdToken(string name)
    {
        LoginDraft draft = _node.Draft();
        Good[name](draft);

        Assert.Equal(new Caller(LoginDraft.Issuer, "anna"), (await _node.DecideAsync(draft.Sign())).Caller);
    }

    [Theory]
    [InlineData(31, "iat")]
    [InlineData(-630, "exp")]
    public async Task Check_DevicesClockIsWrong_TellsTheServersTime(int ahead, string field)
    {
        LoginDraft draft = _node.Draft();
        draft.SignAt(ahead, ahead + 600);

        Refusal refusal = (await _node.DecideAsync(draft.Sign())).Refusal!;

        Assert.Equal((field, _node.Clock.GetUtcNow()), (refusal.Fault?.Field, refusal.ServerTime));
    }

    [Fact]
    public async Task Check_SubjectClaimIsOid_TakesOidAloneInsideAndOutside()
    {
        using var node = new LoginCheck("issuers:0:subject_claim=oid");
        LoginDraft draft = node.Draft();
        draft.Id["oid"] = "anna";
        draft.Id["sub"] = "pairwise";
        Assert.Equal("oid", await node.FieldAsync(draft.Sign()));

        draft.Claims.Remove("sub");
        draft.Claims["oid"] = "anna";
        Assert.Equal("anna", (await node.DecideAsync(draft.Sign())).Caller?.Subject);
        Assert.Equal("id_token.oid", await node.FieldAsync(node.Draft().Sign()));
    }

    /// <summary>EndLogins compares this time, and a thief can make the device's token say any other.</summary>
    [Fact]
    public async Task Check_NewTokenOfAnOldLogin_HasTheTimeOfItsIdToken_AlsoFromTheCache()
    {
        using var node = new LoginCheck();
        LoginDraft draft = node.Draft();
        draft.Id["iat"] = draft.Now - 900;
        string token = draft.Sign();

        Assert.Equal([draft.Now - 900, draft.Now - 900], [(await node.DecideAsync(token)).Issued, (await node.DecideAsync(token)).Issued]);
    }

    [Theory]
    [InlineData(-90_000, true)]
    [InlineData(3600, false)]
    public async Task Check_IdTokenWithAnAuthTime_HasItUnlessItIsInTheFuture(int seconds, bool counts)
    {
        using var node = new LoginCheck();
        LoginDraft draft = node.Draft();
        draft.Id["auth_time"] = draft.Now + seconds;

        var decision = await node.DecideAsync(draft.Sign());

        Assert.NotNull(decision.Caller);
        Assert.Equal(counts ? draft.Now + seconds : null, decision.Authenticated);
    }

    [Fact]
    public async Task Check_IssuerWithoutClientIds_RefusesEveryBoundLogin()
    {
        using var node = new LoginCheck("issuers:0:client_ids=", "issuers:0:access_tokens=true");

        Assert.Equal("typ", await node.FieldAsync(node.Draft().Sign()));
    }
}
