using System.Buffers.Binary;
using System.IO.Compression;
using System.Net;
using Custodian.Node.Tests.Api.Node;
using Google.Protobuf;
using Grpc.Health.V1;
using RpcStatus = Custodian.Protocol.Wire.Status;

namespace Custodian.Node.Tests.Api;

/// <summary>
/// Requests that no gRPC client sends. The node must refuse them like others: after it has checked the token, and without a warning in the
/// log.
/// </summary>
public sealed class RequestFramingTests(TestNode node) : IClassFixture<TestNode>, IDisposable
{
    private const string Unauthenticated = "16";
    private const string InvalidArgument = "3";
    private const string Describe = "/custodian.v1.Custody/Describe";

    private static readonly byte[] Message = new DescribeRequest { SetId = "acme-test" }.ToByteArray();

    internal static readonly Dictionary<string, (byte[] Body, string? Encoding)> Broken = new()
    {
        ["no frame"] = ([], null),
        ["half a prefix"] = ([0, 0, 0], null),
        ["flag 2"] = (Frame(Message, flag: 2), null),
        ["flag 255"] = (Frame(Message, flag: 255), null),
        ["compressed without an encoding"] = (Frame(Message, flag: 1), null),
        ["gzip"] = (Frame(Gzip(Message), flag: 1), "gzip"),
        ["gzip announced"] = (Frame(Message), "gzip"),
        ["identity, compressed"] = (Frame(Gzip(Message), flag: 1), "identity"),
        ["unknown encoding"] = (Frame(Message, flag: 1), "snappy"),
        ["length of 4 GiB"] = ([0, 0xff, 0xff, 0xff, 0xff, .. Message], null),
        ["length of 2 GiB"] = ([0, 0x80, 0, 0, 0, .. Message], null),
        ["length beyond the limit"] = ([0, 0, 2, 0, 1], null),
        ["short frame"] = (Frame(Message)[..^1], null),
        ["surplus byte"] = ([.. Frame(Message), 0], null),
        ["two frames"] = ([.. Frame(Message), .. Frame(Message)], null),
        ["beyond the server's limit"] = (new byte[40 * 1024 * 1024], null),
    };

    private static readonly byte[] Half = Frame(Message)[..8];

    public static TheoryData<string> Names => [.. Broken.Keys];

    public void Dispose() => Assert.Empty(node.Log.TakeWarnings());

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Call_BrokenFraming_IsInvalidRequest(string name)
    {
        using HttpResponseMessage answer = await SendAsync(Describe, Broken[name].Body, Broken[name].Encoding, "framing-user");

        Assert.Equal((HttpStatusCode.OK, InvalidArgument), (answer.StatusCode, Trailer(answer, "grpc-status")));
        ErrorInfo info = Details(answer);
        Assert.Equal(("INVALID_REQUEST", "request"), (info.Reason, info.Metadata["field"]));
        Assert.Equal(Trailer(answer, "x-request-id"), info.Metadata["request_id"]);
    }

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Call_BrokenFramingWithoutToken_IsTokenRejected(string name)
    {
        using HttpResponseMessage answer = await SendAsync(Describe, Broken[name].Body, Broken[name].Encoding, subject: null);

        Assert.Equal(Unauthenticated, Trailer(answer, "grpc-status"));
        Assert.Equal("TOKEN_REJECTED", Details(answer).Reason);
    }

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Health_BrokenFraming_IsInvalidArgument(string name)
    {
        foreach (string method in (string[])["Check", "Watch"])
        {
            using HttpResponseMessage answer = await SendAsync(
                $"/grpc.health.v1.Health/{method}",
                Broken[name].Body,
                Broken[name].Encoding,
                subject: null
            );

            Assert.Equal(InvalidArgument, Trailer(answer, "grpc-status"));
        }
    }

    /// <summary>The node holds a request in memory until it is complete, and no limit counts health checks.</summary>
    [Theory]
    [InlineData(1024, "5")]
    [InlineData(1025, InvalidArgument)]
    public async Task Health_LongerThanTheNameOfAService_IsInvalidArgument(int length, string status)
    {
        byte[] message = new HealthCheckRequest { Service = new string('s', length - 3) }.ToByteArray();
        Assert.Equal(length, message.Length);

        using HttpResponseMessage answer = await SendAsync("/grpc.health.v1.Health/Check", Frame(message), encoding: null, subject: null);

        Assert.Equal(status, Trailer(answer, "grpc-status"));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("identity")]
    public async Task Call_SoundFraming_IsAnswered(string? encoding)
    {
        using HttpResponseMessage answer = await SendAsync(Describe, Frame(Message), encoding, "framing-user");

        Assert.Equal("0", Trailer(answer, "grpc-status"));
    }

