using System.Collections.Concurrent;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>The web server on which operators publish their files. Its certificate is from the realm's authority.</summary>
internal sealed class FileHost : IAsyncDisposable
{
    private readonly X509Certificate2 _certificate;
    private readonly WebApplication _server;

    private FileHost(string folder)
    {
        _certificate = X509Certificate2.CreateFromPemFile(Path.Combine(folder, "tls.pem"), Path.Combine(folder, "tls.key"));
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder
            .WebHost.UseKestrelHttpsConfiguration()
            .ConfigureKestrel(kestrel =>
                kestrel.Listen(NodeProcess.Host, 0, listen => listen.UseHttps(_certificate, tls => tls.HandshakeTimeout = Patience.Limit))
            );
        _server = builder.Build();
        _server.MapGet("/{name}", (string name) => Files.TryGetValue(name, out string? text) ? Results.Text(text) : Results.NotFound());
    }

    /// <summary>The texts that it serves, by name.</summary>
    internal ConcurrentDictionary<string, string> Files { get; } = [];

    /// <summary>The address for <c>custody setup</c>.</summary>
    internal string SetAddress => $"{_server.Urls.Single()}/custodians.json";

    internal static async Task<FileHost> StartAsync(Realm realm)
    {
        string folder = Directory.CreateDirectory(realm.NewFile("host")).FullName;
        realm.Surroundings.Authority.Issue(folder);
        FileHost host = new(folder);
        await host._server.StartAsync();
        return host;
    }

    /// <summary>Serves what these files have now.</summary>
    internal void Publish(params string[] files) => Array.ForEach(files, file => Files[Path.GetFileName(file)] = File.ReadAllText(file));

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _certificate.Dispose();
    }
}
