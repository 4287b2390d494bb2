using System.Net;
using Custodian.Node.Tests.Api.Node;
using Google.Protobuf;
using static Custodian.Node.Tests.Api.RequestFramingTests;

namespace Custodian.Node.Tests.Api;

/// <summary>Tests requests as a browser sends them: gRPC-web, with an origin and a preflight.</summary>
public sealed class BrowserCallTests(TestNode node) : IClassFixture<TestNode>, IDisposable
{
    private const string Describe = "/custodian.v1.Custody/Describe";
    private const string AllowOrigin = "access-control-allow-origin";

    private static readonly byte[] Message = Frame(new DescribeRequest { SetId = "acme-test" }.ToByteArray());

    public void Dispose() => Assert.Empty(node.Log.TakeWarnings());

    [Fact]
    public async Task Preflight_ListedOrigin_AllowsTheTokenAndNoCookies()
    {
        using HttpResponseMessage answer = await node.Http.SendAsync(Preflight(TestNode.Origin));

        Assert.Equal((HttpStatusCode.NoContent, TestNode.Origin), (answer.StatusCode, Trailer(answer, AllowOrigin)));
        Assert.Equal(
            "authorization, content-type, grpc-timeout, x-grpc-web, x-user-agent",
            Trailer(answer, "access-control-allow-headers")
        );
        Assert.Equal(("POST", "7200"), (Trailer(answer, "access-control-allow-methods"), Trailer(answer, "access-control-max-age")));
        Assert.False(answer.Headers.Contains("access-control-allow-credentials"));
    }

    [Theory]
    [InlineData("https://other.example")]
    [InlineData("https://app.example.other.example")]
    [InlineData("https://app.example:8443")]
    [InlineData("http://app.example")]
    [InlineData("null")]
    public async Task Call_OriginThatIsNotListed_IsForbiddenBeforeItsToken(string origin)
    {
        int checks = node.Access.Checks;

        using HttpResponseMessage preflight = await node.Http.SendAsync(Preflight(origin));
        using HttpResponseMessage call = await node.Http.SendAsync(Call(Message, origin: origin));

        Assert.All([preflight, call], answer =>
            Assert.Equal((HttpStatusCode.Forbidden, false), (answer.StatusCode, answer.Headers.Contains(AllowOrigin)))
        );
        Assert.Equal(checks, node.Access.Checks);
    }

    [Theory]
    [InlineData("/log/checkpoint")]
    [InlineData("/witness/newest")]
    [InlineData("/grpc.health.v1.Health/Check")]
    public async Task Preflight_ForAnythingButACall_AllowsNothing(string path)
    {
        using HttpResponseMessage answer = await node.Http.SendAsync(Preflight(TestNode.Origin, path));

        Assert.False(answer.Headers.Contains(AllowOrigin));
    }

    [Theory]
    [InlineData("1.1")]
    [InlineData("2.0")]
    public async Task Call_ListedOrigin_IsAnsweredWithItsStatusInTheBody(string version)
    {
        using HttpResponseMessage answer = await node.Http.SendAsync(Call(Message, version));

        Assert.Equal(TestNode.Origin, Trailer(answer, AllowOrigin));
        Assert.StartsWith("application/grpc-web", answer.Content.Headers.ContentType!.MediaType, StringComparison.Ordinal);
        Assert.Contains("grpc-status: 0", Encoding.Latin1.GetString(await answer.Content.ReadAsByteArrayAsync()), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("1.1")]
    [InlineData("2.0")]
    public async Task Call_BrokenFraming_IsRefusedAfterItsTokenInHeadersThatThePageMayRead(string version)
    {
        // Over HTTP/1.1, a server closes the connection of a request that is far too long. Its sender may then miss the answer.
        foreach ((byte[] body, string? encoding) in Broken.Values.Where(broken => version == "2.0" || broken.Body.Length < 1024))
        {
            using HttpResponseMessage user = await node.Http.SendAsync(Call(body, version, encoding: encoding));
            using HttpResponseMessage stranger = await node.Http.SendAsync(Call(body, version, encoding: encoding, subject: null));

            Assert.Equal(("INVALID_REQUEST", "TOKEN_REJECTED"), (Details(user).Reason, Details(stranger).Reason));
            Assert.All([user, stranger], answer =>
            {
                Assert.StartsWith("application/grpc-web", answer.Content.Headers.ContentType!.MediaType, StringComparison.Ordinal);
                Assert.Equal(
                    "grpc-status, grpc-message, grpc-status-details-bin, x-request-id",
                    Trailer(answer, "access-control-expose-headers")
                );
            });
        }
    }

    [Fact]
    public async Task Answer_OfAnyKind_MustNotBeStored()
    {
        foreach (
            HttpRequestMessage request in (HttpRequestMessage[])
                [Call(Message), Call(Message, subject: null), new(HttpMethod.Get, "/log/checkpoint")]
        )
        {
            using HttpResponseMessage answer = await node.Http.SendAsync(request);
            request.Dispose();

            Assert.True(answer.Headers.CacheControl?.NoStore);
        }
    }

    [Theory]
    [InlineData("application/grpc-web-text", "*/*")]
    [InlineData("Application/GRPC-Web-Text+proto", "*/*")]
    [InlineData("application/grpc-web", "application/grpc-web-text")]
    public async Task Call_InBase64_IsUnsupported(string type, string accepted)
    {
        using HttpRequestMessage request = Call(Encoding.ASCII.GetBytes(Convert.ToBase64String(Message)));
        request.Content!.Headers.ContentType = new(type);
        request.Headers.Add("accept", accepted);

        using HttpResponseMessage answer = await node.Http.SendAsync(request);

        Assert.Equal(HttpStatusCode.UnsupportedMediaType, answer.StatusCode);
    }

    internal static HttpRequestMessage Preflight(string origin, string path = Describe) =>
        new(HttpMethod.Options, path)
        {
            Headers =
            {
                { "origin", origin },
                { "access-control-request-method", "POST" },
                { "access-control-request-headers", "authorization" },
            },
        };

    private static HttpRequestMessage Call(
        byte[] body,
        string version = "2.0",
        string origin = TestNode.Origin,
        string? encoding = null,
        string? subject = "browser-user"
    )
    {
        var request = new HttpRequestMessage(HttpMethod.Post, Describe)
        {
            Content = new ByteArrayContent(body) { Headers = { ContentType = new("application/grpc-web+proto") } },
            Headers = { { "origin", origin } },
            Version = Version.Parse(version),
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };
        request.Headers.Authorization = subject is null ? null : new("Bearer", subject);
        if (encoding is not null)
        {
            request.Headers.Add("grpc-encoding", encoding);
        }

        return request;
    }
}
