using Custodian.Client.Access;
using Duende.IdentityModel;
using Duende.IdentityModel.Client;

namespace Custodian.Client;

/// <summary>
/// Gets access tokens for a server of a business, which logs in with a client id and a client secret (RFC 6749 section 4.4). Thread-safe.
/// </summary>
/// <remarks>
/// <code>
/// VaultPlace vault = VaultPlace.Load("vault.json");
/// using ClientCredentialsTokens tokens = new("https://login.acme.example", "bank", clientSecret);
/// VaultOptions options = vault.ToOptions(cancellation =&gt; tokens.GetAsync(vault.Login, cancellation));
/// </code>
/// It keeps no token: the client of a vault does, until shortly before the token expires.
/// </remarks>
public sealed class ClientCredentialsTokens : IDisposable
{
    private readonly string _issuer;
    private readonly string _clientId;
    private readonly string _clientSecret;
    private readonly HttpClient _http;
    private volatile string? _endpoint;

    /// <param name="issuer">The identity provider: the exact <c>iss</c> of its tokens. It must be https, except on loopback.</param>
    /// <param name="clientId">The provider's name for the business.</param>
    /// <param name="clientSecret">The secret that the provider gave for it.</param>
    /// <param name="timeProvider">The timers; null for the system's. The provider has 30 s for each answer.</param>
    /// <exception cref="ArgumentException">A text is empty, or the issuer is no such address.</exception>
    public ClientCredentialsTokens(string issuer, string clientId, string clientSecret, TimeProvider? timeProvider = null)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(clientId);
        ArgumentException.ThrowIfNullOrWhiteSpace(clientSecret);
        _issuer = IsSafe(issuer) ? issuer : throw new ArgumentException("the issuer should be an https address", nameof(issuer));
        (_clientId, _clientSecret) = (clientId, clientSecret);

        // A redirect would carry the client secret to an address that nobody has checked.
        var handler = new SocketsHttpHandler { AllowAutoRedirect = false, PooledConnectionLifetime = TimeSpan.FromMinutes(5) };
        _http = OpenIdProvider.NewClient(handler, timeProvider ?? TimeProvider.System);
    }

    /// <summary>
    /// Whether the client secret goes into the request's body (<c>client_secret_post</c>). Default false: it goes into the header
    /// (<c>client_secret_basic</c>).
    /// </summary>
    public bool SendsSecretInBody { get; init; }

    /// <summary>The issuer whose accounts this provider continues, as the vault's settings have it. Default null: the login has never moved.</summary>
    public FormerIssuer? Continues { get; init; }

    /// <summary>Gets a new token for one server.</summary>
    /// <param name="server">The parameters of its tokens. Without a resource, the request names the audience as <c>audience</c>.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="LoginException">
    /// The provider gave no token. With <see cref="LoginException.IsMisconfigured"/>, it refused the client or the request.
    /// </exception>
    public async ValueTask<string> GetAsync(NodeLogin server, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(server);
        using ClientCredentialsTokenRequest request = new()
        {
            Address = _endpoint ??= await DiscoverAsync(cancellation).ConfigureAwait(false),
            ClientId = _clientId,
            ClientSecret = _clientSecret,
            ClientCredentialStyle = SendsSecretInBody ? ClientCredentialStyle.PostBody : ClientCredentialStyle.AuthorizationHeader,
            Scope = server.Scope,
            Parameters =
            {
                { server.Resource is null ? "audience" : OidcConstants.TokenRequest.Resource, server.Resource ?? server.Audience },
            },
        };
        TokenResponse answer = await _http.RequestClientCredentialsTokenAsync(request, cancellation).ConfigureAwait(false);
        cancellation.ThrowIfCancellationRequested();
        return answer is { IsError: false, AccessToken: { Length: > 0 } token }
            ? AccessTokens.Continued(token, Continues)
            : throw Explain(answer);
    }

    /// <summary>Closes the connections.</summary>
    public void Dispose() => _http.Dispose();

    private static bool IsSafe(string? address) =>
        Uri.TryCreate(address, UriKind.Absolute, out Uri? uri) && (uri.Scheme == "https" || (uri.Scheme == "http" && uri.IsLoopback));

    private async Task<string> DiscoverAsync(CancellationToken cancellation)
    {
        // Some issuers, such as Entra ID's, have their endpoints on another host.
        using DiscoveryDocumentRequest request = new() { Address = _issuer, Policy = { ValidateEndpoints = false, RequireKeySet = false } };
        DiscoveryDocumentResponse answer = await _http.GetDiscoveryDocumentAsync(request, cancellation).ConfigureAwait(false);
        cancellation.ThrowIfCancellationRequested();
        if (!answer.IsError && IsSafe(answer.TokenEndpoint))
        {
            return answer.TokenEndpoint!;
        }

        string why = answer.IsError ? answer.Error! : "it names no token endpoint with https";
        throw new LoginException($"the login server {_issuer} cannot be used: {why}", isEnded: false, answer.Exception)
        {
            IsMisconfigured = !answer.IsError || answer.ErrorType == ResponseErrorType.PolicyViolation,
        };
    }

    private LoginException Explain(TokenResponse answer)
    {
        // The provider may have moved its endpoint.
        _endpoint = null;
        int status = answer.HttpResponse is null ? 0 : (int)answer.HttpStatusCode;
        bool isRefused = status is 400 or 401 or 403;
        string why = (isRefused ? answer.TryGet(OidcConstants.TokenResponse.Error) : null) ?? answer.Error ?? "no reason given";
        string what = isRefused ? $"refuses the client {_clientId}, its secret, or the scope or resource" : "gave no token";
        return new LoginException($"the login server {what}: {why}", isEnded: false, answer.Exception)
        {
            IsMisconfigured = isRefused,
            IsRequestRefused = isRefused,
        };
    }
}
