using System.Net;
using Custodian.Platform.Connecting;
using Duende.IdentityModel;
using Duende.IdentityModel.Client;
using Duende.IdentityModel.OidcClient;

namespace Custodian.Client.Access;

/// <summary>The requests to an identity provider. All throw <see cref="LoginException"/> if they fail.</summary>
internal sealed class OpenIdProvider(CustodianLogin login, TimeProvider time) : IDisposable
{
    /// <summary>The longest pause in seconds before a server that was out of order is asked again.</summary>
    private const double LongestPause = 30;

    /// <summary>The code of Entra ID for a resource that it does not know, in place of <c>invalid_target</c>.</summary>
    private const string InvalidResource = "invalid_resource";

    private const int LongestAnswer = 1024 * 1024;

    private readonly HttpClient _http = NewClient(new SocketsHttpHandler(), time);
    private DiscoveryDocumentResponse? _discovered;

    // OpenID Connect Core 1.0 section 11: a refresh token is only given if the user is asked for consent.
    private static readonly Parameters Consent = new() { { OidcConstants.AuthorizeRequest.Prompt, OidcConstants.PromptModes.Consent } };

    /// <summary>The connections to the provider.</summary>
    internal HttpClient Http => _http;

    private string Scope =>
        string.Join(
            ' ',
            login
                .Nodes.Values.SelectMany(node => node.Scope.Split(' '))
                .Append(OidcConstants.StandardScopes.OpenId)
                .Append(OidcConstants.StandardScopes.OfflineAccess)
                .Distinct()
        );

    private IEnumerable<string> Resources => login.Nodes.Values.Select(node => node.Resource).OfType<string>();

    /// <summary>
    /// Keeps no idle connection for long, because the device may change its network. A request for tokens cannot be sent again if it gets
    /// no answer, since a code or refresh token is valid only once.
    /// </summary>
    internal static HttpClient NewClient(SocketsHttpHandler handler, TimeProvider time)
    {
        handler.PooledConnectionIdleTimeout = TimeSpan.FromSeconds(2);
        return OutgoingHttp.NewClient(handler, DeviceNetwork.OfProcess.ProviderTimeout, LongestAnswer, time);
    }

    /// <summary>Logs in with a browser (authorisation code with PKCE). See <see cref="ILoginTokens.LogInAsync"/>.</summary>
    /// <returns>The refresh token, and the user's name if the provider tells it.</returns>
    internal async Task<(string RefreshToken, string? Name)> LogInAsync(
        string redirect,
        Func<string, Task<string>> browse,
        CancellationToken cancellation
    )
    {
        OidcClient client = await ClientAsync(cancellation).ConfigureAwait(false);
        client.Options.RedirectUri = redirect;
        AuthorizeState begun = await client.PrepareLoginAsync(Consent, cancellation).ConfigureAwait(false);
        if (begun.IsError)
        {
            throw Refused(begun.Error, begun.ErrorDescription);
        }

        string end = await browse(begun.StartUrl).ConfigureAwait(false);
        LoginResult result = await client.ProcessResponseAsync(end, begun, cancellationToken: cancellation).ConfigureAwait(false);
        return result.IsError
            ? throw Refused(result.Error, result.ErrorDescription)
            : await AcceptAsync(client, result.RefreshToken, result.AccessToken, cancellation).ConfigureAwait(false);
    }

    /// <summary>Logs in with a code that the user types on another device (RFC 8628).</summary>
    /// <returns>See <see cref="LogInAsync"/>.</returns>
    internal async Task<(string RefreshToken, string? Name)> LogInWithCodeAsync(Action<DeviceCode> show, CancellationToken cancellation)
    {
        DiscoveryDocumentResponse discovered = await DiscoverAsync(cancellation).ConfigureAwait(false);
        if (discovered.DeviceAuthorizationEndpoint is not { } endpoint)
        {
            throw new LoginException("the login server offers no login with a code; use a device with a browser", isEnded: false)
            {
                IsMisconfigured = true,
            };
        }

        using DeviceAuthorizationRequest request = new()
        {
            Address = endpoint,
            ClientId = login.ClientId,
            ClientCredentialStyle = ClientCredentialStyle.PostBody,
            Scope = Scope,
            Parameters = ResourceParameters(Resources),
        };
        DeviceAuthorizationResponse device = await _http.RequestDeviceAuthorizationAsync(request, cancellation).ConfigureAwait(false);
        if (device.IsError || device.DeviceCode is null || device.UserCode is null)
        {
            throw Refused(device.Error, device.ErrorDescription);
        }

        show(new DeviceCode(new Uri(device.VerificationUri!), device.UserCode));
        TokenResponse tokens = await PollAsync(discovered, device, cancellation).ConfigureAwait(false);
        OidcClient client = await ClientAsync(cancellation).ConfigureAwait(false);
        return await AcceptAsync(client, tokens.RefreshToken, tokens.AccessToken, cancellation).ConfigureAwait(false);
    }

