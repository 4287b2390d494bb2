using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Net;
using Custodian.Client.Access;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Custodian.Client.Tests;

/// <summary>A login with a code, at a login server that is out of order now and then.</summary>
public sealed class DeviceCodeTests : IAsyncLifetime
{
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(30);

    private readonly ConcurrentQueue<string> _answers = [];
    private readonly WebApplication _server;

    public DeviceCodeTests()
    {
        WebApplicationBuilder builder = TestServer.CreateBuilder();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        _server = builder.Build();
        _server.Run(AnswerAsync);
    }

    public async ValueTask InitializeAsync() => await _server.StartAsync();

    public async ValueTask DisposeAsync() => await _server.DisposeAsync();

    /// <summary>RFC 8628 section 3.5.</summary>
    [Fact]
    public async Task LogInWithCode_ServerFailsInBetween_AsksLessOftenAndGoesOn()
    {
        TestClock clock = new();
        using OpenIdProvider provider = new(Login(), clock);
        Array.ForEach(["cut off", "out of order", "pending", "tokens"], _answers.Enqueue);

        Task<(string RefreshToken, string? Name)> login = provider.LogInWithCodeAsync(_ => { }, default);
        List<double> waits = [];
        for (int i = 0; i < 4; i++)
        {
            TimeSpan wait = Assert.Single(await clock.WaitsAsync(w => w < RequestTimeout));
            waits.Add(wait.TotalSeconds);
            clock.Advance(wait);
        }

        Assert.Equal("refresh", (await login).RefreshToken);
        Assert.Equal([5, 10, 20, 20], waits);
    }

    /// <summary>An app must be able to tell this from a cancellation by its user.</summary>
    [Fact]
    public async Task Send_ServerNeverAnswers_FailsAndIsNotCancelled()
    {
        TestClock clock = new();
        using HttpClient http = OpenIdProvider.NewClient(new SocketsHttpHandler(), clock);

        Task<HttpResponseMessage> answer = http.GetAsync(new Uri($"{_server.Urls.Single()}/never"));
        clock.Advance(Assert.Single(await clock.WaitsAsync(_ => true)));

        await Assert.ThrowsAsync<HttpRequestException>(() => answer);
    }

    private CustodianLogin Login() =>
        new()
        {
            Issuer = _server.Urls.Single(),
            ClientId = "custody",
            SubjectClaim = "sub",
            Nodes = ImmutableDictionary<NodeId, NodeLogin>.Empty,
        };

    private async Task AnswerAsync(HttpContext context)
    {
        string issuer = _server.Urls.Single();
        await (
            context.Request.Path.Value switch
            {
                "/.well-known/openid-configuration" => context.Response.WriteAsJsonAsync(
                    new Dictionary<string, string>
                    {
                        ["issuer"] = issuer,
                        ["authorization_endpoint"] = $"{issuer}/authorize",
                        ["token_endpoint"] = $"{issuer}/token",
                        ["device_authorization_endpoint"] = $"{issuer}/device",
                        ["jwks_uri"] = $"{issuer}/keys",
                    }
                ),
                "/never" => Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, context.RequestAborted),
                "/keys" => context.Response.WriteAsJsonAsync(new { keys = Array.Empty<string>() }),
                "/device" => context.Response.WriteAsJsonAsync(
                    new
                    {
                        device_code = "device",
                        user_code = "ABCD",
                        verification_uri = $"{issuer}/code",
                        expires_in = 600,
                        interval = 5,
                    }
                ),
                _ => AnswerTokenAsync(context),
            }
        );
    }

    private Task AnswerTokenAsync(HttpContext context)
    {
        Assert.True(_answers.TryDequeue(out string? answer));
        switch (answer)
        {
            case "cut off":
                context.Abort();
                return Task.CompletedTask;
            case "out of order":
                context.Response.StatusCode = StatusCodes.Status502BadGateway;
                return Task.CompletedTask;
            case "pending":
                context.Response.StatusCode = StatusCodes.Status400BadRequest;
                return context.Response.WriteAsJsonAsync(new { error = "authorization_pending" });
            default:
                return context.Response.WriteAsJsonAsync(
                    new
                    {
                        access_token = "access",
                        token_type = "Bearer",
                        refresh_token = "refresh",
                    }
                );
        }
    }
}
