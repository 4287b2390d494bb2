using Custodian.Server.Settings;
using Custodian.Server.Tokens;

namespace Custodian.Node.Tests.Host;

/// <summary>Tests the settings of an issuer: where its keys are, and the form of its tokens.</summary>
public sealed class TokenSettingsTests : IDisposable
{
    private readonly SettingsFolder _settings = new();

    public void Dispose() => _settings.Dispose();

    [Theory]
    [InlineData("")]
    [InlineData("{}")]
    [InlineData("{\"keys\":[{")]
    public void Load_JwksFileHoldsNoKeys_IsAMistake(string text)
    {
        File.WriteAllText(Path.Combine(_settings.Path, "jwks.json"), text);
        Assert.Equal("issuers:0:jwks_file", Assert.Single(_settings.Mistakes()).Setting);
    }

    [Fact]
    public void Load_NothingSaidOfTokens_TakesTheFormOfTheProtocol() =>
        Assert.Equal(
            new TokenProfile
            {
                Audience = "{node_id}",
                ScopeClaim = "scope",
                Scope = "custody",
                SubjectClaim = "sub",
                LongestLife = TimeSpan.FromHours(1),
                Type = null,
            },
            Assert.Single(_settings.Load().Issuers).Tokens
        );

    [Fact]
    public void Load_FormOfTokens_IsTakenAsSaid() =>
        Assert.Equal(
            new TokenProfile
            {
                Audience = "urn:custodian:{node_id}",
                ScopeClaim = "scp",
                Scope = "keys.custody",
                SubjectClaim = "oid",
                LongestLife = TimeSpan.FromSeconds(6000),
                Type = "at+jwt",
            },
            Assert
                .Single(
                    _settings
                        .Load(
                            "issuers:0:audience=urn:custodian:{node_id}",
                            "issuers:0:scope_claim=scp",
                            "issuers:0:scope=keys.custody",
                            "issuers:0:subject_claim=oid",
                            "issuers:0:longest_life_s=6000",
                            "issuers:0:typ=at+jwt"
                        )
                        .Issuers
                )
                .Tokens
        );

    /// <summary>If the audience did not contain the node's name, one token would be valid at every node.</summary>
    [Theory]
    [InlineData("audience", "https://custody.acme.example")]
    [InlineData("audience", "node-1")]
    [InlineData("audience", "custody/{node_id}")]
    [InlineData("audience", "/{node_id}")]
    [InlineData("audience", "https://{node}.acme.example/{node_id}")]
    [InlineData("audience", "https://acme.example/{node_id}/{node_id}")]
    [InlineData("audience", "https://acme.example/#{node_id}")]
    [InlineData("audience", "https://acme.example/ {node_id}")]
    [InlineData("scope_claim", "scopes")]
    [InlineData("scope", "custody other")]
    [InlineData("subject_claim", "email")]
    [InlineData("longest_life_s", "59")]
    [InlineData("longest_life_s", "86401")]
    [InlineData("typ", "at jwt")]
    public void Load_FormOfTokensIsNone_IsAMistake(string setting, string value) =>
        Assert.Equal($"issuers:0:{setting}", Assert.Single(_settings.Mistakes($"issuers:0:{setting}={value}")).Setting);

    [Fact]
    public void Load_ClientIds_TakesBoundLoginsAloneForAnHour()
    {
        LoginProfile logins = _settings.Load("issuers:0:client_ids:0=app", "issuers:0:client_ids:1=web").Issuers[0].Logins!;

        Assert.Equal<string>(["app", "web"], logins.ClientIds);
        Assert.Equal((TimeSpan.FromHours(1), "custody", false), (logins.Life, logins.Scope, logins.TakesAccessTokens));
        Assert.Null(_settings.Load("issuers:0:access_tokens=true").Issuers[0].Logins);
    }

    [Theory]
    [InlineData("client_ids", "issuers:0:client_ids=app, web")]
    [InlineData("client_ids", "issuers:0:client_ids=")]
    [InlineData("client_ids", "issuers:0:access_tokens=false")]
    [InlineData("client_ids", "issuers:0:login_life_s=600")]
    [InlineData("login_life_s", "issuers:0:client_ids=app", "issuers:0:login_life_s=59")]
    [InlineData("login_life_s", "issuers:0:client_ids=app", "issuers:0:login_life_s=86401")]
    [InlineData("access_tokens", "issuers:0:client_ids=app", "issuers:0:access_tokens=yes")]
    public void Load_SettingsOfLoginsThatCannotWork_AreAMistake(string setting, params string[] settings) =>
        Assert.Equal($"issuers:0:{setting}", Assert.Single(_settings.Mistakes(settings)).Setting);

    [Fact]
    public void Load_EmptyListOfClientIds_LetsAccessTokensInOnlyIfItSaysSo()
    {
        string file = Path.Combine(_settings.Path, "node.json");
        File.WriteAllText(
            file,
            File.ReadAllText(file).Replace("\"jwks_file\"", "\"client_ids\":[],\"jwks_file\"", StringComparison.Ordinal)
        );

        Assert.Equal("issuers:0:client_ids", Assert.Single(_settings.Mistakes()).Setting);
        Assert.Null(_settings.Load("issuers:0:access_tokens=true").Issuers[0].Logins);
        Assert.NotNull(_settings.Load("issuers:0:client_ids:0=app").Issuers[0].Logins);
    }

    /// <summary>As when an operator adds client_ids, and forgets the users who still have access tokens.</summary>
    [Fact]
    public void Load_FormOfAccessTokensThatDoNotCount_Warns()
    {
        string[] settings = ["issuers:0:client_ids=app", "issuers:0:typ=at+jwt"];

        Assert.Equal("issuers:0:typ", Assert.Single(_settings.Warnings(settings)).Setting);
        Assert.Empty(_settings.Warnings([.. settings, "issuers:0:access_tokens=true"]));
    }

    /// <summary>An operator may withdraw the only key of an issuer. The node must still start, because it may have other issuers.</summary>
    [Fact]
    public void Load_JwksFileListsNoKeysOnPurpose_IsNoMistake()
    {
        File.WriteAllText(Path.Combine(_settings.Path, "jwks.json"), """{"keys":[]}""");
        Assert.NotNull(_settings.Load());
    }

    /// <summary>As from a script whose variable is not set: the node would take the provider's keys from elsewhere.</summary>
    [Fact]
    public void Load_EmptyOverrideOfTheFile_TakesTheDefaultAndWarns()
    {
        SettingMistake warning = Assert.Single(_settings.Warnings("issuers:0:jwks_file="));

        Assert.Equal("issuers:0:jwks_file", warning.Setting);
        Assert.Contains("CUSTODIAN_ISSUERS__0__JWKS_FILE", warning.Problem, StringComparison.Ordinal);
    }
}
