using System.Globalization;
using System.Net;
using Custodian.Server.Host;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Vault.Tests.Service;

/// <summary>The limit on a connection's memory depends on how Kestrel chooses its pools. A new version could change that.</summary>
public sealed class LargeBlocksTests
{
    [Fact]
    public async Task EndAt_ServerWithLargeBlocks_GivesThemToTheSocketAndNotToCalls()
    {
        int ofSocket = 0;
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore();
        builder.Services.AddSingleton<IMemoryPoolFactory<byte>, LargeBlocks>();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0, endpoint =>
            {
                endpoint.Protocols = HttpProtocols.Http2;
                endpoint.Use(next =>
                    connection =>
                    {
                        ofSocket = connection.Features.Get<IMemoryPoolFeature>()!.MemoryPool.MaxBufferSize;
                        return next(connection);
                    }
                );
                LargeBlocks.EndAt(endpoint);
            }));
        await using WebApplication server = builder.Build();
        server.Run(async call =>
        {
            await call.Response.StartAsync();
            await call.Response.WriteAsync(call.Response.BodyWriter.GetMemory().Length.ToString(CultureInfo.InvariantCulture));
        });
        await server.StartAsync();
        using HttpClient client = new(new SocketsHttpHandler { UseProxy = false })
        {
            DefaultRequestVersion = HttpVersion.Version20,
            DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };

        string ofCall = await client.GetStringAsync(new Uri(server.Urls.Single()));

        Assert.Equal((65_536, "4096"), (ofSocket, ofCall));
    }
}