    [Fact]
    public async Task Call_ManyLongRequestsAtOnceOnOneConnection_AllAreAnswered()
    {
        byte[] longest = Frame(new byte[128 * 1024]);

        // Together they are far larger than the window of an HTTP/2 connection. If the node left one unread, all of them would stop.
        HttpResponseMessage[] answers = await Task.WhenAll(
            Enumerable.Range(0, 64).Select(_ => SendAsync(Describe, longest, encoding: null, "framing-user"))
        );

        Assert.All(answers, answer => Assert.Equal(InvalidArgument, Trailer(answer, "grpc-status")));
    }

    [Fact]
    public async Task Call_GivenUpInTheMiddleOfItsRequest_LeavesNoWarning()
    {
        using var gone = new CancellationTokenSource();
        using HttpRequestMessage request = Request(
            "/custodian.v1.Custody/Confirm",
            new UnfinishedRequest(Half, gone),
            encoding: null,
            "framing-user"
        );
        Task<HttpResponseMessage> answering = node.Http.SendAsync(request, gone.Token);

        // A request that is given up too early may never reach the node.
        await LoggedAsync("Request starting");
        await gone.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => answering);
        await LoggedAsync("Request finished");

        Task LoggedAsync(string start) =>
            Eventually.HoldsAsync(() =>
                node.Log.Lines.Any(line =>
                    line.StartsWith(start, StringComparison.Ordinal) && line.Contains("Custody/Confirm", StringComparison.Ordinal)
                )
            );
    }

    [Fact]
    public async Task Call_RequestNeverEnds_IsRefusedAfterTheLongestWait()
    {
        using var sent = new CancellationTokenSource();
        using HttpRequestMessage request = Request(Describe, new UnfinishedRequest(Half, sent), encoding: null, "framing-user");
        Task<HttpResponseMessage> answering = node.Http.SendAsync(request);
        await Eventually.HoldsAsync(() => node.Clock.Waits.Contains(TimeSpan.FromSeconds(30)));

        node.Clock.Advance(TimeSpan.FromSeconds(30));

        using HttpResponseMessage answer = await answering;
        Assert.Equal(InvalidArgument, Trailer(answer, "grpc-status"));
    }

    /// <summary>No limit counts health checks, so they must not be open for long.</summary>
    [Theory]
    [InlineData("Check")]
    [InlineData("Watch")]
    public async Task Health_RequestNeverEnds_IsRefusedAfterTwoSeconds(string method)
    {
        using var sent = new CancellationTokenSource();
        var content = new UnfinishedRequest(Half, sent);
        using HttpRequestMessage request = Request($"/grpc.health.v1.Health/{method}", content, encoding: null, subject: null);
        Task<HttpResponseMessage> answering = node.Http.SendAsync(request);
        await node.Clock.WaitsAsync(wait => wait == TimeSpan.FromSeconds(2));

        node.Clock.Advance(TimeSpan.FromSeconds(2));

        using HttpResponseMessage answer = await answering;
        Assert.Equal(InvalidArgument, Trailer(answer, "grpc-status"));
    }

    internal static byte[] Frame(byte[] message, byte flag = 0)
    {
        byte[] frame = [flag, 0, 0, 0, 0, .. message];
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(1), message.Length);
        return frame;
    }

    private static byte[] Gzip(byte[] message)
    {
        using var compressed = new MemoryStream();
        using (var gzip = new GZipStream(compressed, CompressionLevel.Fastest))
        {
            gzip.Write(message);
        }

        return compressed.ToArray();
    }

    private static HttpRequestMessage Request(string path, HttpContent content, string? encoding, string? subject)
    {
        content.Headers.ContentType = new("application/grpc");
        var request = new HttpRequestMessage(HttpMethod.Post, path)
        {
            Content = content,
            Version = HttpVersion.Version20,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };
        request.Headers.Add("te", "trailers");
        if (encoding is not null)
        {
            request.Headers.Add("grpc-encoding", encoding);
        }

        if (subject is not null)
        {
            request.Headers.Add("authorization", $"Bearer {subject}");
        }

        return request;
    }

    private async Task<HttpResponseMessage> SendAsync(string path, byte[] body, string? encoding, string? subject)
    {
        using HttpRequestMessage request = Request(path, new ByteArrayContent(body), encoding, subject);
        return await node.Http.SendAsync(request);
    }

    internal static string Trailer(HttpResponseMessage answer, string name) =>
        (answer.TrailingHeaders.TryGetValues(name, out IEnumerable<string>? values) ? values : answer.Headers.GetValues(name)).Single();

    internal static ErrorInfo Details(HttpResponseMessage answer)
    {
        string text = Trailer(answer, "grpc-status-details-bin");
        return RpcStatus
            .Parser.ParseFrom(Convert.FromBase64String(text.PadRight((text.Length + 3) / 4 * 4, '=')))
            .Details[0]
            .Unpack<ErrorInfo>();
    }
}
