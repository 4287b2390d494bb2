using System.Text.Json.Nodes;
using Custodian.Server;
using Custodian.Server.Tokens;
using Microsoft.IdentityModel.JsonWebTokens;

namespace Custodian.Node.Tests.Access;

/// <summary>Tests the decision about a token with a valid signature, for each setting of <c>issuers:N</c>.</summary>
public sealed class TokenRulesTests
{
    private const long Now = 1_790_000_000;

    private static readonly TokenProfile Standard = new TokenProfile().For("node-1");
    private static readonly TokenProfile Uri = new TokenProfile { Audience = "https://custody.acme.example/{node_id}" }.For("node-1");
    private static readonly TokenProfile Entra = Uri with { ScopeClaim = "scp", SubjectClaim = "oid", LongestLife = TimeSpan.FromHours(2) };
    private static readonly TokenProfile Typed = Standard with { Type = "at+jwt" };
    private static readonly TokenProfile OtherScope = Standard with { Scope = "https://acme.example/custody" };

    private static readonly Dictionary<string, TokenProfile> Profiles = new()
    {
        ["standard"] = Standard,
        ["uri"] = Uri,
        ["entra"] = Entra,
        ["typed"] = Typed,
        ["other scope"] = OtherScope,
    };

    [Theory]
    [InlineData("standard", "{}")]
    [InlineData("standard", """{"aud":["node-1"]}""")]
    [InlineData("standard", """{"scope":"openid custody"}""")]
    [InlineData("standard", """{"exp":1790003600}""")]
    [InlineData("standard", """{"iat":1789996430,"exp":1789999971}""")]
    [InlineData("standard", """{"nbf":1790000030}""")]
    [InlineData("uri", """{"aud":"https://custody.acme.example/node-1"}""")]
    [InlineData("uri", """{"aud":["https://custody.acme.example/node-1"]}""")]
    [InlineData("entra", """{"aud":"https://custody.acme.example/node-1","scp":"custody other","oid":"user","sub":"s","exp":1790007200}""")]
    [InlineData("entra", """{"aud":"https://custody.acme.example/node-1","scp":["other","custody"],"oid":"user","sub":null}""")]
    [InlineData("typed", """{"typ":"at+jwt"}""")]
    [InlineData("typed", """{"typ":"application/AT+JWT"}""")]
    [InlineData("other scope", """{"scope":"https://acme.example/custody"}""")]
    public void Judge_TokenOfTheIssuersForm_NamesItsUser(string profile, string changes) =>
        Assert.Equal(new Caller("https://login.example", "user"), Judge(profile, changes).Caller);

    [Theory]
    [InlineData("standard", """{"aud":"node-2"}""", "aud should be node-1 and nothing else")]
    [InlineData("standard", """{"aud":["node-1","node-2"]}""", "aud should be node-1 and nothing else")]
    [InlineData("standard", """{"aud":["node-1","node-1"]}""", "aud should be node-1 and nothing else")]
    [InlineData("standard", """{"aud":null}""", "aud should be node-1 and nothing else")]
    [InlineData("standard", """{"aud":"urn:custodian:node-1"}""", "aud should be node-1 and nothing else")]
    [InlineData("uri", "{}", "aud should be https://custody.acme.example/node-1 and nothing else")]
    [InlineData("uri", """{"aud":["https://custody.acme.example/node-1","https://login.example/userinfo"]}""", "aud should be ")]
    [InlineData("standard", """{"iat":1789996000,"exp":1789999970}""", "exp should be in the future; this token has expired")]
    [InlineData("standard", """{"exp":1790003601}""", "exp should be at most 3600 s after iat")]
    [InlineData("standard", """{"exp":1790000000}""", "exp should be at most 3600 s after iat")]
    [InlineData("standard", """{"iat":1790000031}""", "iat should be in the past")]
    [InlineData("standard", """{"nbf":1790000031}""", "nbf should be in the past")]
    [InlineData("standard", """{"exp":null}""", "iat and exp should be times")]
    [InlineData("standard", """{"sub":null}""", "sub should be a text")]
    [InlineData("standard", """{"sub":""}""", "sub should be a text")]
    [InlineData("entra", """{"aud":"https://custody.acme.example/node-1","scp":"custody"}""", "oid should be a text")]
    [InlineData("entra", """{"aud":"https://custody.acme.example/node-1","scp":"custody","oid":7}""", "oid should be a text")]
    [InlineData("entra", """{"aud":"https://custody.acme.example/node-1","scp":"custody","oid":["a","b"]}""", "oid should be a text")]
    [InlineData("typed", "{}", "typ should be at+jwt")]
    [InlineData("typed", """{"typ":null}""", "typ should be at+jwt")]
    public void Judge_OneWrongClaim_RejectsAndNamesIt(string profile, string changes, string said)
    {
        Refusal refusal = Judge(profile, changes).Refusal!;

        Assert.Equal(RefusalReason.TokenRejected, refusal.Reason);
        Assert.StartsWith(said, refusal.Fault!.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("standard", """{"scope":null}""", "scope should be one that includes 'custody'")]
    [InlineData("standard", """{"scope":"custody-admin"}""", "scope should be one that includes 'custody'")]
    [InlineData("standard", """{"scope":null,"scp":"custody"}""", "scope should be one that includes 'custody'")]
    [InlineData("entra", """{"aud":"https://custody.acme.example/node-1","oid":"user"}""", "scp should be one that includes 'custody'")]
    [InlineData("other scope", "{}", "scope should be one that includes 'https://acme.example/custody'")]
    public void Judge_NoScope_IsScopeMissingAndNamesTheClaim(string profile, string changes, string said)
    {
        Refusal refusal = Judge(profile, changes).Refusal!;

        Assert.Equal((RefusalReason.ScopeMissing, said), (refusal.Reason, refusal.Fault!.ToString()));
    }

    /// <param name="profile">The setting that describes the form of the tokens.</param>
    /// <param name="changes">Claims that replace those of a valid token; null removes a claim. <c>typ</c> is in the header.</param>
    private static AccessDecision Judge(string profile, string changes)
    {
        JsonObject header = new() { ["alg"] = "ES256", ["typ"] = "JWT" };
        JsonObject claims = new()
        {
            ["iss"] = "https://login.example",
            ["sub"] = "user",
            ["aud"] = "node-1",
            ["iat"] = Now,
            ["exp"] = Now + 600,
            ["scope"] = "custody",
        };
        foreach ((string name, JsonNode? value) in JsonNode.Parse(changes)!.AsObject())
        {
            JsonObject part = name == "typ" ? header : claims;
            part.Remove(name);
            if (value is not null)
            {
                part.Add(name, value.DeepClone());
            }
        }

        var token = new JsonWebToken(header.ToJsonString(), claims.ToJsonString());
        return TokenRules.Judge(token, Profiles[profile], DateTimeOffset.FromUnixTimeSeconds(Now));
    }
}
