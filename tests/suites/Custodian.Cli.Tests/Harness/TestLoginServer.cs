using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Custodian.Cli.Tests.Harness;

/// <summary>
/// An OpenID provider on loopback that knows one user. It gives tokens for a refresh token or a device code, and has no page to log in.
/// </summary>
internal sealed class TestLoginServer : IAsyncDisposable
{
    private const string ResourceStart = "https://custody.test/";

    private readonly string _subject;
    private readonly WebApplication _server;
    private int _tokens;

    private TestLoginServer(string subject)
    {
        _subject = subject;
        WebApplicationBuilder builder = TestServer.CreateBuilder();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        _server = builder.Build();
        _server.Run(AnswerAsync);
    }

    /// <summary>Whether it can end a login.</summary>
    internal bool CanRevoke { get; set; } = true;

    /// <summary>A resource that it does not know; null if it takes all.</summary>
    internal string? UnknownResource { get; set; }

    /// <summary>How it refuses that resource.</summary>
    internal string UnknownResourceError { get; set; } = "invalid_target";

    /// <summary>Whether it lets this client stay logged in.</summary>
    internal bool GivesRefreshTokens { get; set; } = true;

    /// <summary>Whether the user has signed out everywhere.</summary>
    internal bool HasEndedLogins { get; set; }

    internal string Issuer { get; private set; } = "";

    internal static async Task<TestLoginServer> StartAsync(string subject)
    {
        TestLoginServer server = new(subject);
        await server._server.StartAsync();
        server.Issuer = server._server.Urls.Single();
        return server;
    }

    /// <summary>The <c>login.json</c> for these nodes.</summary>
    internal string LoginFile(IEnumerable<string> names)
    {
        var nodes = names.Select(name => new
        {
            node_id = name,
            resource = ResourceStart + name,
            audience = name,
        });
        return JsonSerializer.Serialize(
            new
            {
                issuer = Issuer,
                client_id = "custody",
                scope = "custody",
                nodes,
            }
        );
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    private async Task AnswerAsync(HttpContext context)
    {
        JsonObject answer = context.Request.Path.Value switch
        {
            "/.well-known/openid-configuration" => Discovery(),
            "/keys" => new JsonObject { ["keys"] = new JsonArray() },
            "/token" when HasEndedLogins => new JsonObject { ["error"] = "invalid_grant" },
            "/device" => Device(await context.Request.ReadFormAsync()),
            "/token" => Token(await context.Request.ReadFormAsync()),
            _ => [],
        };
        context.Response.StatusCode = answer.ContainsKey("error") ? StatusCodes.Status400BadRequest : StatusCodes.Status200OK;
        context.Response.ContentType = "application/json";
        await context.Response.WriteAsync(answer.ToJsonString());
    }

    private JsonObject Discovery()
    {
        JsonObject document = new()
        {
            ["issuer"] = Issuer,
            ["authorization_endpoint"] = $"{Issuer}/authorize",
            ["token_endpoint"] = $"{Issuer}/token",
            ["device_authorization_endpoint"] = $"{Issuer}/device",
            ["jwks_uri"] = $"{Issuer}/keys",
        };
        if (CanRevoke)
        {
            document["revocation_endpoint"] = $"{Issuer}/revoke";
        }

        return document;
    }

    /// <summary>The user has typed the code at once.</summary>
    private JsonObject Device(IFormCollection form) =>
        form["resource"].Contains(UnknownResource)
            ? new JsonObject { ["error"] = UnknownResourceError }
            : new JsonObject
            {
                ["device_code"] = "a device code",
                ["user_code"] = "ABCD",
                ["verification_uri"] = $"{Issuer}/code",
                ["expires_in"] = 600,
                ["interval"] = 0,
            };

    private JsonObject Token(IFormCollection form) =>
        new()
        {
            ["access_token"] = TestTokens.For(form["resource"].ToString().Replace(ResourceStart, "", StringComparison.Ordinal), _subject),
            ["refresh_token"] = GivesRefreshTokens ? $"refresh-{Interlocked.Increment(ref _tokens)}" : null,
            ["token_type"] = "Bearer",
            ["expires_in"] = 3600,
        };
}
