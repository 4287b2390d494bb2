using System.Net;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>Replaces a node, and answers the other nodes with one lie after another. Disposal starts the node again.</summary>
internal sealed class LyingWitness : IAsyncDisposable
{
    private readonly NodeProcess _node;
    private readonly WebApplication _server;
    private readonly X509Certificate2 _certificate;
    private readonly int _lies;
    private int _asked;

    private LyingWitness(NodeProcess node, string older)
    {
        _node = node;
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseKestrelHttpsConfiguration();
        _certificate = X509Certificate2.CreateFromPemFile(Path.Combine(node.Folder, "tls.pem"), Path.Combine(node.Folder, "tls.key"));
        builder.WebHost.ConfigureKestrel(kestrel =>
            kestrel.Listen(IPEndPoint.Parse(new Uri(node.Address).Authority), listen => listen.UseHttps(_certificate))
        );
        (int Status, string Text)[] lies =
        [
            (200, older),
            .. Altered(older).Select(altered => (200, altered)),
            (409, "9223372036854775807\n"),
            (409, "0\n"),
            (422, ""),
            (200, "\u2014 x/witness AAAA\n"),
            (200, $"\u2014 {node.NodeId}/witness {Convert.ToBase64String(new byte[76])}\n"),
            (404, ""),
            (404, "this witness holds no checkpoint of the node\n"),
            (500, new string('x', 300_000)),
            (302, "/witness/newest"),
        ];
        _lies = lies.Length;
        _server = builder.Build();
        _server.MapPost("/witness/{call}", (string call) =>
        {
            (int status, string text) = lies[Interlocked.Increment(ref _asked) % lies.Length];
            return Results.Text(text, statusCode: status);
        });
    }

    /// <summary>Whether it has told each lie several times. The two requests take turns in getting them.</summary>
    internal bool HasToldAll => _asked > 4 * _lies;

    /// <param name="node">The node that it replaces.</param>
    /// <param name="older">An old checkpoint with the valid signature of the peer that made it.</param>
    internal static async Task<LyingWitness> StartAsync(NodeProcess node, string older)
    {
        Expect.Success(await node.StopAsync());
        var witness = new LyingWitness(node, older);
        await witness._server.StartAsync();
        return witness;
    }

    /// <summary>The checkpoint with one field after the other changed: origin, size, root and each signature.</summary>
    private static IEnumerable<string> Altered(string checkpoint)
    {
        string[] lines = checkpoint.Split('\n');
        return lines.Select((_, changed) => string.Join('\n', lines.Select((line, i) => i == changed ? line + "0" : line)));
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _certificate.Dispose();
        await _node.StartAsync();
    }
}
