using Custodian.Client;
using Custodian.Client.Access;

namespace Custodian.EndToEnd.Tests.Clients;

/// <summary>A server of a business logs in at a certified OpenID provider.</summary>
[Collection(LoginServer.Collection)]
public sealed class ClientCredentialsTests(LoginServer server)
{
    private const string Resource = "https://custody.acme.example/vault.example";

    private static readonly NodeLogin Vault = new(Resource, Resource, "custody");

    [OidcProviderFact]
    public async Task Get_SecretInTheHeaderOrInTheBody_GivesATokenOfTheClientForThisServerAlone()
    {
        foreach (bool isInBody in new[] { false, true })
        {
            using ClientCredentialsTokens tokens = new(server.Provider.Issuer, LoginServer.Machine, OidcProvider.ClientSecret)
            {
                SendsSecretInBody = isInBody,
            };
            TokenClaims claims = TokenClaims.Read(await tokens.GetAsync(Vault))!;
            Assert.Equal((server.Provider.Issuer, LoginServer.Machine, Resource), (claims.Issuer, claims.Subject, claims.Audience));
        }
    }

    [OidcProviderFact]
    public async Task Get_WrongSecretOrUnknownResource_NamesTheCauseAndNotTheSecret()
    {
        using ClientCredentialsTokens wrong = new(server.Provider.Issuer, LoginServer.Machine, "guessed words");
        using ClientCredentialsTokens right = new(server.Provider.Issuer, LoginServer.Machine, OidcProvider.ClientSecret);

        var client = await Assert.ThrowsAsync<LoginException>(() => wrong.GetAsync(Vault).AsTask());
        var target = await Assert.ThrowsAsync<LoginException>(() => right.GetAsync(Vault with { Resource = "urn:other" }).AsTask());

        Assert.True(client.IsMisconfigured && target.IsMisconfigured);
        Assert.Contains("invalid_client", client.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("guessed", client.ToString(), StringComparison.Ordinal);
        Assert.Contains("invalid_target", target.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("http://login.example")]
    [InlineData("login.example")]
    public void New_IssuerWithoutHttps_IsRefused(string issuer) =>
        Assert.Equal("issuer", Assert.Throws<ArgumentException>(() => new ClientCredentialsTokens(issuer, "bank", "words")).ParamName);
}
