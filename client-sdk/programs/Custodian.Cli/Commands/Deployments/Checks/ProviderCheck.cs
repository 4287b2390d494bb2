using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text.Json;

namespace Custodian.Cli.Commands.Deployments.Checks;

/// <summary>Asks the identity provider what the app and <c>custody</c> ask it, without a user.</summary>
internal static class ProviderCheck
{
    /// <summary>The fields of the provider's metadata that count here (OpenID Connect Discovery 1.0, section 3).</summary>
    private sealed record Metadata(string Issuer, Uri Authorization, Uri Token);

    internal static async Task<Finding[]> RunAsync(ExpectedDeployment deployment, HttpClient browser, CancellationToken cancellation)
    {
        (ExpectedLogin login, ExpectedSite? site) = (deployment.Login, deployment.Site);
        Uri address = new($"{login.Issuer.TrimEnd('/')}/.well-known/openid-configuration");
        WebAnswer answer = await WebAnswer.OfAsync(browser, address, cancellation, site?.Origin);
        if (answer.Problem is not null || Read(answer.Body) is not { } metadata)
        {
            return [Finding.Wrong("discovery", $"{address}: {answer.Problem ?? "it lacks the issuer or the endpoints of the code flow"}")];
        }

        if (metadata.Issuer != login.Issuer)
        {
            return [Finding.Wrong("discovery", $"it calls itself '{Wording.Line(metadata.Issuer)}'; write exactly that as login.issuer")];
        }

        Finding discovery = Finding.Ok("discovery", "it has this name");
        return site is null
            ? [discovery]
            : [discovery, OfOrigin(site, answer, metadata), await TryLoginAsync(login, site, metadata, browser, cancellation)];
    }

    private static Finding OfOrigin(ExpectedSite site, WebAnswer discovery, Metadata metadata)
    {
        string tokens = metadata.Token.GetLeftPart(UriPartial.Authority);
        return !discovery.Admits(site.Origin)
                ? Finding.Wrong("origin", $"it does not let {site.Origin} in; allow this origin at the provider")
            : !site.MayCall(tokens) ? Finding.Wrong("origin", $"its token endpoint is at {tokens}; add that to app.login_origins")
            : Finding.Ok("origin", site.Origin);
    }

    /// <summary>
    /// With <c>prompt=none</c>, a provider sends the browser back at once if it knows the client and the address. Another answer proves
    /// nothing: some providers show a page first.
    /// </summary>
    private static async Task<Finding> TryLoginAsync(
        ExpectedLogin login,
        ExpectedSite site,
        Metadata metadata,
        HttpClient browser,
        CancellationToken cancellation
    )
    {
        (string back, string random) = ($"{site.Origin}/", Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(32)));
        Uri question = new(
            $"{metadata.Authorization.AbsoluteUri}{(metadata.Authorization.Query.Length == 0 ? '?' : '&')}response_type=code&scope=openid&prompt=none"
                + $"&client_id={Uri.EscapeDataString(login.ClientId)}&redirect_uri={Uri.EscapeDataString(back)}"
                + $"&state={random}&nonce={random}&code_challenge={random}&code_challenge_method=S256"
        );
        WebAnswer answer = await WebAnswer.OfAsync(browser, question, cancellation);
        return answer.Header("Location")?.Split('?', '#')[0] == back
            ? Finding.Ok("client", $"it knows {login.ClientId}, with the address {back}")
            : Finding.Unsure("client", $"it does not confirm {login.ClientId} with the redirect address {back}; sign in to find out");
    }

    private static Metadata? Read(byte[] json)
    {
        try
        {
            JsonNode? root = JsonNode.Parse(json);
            return
                (string?)root?["issuer"] is { } issuer
                && Address("authorization_endpoint") is { } first
                && Address("token_endpoint") is { } second
                ? new Metadata(issuer, first, second)
                : null;

            Uri? Address(string field) =>
                Uri.TryCreate((string?)root![field], UriKind.Absolute, out Uri? address) && address.Scheme is "https" or "http"
                    ? address
                    : null;
        }
        catch (Exception wrong) when (wrong is JsonException or InvalidOperationException or ArgumentException)
        {
            return null;
        }
    }
}
