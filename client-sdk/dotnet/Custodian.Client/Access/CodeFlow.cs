using System.Buffers.Text;
using System.Collections.Specialized;
using System.Security.Cryptography;
using System.Text;
using System.Web;
using Duende.IdentityModel;
using Duende.IdentityModel.Client;

namespace Custodian.Client.Access;

/// <summary>One authorisation code flow with PKCE (RFC 7636) that asks for an ID token with a nonce.</summary>
/// <param name="redirect">The address to which the provider sends the browser.</param>
internal sealed class CodeFlow(CustodianLogin login, DiscoveryDocumentResponse provider, string redirect)
{
    private readonly string _state = RandomText();
    private readonly string _verifier = RandomText();

    /// <summary>The address at which the user logs in.</summary>
    internal string Start(string nonce, string? prompt) =>
        new RequestUrl(provider.AuthorizeEndpoint ?? throw Misconfigured("it has no authorization_endpoint")).CreateAuthorizeUrl(
            login.ClientId,
            OidcConstants.ResponseTypes.Code,
            login.Bound!.Scope,
            redirect,
            _state,
            nonce,
            prompt: prompt,
            codeChallenge: Base64Url.EncodeToString(SHA256.HashData(Encoding.ASCII.GetBytes(_verifier))),
            codeChallengeMethod: OidcConstants.CodeChallengeMethods.Sha256
        );

    /// <summary>Exchanges the code for the ID token, which it does not check.</summary>
    /// <param name="end">The address at which the browser ended, or its query.</param>
    /// <exception cref="LoginException">There is no token.</exception>
    internal async Task<string> FinishAsync(HttpClient http, string end, CancellationToken cancellation)
    {
        using AuthorizationCodeTokenRequest request = new()
        {
            Address = provider.TokenEndpoint ?? throw Misconfigured("it has no token_endpoint"),
            ClientId = login.ClientId,
            ClientSecret = login.Bound!.ClientSecret,
            ClientCredentialStyle = ClientCredentialStyle.PostBody,
            Code = CodeIn(end),
            CodeVerifier = _verifier,
            RedirectUri = redirect,
        };
        TokenResponse tokens = await http.RequestAuthorizationCodeTokenAsync(request, cancellation).ConfigureAwait(false);
        cancellation.ThrowIfCancellationRequested();
        if (tokens.IsError)
        {
            // Providers answer an unknown client with the status 401, and the library then gives its name as the error.
            throw Refused(tokens.TryGet(OidcConstants.TokenResponse.Error) ?? tokens.Error, tokens.ErrorDescription);
        }

        return tokens.IdentityToken ?? throw Misconfigured("it gave no ID token");
    }

    /// <summary>A failure that only the operator of the provider can fix.</summary>
    internal static LoginException Misconfigured(string why) =>
        new($"the login server is not set up for this login: {why}", isEnded: false) { IsMisconfigured = true };

    private string CodeIn(string end)
    {
        string query = end.Trim().Trim('"', '\'', '<', '>').Split('#')[0];
        NameValueCollection answer = HttpUtility.ParseQueryString(query[(query.IndexOf('?', StringComparison.Ordinal) + 1)..]);

        // With the code of another login, somebody could log this device in as themselves.
        return answer["state"] != _state ? throw NotTheEnd()
            : answer["error"] is { } error ? throw Refused(error, answer["error_description"])
            : answer["code"] is { Length: > 0 } code ? code
            : throw NotTheEnd();
    }

    private LoginException NotTheEnd() =>
        new($"this is not the address at which this login ended; that one begins with {redirect}", isEnded: true);

    private static LoginException Refused(string? error, string? description)
    {
        string why = $"{error ?? "no reason given"}{(description is null ? "" : $", {description}")}";
        return error switch
        {
            "invalid_request"
            or "invalid_client"
            or "invalid_scope"
            or "unauthorized_client"
            or "unsupported_response_type"
            or "unsupported_grant_type" => Misconfigured(why),
            "access_denied" or "invalid_grant" => new LoginException($"the login server did not log you in: {why}", isEnded: true),
            _ => new LoginException($"the login server gave no token: {why}", isEnded: false),
        };
    }

    private static string RandomText() => Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(32));
}