    /// <summary>Exchanges a refresh token for an access token of one node and, with most providers, the next refresh token.</summary>
    /// <returns>The access token, and the next refresh token or null.</returns>
    internal async Task<(string AccessToken, string? RefreshToken)> RefreshAsync(string refreshToken, NodeLogin node)
    {
        OidcClient client = await ClientAsync(CancellationToken.None).ConfigureAwait(false);
        var result = await client
            .RefreshTokenAsync(refreshToken, ResourceParameters([.. new[] { node.Resource }.OfType<string>()]), node.Scope)
            .ConfigureAwait(false);
        return result.IsError ? throw Failed(result.Error, result.ErrorDescription) : (result.AccessToken, result.RefreshToken);
    }

    /// <summary>Ends a login (RFC 7009).</summary>
    /// <returns>False if the provider has no way to do that.</returns>
    internal async Task<bool> RevokeAsync(string refreshToken, CancellationToken cancellation)
    {
        DiscoveryDocumentResponse discovered = await DiscoverAsync(cancellation).ConfigureAwait(false);
        if (discovered.RevocationEndpoint is not { } endpoint)
        {
            return false;
        }

        using TokenRevocationRequest request = new()
        {
            Address = endpoint,
            ClientId = login.ClientId,
            ClientCredentialStyle = ClientCredentialStyle.PostBody,
            Token = refreshToken,
            TokenTypeHint = OidcConstants.TokenTypes.RefreshToken,
        };
        TokenRevocationResponse response = await _http.RevokeTokenAsync(request, cancellation).ConfigureAwait(false);
        return response.IsError ? throw Failed(response.Error, null) : true;
    }

    /// <summary>Closes the connections.</summary>
    public void Dispose() => _http.Dispose();

    private async Task<TokenResponse> PollAsync(
        DiscoveryDocumentResponse discovered,
        DeviceAuthorizationResponse device,
        CancellationToken cancellation
    )
    {
        var pause = TimeSpan.FromSeconds(device.Interval);
        long begun = time.GetTimestamp();
        while (true)
        {
            await Task.Delay(pause, time, cancellation).ConfigureAwait(false);
            using DeviceTokenRequest request = new()
            {
                Address = discovered.TokenEndpoint,
                ClientId = login.ClientId,
                ClientCredentialStyle = ClientCredentialStyle.PostBody,
                DeviceCode = device.DeviceCode!,
            };
            TokenResponse response = await _http.RequestDeviceTokenAsync(request, cancellation).ConfigureAwait(false);
            switch (response.Error)
            {
                case null:
                    return response;
                case OidcConstants.TokenErrors.AuthorizationPending:
                    break;
                case OidcConstants.TokenErrors.SlowDown:
                    pause += TimeSpan.FromSeconds(5); // RFC 8628 section 3.5
                    break;
                default:
                    if (!IsOutage(response) || time.GetElapsedTime(begun).TotalSeconds > device.ExpiresIn)
                    {
                        throw Failed(response.Error, response.ErrorDescription);
                    }

                    // The same section. A person who typed the code meanwhile does not wait long.
                    pause = TimeSpan.FromSeconds(Math.Max(pause.TotalSeconds, Math.Min(2 * pause.TotalSeconds, LongestPause)));
                    break;
            }
        }
    }

    /// <summary>Whether the server was not reached, or was out of order.</summary>
    private static bool IsOutage(TokenResponse response) =>
        response.ErrorType == ResponseErrorType.Exception
        || (response.ErrorType == ResponseErrorType.Http && response.HttpStatusCode >= HttpStatusCode.InternalServerError);

