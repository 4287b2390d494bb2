using System.Buffers.Text;
using System.Security.Cryptography;
using Microsoft.AspNetCore.WebUtilities;

namespace Custodian.Server.Tokens;

/// <summary>
/// Finds out whether a provider knows a client id. No provider lists its clients, so this asks for a login without a user
/// (<c>prompt=none</c>, OpenID Connect Core 1.0, section 3.1.2.6). A provider redirects to the client's address only if it knows both. Any
/// other answer proves nothing: the client may have other addresses. The redirect is not followed.
/// </summary>
internal static class ClientTrial
{
    /// <summary>An address as <c>custody login</c> uses it.</summary>
    private const string Redirect = "http://127.0.0.1:49152/";

    private static readonly string[] NobodyIsLoggedIn =
    [
        "login_required",
        "interaction_required",
        "consent_required",
        "account_selection_required",
    ];

    /// <param name="endpoint">The provider's <c>authorization_endpoint</c>.</param>
    internal static async Task<IssuerFinding> RunAsync(
        IssuerSettings issuer,
        string endpoint,
        string client,
        CancellationToken cancellation
    )
    {
        try
        {
            return Judge(client, await OpenIdDiscovery.FindRedirectAsync(issuer, Request(endpoint, client), cancellation));
        }
        catch (Exception failure) when (!cancellation.IsCancellationRequested)
        {
            return NotChecked(client, IssuerFinding.Printable(failure.GetBaseException().Message));
        }
    }

    internal static IssuerFinding NotChecked(string client, string why) => Finding(client, $"not checked: {why}", IssuerFitness.Unsure);

    private static IssuerFinding Judge(string client, Uri? target)
    {
        if (target is not { IsAbsoluteUri: true } || target.GetLeftPart(UriPartial.Path) != Redirect)
        {
            return Finding(
                client,
                "not confirmed: the id is wrong, or the client may not use http://127.0.0.1/ with any port; try 'custody login'",
                IssuerFitness.Unsure
            );
        }

        string error = QueryHelpers.ParseQuery(target.Query).GetValueOrDefault("error").ToString();
        return error.Length == 0 || NobodyIsLoggedIn.Contains(error)
            ? Finding(client, "the provider knows it, with the address http://127.0.0.1/", IssuerFitness.Good)
            : Finding(client, $"the provider answers '{IssuerFinding.Printable(error)}'; try 'custody login'", IssuerFitness.Unsure);
    }

    private static IssuerFinding Finding(string client, string found, IssuerFitness fitness) => new($"client id {client}", found, fitness);

    private static Uri Request(string endpoint, string client) =>
        new(
            QueryHelpers.AddQueryString(
                endpoint,
                new Dictionary<string, string?>
                {
                    ["client_id"] = client,
                    ["response_type"] = "code",
                    ["scope"] = "openid",
                    ["redirect_uri"] = Redirect,
                    ["prompt"] = "none",
                    ["state"] = RandomText(),
                    ["nonce"] = RandomText(),
                    ["code_challenge"] = RandomText(),
                    ["code_challenge_method"] = "S256",
                }
            )
        );

    private static string RandomText() => Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(SHA256.HashSizeInBytes));
}
