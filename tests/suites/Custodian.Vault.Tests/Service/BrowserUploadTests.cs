using System.Buffers.Binary;
using System.Security.Cryptography.X509Certificates;
using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Vault.Tests.Service;

/// <summary>A browser cannot stream a request. So it sends an upload in pieces, each as one POST with several messages.</summary>
public sealed class BrowserUploadTests() : ServedVaultTests($"web:origins:0={Origin}")
{
    private const string Origin = "https://app.example";

    private readonly byte[] _content = RandomNumberGenerator.GetBytes(600_000);

    [Theory]
    [InlineData("1.1")]
    [InlineData("2.0")]
    public async Task Upload_InPiecesOverGrpcWeb_IsWhole(string version)
    {
        Assert.Equal(400_000ul, await ReceivedAsync(await PostAsync(Piece(0, 400_000), version)));
        Assert.Equal(400_000ul, await ReceivedAsync(await PostAsync(Piece(0, 0), version)));
        Assert.Equal(600_000ul, await ReceivedAsync(await PostAsync(Piece(400_000, 600_000), version)));

        Assert.Equal(_content, (await _anna.ReadAsync((await _anna.PutAsync(_content)).Attribute)).Content);
    }

    [Theory]
    [InlineData("1.1")]
    [InlineData("2.0")]
    public async Task Upload_LastMessageIsCut_IsInvalidAndKeepsTheWholeOnes(string version)
    {
        using HttpResponseMessage answer = await PostAsync(Piece(0, 400_000)[..^1], version);

        Assert.Equal("3", answer.Headers.GetValues("grpc-status").Single());
        Assert.Equal(200_000ul, await ReceivedAsync(await PostAsync(Piece(0, 0), version)));
    }

    private byte[] Piece(int from, int until) =>
        [
            .. Frame(Device.StartOf(_content, from)),
            .. _content[from..until].Chunk(200_000).SelectMany(data => Frame(new UploadRequest { Data = ByteString.CopyFrom(data) })),
        ];

    private static byte[] Frame(UploadRequest message)
    {
        byte[] frame = [0, 0, 0, 0, 0, .. message.ToByteArray()];
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(1), frame.Length - 5);
        return frame;
    }

    private static async Task<ulong> ReceivedAsync(HttpResponseMessage answer)
    {
        using (answer)
        {
            Assert.Equal(Origin, answer.Headers.GetValues("access-control-allow-origin").Single());
            byte[] body = await answer.Content.ReadAsByteArrayAsync();
            return UploadResponse.Parser.ParseFrom(body, 5, BinaryPrimitives.ReadInt32BigEndian(body.AsSpan(1))).Received;
        }
    }

    private async Task<HttpResponseMessage> PostAsync(byte[] body, string version)
    {
        using var own = X509CertificateLoader.LoadCertificateFromFile(_folder.At("tls.pem"));
        var handler = new SocketsHttpHandler();
        handler.SslOptions.RemoteCertificateValidationCallback = (_, shown, _, _) =>
            own.RawData.AsSpan().SequenceEqual(shown!.GetRawCertData());
        using var http = new HttpClient(handler) { Timeout = Patience.Limit };
        using var request = new HttpRequestMessage(HttpMethod.Post, new Uri(_vault.Address, "/custodian.vault.v1.Vault/Upload"))
        {
            Content = new ByteArrayContent(body) { Headers = { ContentType = new("application/grpc-web+proto") } },
            Headers = { { "origin", Origin }, { "authorization", $"Bearer {_folder.TokenFor("anna")}" } },
            Version = Version.Parse(version),
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };
        return await http.SendAsync(request);
    }
}