    private static async Task<(string RefreshToken, string? Name)> AcceptAsync(
        OidcClient client,
        string? refreshToken,
        string? accessToken,
        CancellationToken cancellation
    )
    {
        if (string.IsNullOrEmpty(refreshToken))
        {
            throw new LoginException("the login server gave no refresh token; it must allow offline_access to this client", isEnded: false)
            {
                IsMisconfigured = true,
            };
        }

        if (accessToken is null || !client.Options.ProviderInformation.SupportsUserInfo)
        {
            return (refreshToken, null);
        }

        // Some providers refuse this, since the token is for a node. Then the user is shown by the subject.
        var told = await client.GetUserInfoAsync(accessToken, cancellation).ConfigureAwait(false);
        string? Claim(string type) => told.IsError ? null : told.Claims.FirstOrDefault(claim => claim.Type == type)?.Value;
        return (refreshToken, Claim(JwtClaimTypes.Email) ?? Claim(JwtClaimTypes.PreferredUserName) ?? Claim(JwtClaimTypes.Name));
    }

    private async Task<OidcClient> ClientAsync(CancellationToken cancellation)
    {
        DiscoveryDocumentResponse discovered = await DiscoverAsync(cancellation).ConfigureAwait(false);
        return new OidcClient(
            new OidcClientOptions
            {
                Authority = login.Issuer,
                ClientId = login.ClientId,
                Scope = Scope,
                Resource = [.. Resources],
                LoadProfile = false,
                HttpClientFactory = _ => _http,
                ProviderInformation = new ProviderInformation
                {
                    IssuerName = discovered.Issuer,
                    AuthorizeEndpoint = discovered.AuthorizeEndpoint,
                    PushedAuthorizationRequestEndpoint = discovered.PushedAuthorizationRequestEndpoint,
                    TokenEndpoint = discovered.TokenEndpoint,
                    UserInfoEndpoint = discovered.UserInfoEndpoint,
                    KeySet = discovered.KeySet,
                },
            }
        );
    }

    /// <summary>The provider's addresses. They are fetched once.</summary>
    internal async Task<DiscoveryDocumentResponse> DiscoverAsync(CancellationToken cancellation)
    {
        if (_discovered is not null)
        {
            return _discovered;
        }

        // The document comes from the issuer over TLS. Some issuers, such as Entra ID's, have their endpoints on another host.
        DiscoveryDocumentRequest request = new() { Address = login.Issuer, Policy = { ValidateEndpoints = false } };
        using (request)
        {
            DiscoveryDocumentResponse answer = await _http.GetDiscoveryDocumentAsync(request, cancellation).ConfigureAwait(false);
            return answer.IsError
                ? throw new LoginException(
                    $"the login server {login.Issuer} cannot be used: {answer.Error}",
                    isEnded: false,
                    answer.Exception
                )
                : _discovered = answer;
        }
    }

    /// <summary>These codes say that the provider does not know the client, a scope or a resource.</summary>
    private static LoginException Refused(string? error, string? description) =>
        error
            is OidcConstants.TokenErrors.InvalidTarget
                or InvalidResource
                or OidcConstants.TokenErrors.InvalidScope
                or OidcConstants.TokenErrors.InvalidClient
                or OidcConstants.TokenErrors.UnauthorizedClient
            ? new LoginException($"the login server is not set up for this login: {error}", isEnded: false)
            {
                IsMisconfigured = true,
                IsRequestRefused = true,
            }
            : Failed(error, description);

    /// <summary>Both codes say that this login gives no more tokens for the node; anything else may pass.</summary>
    private static LoginException Failed(string? error, string? description) =>
        error is OidcConstants.TokenErrors.InvalidGrant or OidcConstants.TokenErrors.InvalidTarget
            ? new LoginException($"the login has ended; log in again ({error})", isEnded: true)
            : new LoginException(
                $"the login server gave no token: {error ?? "no reason given"}{(description is null ? "" : $", {description}")}",
                isEnded: false
            );

    private static Parameters ResourceParameters(IEnumerable<string> resources)
    {
        Parameters parameters = [];
        foreach (string resource in resources)
        {
            parameters.Add(OidcConstants.TokenRequest.Resource, resource);
        }

        return parameters;
    }
}
