using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Net;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Custodian.Client.Tests.Logins;

/// <summary>
/// An OpenID provider on loopback with the code flow and PKCE. Its user is logged in already, so it sends each browser straight back. Its
/// ID tokens have no real signature.
/// </summary>
internal sealed class StandInProvider : IAsyncDisposable
{
    internal const string ClientId = "custodian";

    private readonly ConcurrentDictionary<string, Dictionary<string, string>> _codes = [];
    private readonly TimeProvider _time;
    private readonly WebApplication _server;

    private StandInProvider(TimeProvider time)
    {
        _time = time;
        WebApplicationBuilder builder = TestServer.CreateBuilder();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        _server = builder.Build();
        _server.Run(AnswerAsync);
    }

    internal string Issuer { get; private set; } = "";

    /// <summary>The user who is logged in in the browser.</summary>
    internal string User { get; set; } = "maria";

    /// <summary>The parameters of each authorisation request, in order.</summary>
    internal ConcurrentQueue<IReadOnlyDictionary<string, string>> Requests { get; } = [];

    /// <summary>The parameters of each token request, in order.</summary>
    internal ConcurrentQueue<IFormCollection> TokenRequests { get; } = [];

    /// <summary>The error for an authorisation request; null to grant it.</summary>
    internal Func<IReadOnlyDictionary<string, string>, string?> Refuse { get; set; } = _ => null;

    /// <summary>The secret that it demands at the token endpoint; null if it refuses any.</summary>
    internal string? ClientSecret { get; set; }

    /// <summary>Changes the claims of an ID token. Gets the authorisation request too.</summary>
    internal Action<JsonObject, IReadOnlyDictionary<string, string>> Claims { get; set; } = (_, _) => { };

    internal static async Task<StandInProvider> StartAsync(TimeProvider? time = null)
    {
        StandInProvider provider = new(time ?? TimeProvider.System);
        await provider._server.StartAsync();
        provider.Issuer = provider._server.Urls.Single();
        return provider;
    }

    /// <summary>The short form of <c>login.json</c>.</summary>
    /// <param name="changes">Further fields, as a JSON object.</param>
    internal string LoginFile(string changes = "{}") =>
        new JsonObject
        {
            ["issuer"] = Issuer,
            ["client_id"] = ClientId,
            ["bound"] = true,
        }.With(changes);

    /// <summary>Opens an address as a browser on this device does.</summary>
    internal static async Task BrowseAsync(Uri address)
    {
        using HttpClient browser = new() { Timeout = Patience.Limit };
        (await browser.GetAsync(address)).Dispose();
    }

    /// <summary>Opens the provider's address as a browser on another device does. Returns the address at which it ends.</summary>
    internal static async Task<string> BrowseElsewhereAsync(Uri address)
    {
        using HttpClientHandler handler = new() { AllowAutoRedirect = false };
        using HttpClient browser = new(handler) { Timeout = Patience.Limit };
        using HttpResponseMessage answer = await browser.GetAsync(address);
        return answer.Headers.Location!.AbsoluteUri;
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    private async Task AnswerAsync(HttpContext context)
    {
        if (context.Request.Path == "/authorize")
        {
            context.Response.Redirect(Authorize(context.Request.Query.ToDictionary(p => p.Key, p => p.Value.ToString())));
            return;
        }

        JsonObject answer = context.Request.Path.Value switch
        {
            "/keys" => new() { ["keys"] = new JsonArray() },
            "/token" => Token(await context.Request.ReadFormAsync()),
            _ => new()
            {
                ["issuer"] = Issuer,
                ["authorization_endpoint"] = $"{Issuer}/authorize",
                ["token_endpoint"] = $"{Issuer}/token",
                ["revocation_endpoint"] = $"{Issuer}/token",
                ["jwks_uri"] = $"{Issuer}/keys",
            },
        };
        context.Response.StatusCode = (string?)answer["error"] switch
        {
            null => StatusCodes.Status200OK,
            "invalid_client" => StatusCodes.Status401Unauthorized,
            _ => StatusCodes.Status400BadRequest,
        };
        context.Response.ContentType = "application/json";
        await context.Response.WriteAsync(answer.ToJsonString());
    }

    private string Authorize(Dictionary<string, string> request)
    {
        Requests.Enqueue(request);
        string code = RandomNumberGenerator.GetHexString(16);
        _codes[code] = request;
        string answer = Refuse(request) is { } error ? $"error={error}" : $"code={code}";
        return $"{request["redirect_uri"]}?{answer}&state={request["state"]}";
    }

    private JsonObject Token(IFormCollection form)
    {
        TokenRequests.Enqueue(form);
        string challenge = Base64Url.EncodeToString(SHA256.HashData(Encoding.ASCII.GetBytes(form["code_verifier"].ToString())));
        if (form["client_secret"] != ClientSecret)
        {
            return new() { ["error"] = "invalid_client" };
        }

        return
            _codes.TryRemove(form["code"].ToString(), out Dictionary<string, string>? request)
            && (challenge, "S256", form["redirect_uri"].ToString())
                == (request["code_challenge"], request["code_challenge_method"], request["redirect_uri"])
            ? new()
            {
                ["access_token"] = "opaque",
                ["token_type"] = "Bearer",
                ["id_token"] = IdToken(request),
            }
            : new() { ["error"] = "invalid_grant" };
    }

    private string IdToken(Dictionary<string, string> request)
    {
        long now = _time.GetUtcNow().ToUnixTimeSeconds();
        JsonObject claims = new()
        {
            ["iss"] = Issuer,
            ["sub"] = User,
            ["aud"] = request["client_id"],
            ["nonce"] = request["nonce"],
            ["iat"] = now,
            ["exp"] = now + 300,
        };
        Claims(claims, request);
        return $"e30.{Base64Url.EncodeToString(Encoding.UTF8.GetBytes(claims.ToJsonString()))}.none";
    }
}
