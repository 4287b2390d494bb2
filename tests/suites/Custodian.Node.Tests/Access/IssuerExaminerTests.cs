using System.Text.Json.Nodes;
using Custodian.Node.Tests.Host;
using Custodian.Server.Tokens;

namespace Custodian.Node.Tests.Access;

/// <summary>Tests what <c>doctor</c> finds out about an issuer.</summary>
public sealed class IssuerExaminerTests : IDisposable
{
    private readonly LoopbackProvider _provider = new() { Keys = TestKeys.Jwks("a") };
    private readonly JsonObject _metadata;

    public IssuerExaminerTests()
    {
        _metadata = new JsonObject
        {
            ["issuer"] = _provider.Address,
            ["jwks_uri"] = $"{_provider.Address}/jwks",
            ["authorization_endpoint"] = $"{_provider.Address}/authorize",
            ["token_endpoint"] = $"{_provider.Address}/token",
            ["response_types_supported"] = new JsonArray("code"),
            ["subject_types_supported"] = new JsonArray("public"),
            ["id_token_signing_alg_values_supported"] = new JsonArray("RS256"),
            ["code_challenge_methods_supported"] = new JsonArray("S256"),
        };
        _provider.Authorize = query =>
            (query["client_id"].ToString(), query["prompt"].ToString()) switch
            {
                ("known", "none") => $"{query["redirect_uri"]}?error=login_required",
                ("barred", _) => $"{query["redirect_uri"]}?error=unauthorized_client%1B",
                ("shown-a-page", _) => "/error?error=login_required",
                _ => null,
            };
    }

    public void Dispose() => _provider.Dispose();

    [Theory]
    [InlineData("known", "ok", "the provider knows it")]
    [InlineData("misspelt", "unsure", "not confirmed")]
    [InlineData("shown-a-page", "unsure", "not confirmed")]
    [InlineData("barred", "unsure", "answers 'unauthorized_client'")]
    public async Task Examine_ClientId_IsGoodOnlyIfTheProviderRedirectsForIt(string client, string word, string phrase)
    {
        IReadOnlyList<IssuerFinding> found = await ExamineAsync(client);

        Assert.Equal(["ok", "ok", word], found.Select(part => part.Word));
        Assert.Contains(phrase, found[2].Found, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("issuer", "\"https://login.example/\"", "UNFIT", "calls itself 'https://login.example/'")]
    [InlineData("response_types_supported", "[\"id_token\"]", "UNFIT", "code flow")]
    [InlineData("id_token_signing_alg_values_supported", "[\"HS256\",\"EdDSA\"]", "UNFIT", "none of ES256")]
    [InlineData("code_challenge_methods_supported", "[]", "unsure", "PKCE")]
    [InlineData("subject_types_supported", "[\"pairwise\"]", "unsure", "another sub for each client id")]
    public async Task Examine_MetadataThatDoNotFit_NamesTheCause(string member, string value, string word, string phrase)
    {
        _metadata[member] = JsonNode.Parse(value);

        IssuerFinding discovery = (await ExamineAsync("known", "second"))[1];

        Assert.Equal(word, discovery.Word);
        Assert.Contains(phrase, discovery.Found, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Examine_KeysFromAFile_DoesNotAskTheProviderAndSaysSo()
    {
        using var settings = new SettingsFolder();
        IssuerSettings issuer = settings.Load($"issuers:0:issuer={_provider.Address}", "issuers:0:client_ids=known").Issuers[0];

        IReadOnlyList<IssuerFinding> found = await IssuerExaminer.ExamineAsync(issuer, CancellationToken.None);

        Assert.Equal(["ok", "unsure"], found.Select(part => part.Word));
        Assert.Equal(0, _provider.Asks);
    }

    private Task<IReadOnlyList<IssuerFinding>> ExamineAsync(params string[] clients)
    {
        _provider.Configuration = _metadata.ToJsonString();
        var logins = new LoginProfile([.. clients], TimeSpan.FromHours(1), LoginToken.NodeScope, TakesAccessTokens: false);
        return IssuerExaminer.ExamineAsync(_provider.Issuer with { Logins = logins }, CancellationToken.None);
    }
}
