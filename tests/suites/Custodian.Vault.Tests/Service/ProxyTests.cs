using System.Net;
using System.Security.Cryptography.X509Certificates;
using Custodian.Vault.Protocol.Wire;
using Grpc.Core;
using Grpc.Net.Client;
using Stub = Custodian.Vault.Protocol.Wire.Vault.VaultClient;

namespace Custodian.Vault.Tests.Service;

/// <summary>A proxy in front of a real server passes the calls on as HTTP/1, as nginx's <c>proxy_pass</c> does.</summary>
public sealed class ProxyTests
{
    [Fact]
    public async Task Call_PassedOnAsHttp1_NamesTheProxyAndDoesNotBlameTheServer()
    {
        using var folder = new VaultFolder();
        await using ServedVault vault = await ServedVault.StartAsync(folder);
        using var own = X509CertificateLoader.LoadCertificateFromFile(folder.At("tls.pem"));
        using var proxy = new Proxy(own);
        using var channel = GrpcChannel.ForAddress(vault.Address, new GrpcChannelOptions { HttpHandler = proxy });
        Metadata token = [new("authorization", $"Bearer {folder.TokenFor("anna")}")];

        RpcException failure = await Assert.ThrowsAsync<RpcException>(async () =>
            await new Stub(channel).GetSlotsAsync(new GetSlotsRequest { VaultId = Person.Vault.Value }, token)
        );

        var explained = VaultException.Of(failure, DateTimeOffset.UnixEpoch, expired: null);
        Assert.Equal(VaultFailure.Unavailable, explained.Failure);
        Assert.Contains("proxy_pass", explained.Message, StringComparison.Ordinal);
    }

    private sealed class Proxy(X509Certificate2 server)
        : DelegatingHandler(
            new SocketsHttpHandler { SslOptions = { RemoteCertificateValidationCallback = (_, shown, _, _) => server.Equals(shown) } }
        )
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            (request.Version, request.VersionPolicy) = (HttpVersion.Version11, HttpVersionPolicy.RequestVersionExact);
            HttpResponseMessage answer = await base.SendAsync(request, cancellationToken);
            answer.Version = HttpVersion.Version20;
            return answer;
        }
    }
}
