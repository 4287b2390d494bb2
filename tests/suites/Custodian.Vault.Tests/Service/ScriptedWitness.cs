using System.Net;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using Custodian.Core.Log;
using Custodian.Protocol.Log;
using Custodian.Server;
using Custodian.Server.Log;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Custodian.Vault.Tests.Service;

/// <summary>A witness of a vault's log. It answers as a node does, unless a test sets another answer.</summary>
internal sealed class ScriptedWitness : IAsyncDisposable
{
    private static readonly NodeId Name = NodeId.Parse("node-1.example");

    private readonly byte[] _seed = RandomNumberGenerator.GetBytes(32);
    private readonly Lock _lock = new();
    private readonly WebApplication _server;
    private readonly X509Certificate2 _certificate;
    private Checkpoint? _held;
    private string _note = "";

    private ScriptedWitness(VaultFolder folder)
    {
        _certificate = X509Certificate2.CreateFromPemFile(folder.At("tls.pem"), folder.At("tls.key"));
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseKestrelHttpsConfiguration();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0, listen => listen.UseHttps(_certificate)));
        _server = builder.Build();
        _server.MapPost(WitnessRequests.Prefix + "{name}", AnswerAsync);
    }

    /// <summary>
    /// Gets the name of a request, and returns the test's answer. If it returns null, the witness answers as a node does.
    /// </summary>
    internal Func<string, WitnessReply?> Script { get; set; } = _ => null;

    /// <summary>How many entries of the log it holds.</summary>
    internal long Size
    {
        get
        {
            lock (_lock)
            {
                return _held?.Size ?? 0;
            }
        }
    }

    /// <summary>Starts a witness, and writes the files that describe it to the vault in this folder.</summary>
    /// <returns>The witness, and the vault's settings.</returns>
    internal static async Task<(ScriptedWitness Witness, string[] Settings)> StartAsync(VaultFolder folder)
    {
        var witness = new ScriptedWitness(folder);
        await witness._server.StartAsync();
        var node = new
        {
            node_id = Name.Value,
            region = "r",
            @operator = "o",
            address = BareServer.AddressOf(witness._server),
            ca_file = "tls.pem",
        };
        File.WriteAllText(
            folder.At("set.json"),
            JsonSerializer.Serialize(
                new
                {
                    set_id = "acme",
                    threshold = 1,
                    allow_dominant_operator = true,
                    nodes = new[] { node },
                }
            )
        );
        using var log = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        NoteKey[] keys =
        [
            NoteKey.Create(LogOrigin.KeyName(Name), NoteKeyType.Ecdsa, log.ExportSubjectPublicKeyInfo())!,
            NoteKey.Create(LogOrigin.WitnessName(Name), NoteKeyType.Cosignature, NoteKey.PublicKeyOf(witness._seed))!,
        ];
        File.WriteAllText(
            folder.At("log-keys.json"),
            JsonSerializer.Serialize(new Dictionary<string, string[]> { [Name.Value] = [.. keys.Select(key => key.ToString())] })
        );
        return (witness, ["witness:set_files=set.json", "witness:keys=log-keys.json"]);
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _certificate.Dispose();
    }

    private async Task AnswerAsync(HttpContext context, string name)
    {
        using var body = new MemoryStream();
        await context.Request.Body.CopyToAsync(body);
        WitnessReply reply = Script(name) ?? (name == WitnessRequests.Add ? Add(body.ToArray()) : Newest());
        context.Response.StatusCode = reply.Status;
        await context.Response.WriteAsync(reply.Text);
    }

    private WitnessReply Newest()
    {
        lock (_lock)
        {
            return _held is null ? new WitnessReply(404, WitnessRequests.HoldsNothing) : new WitnessReply(200, _note);
        }
    }

    private WitnessReply Add(byte[] body)
    {
        Assert.True(WitnessRequest.TryParse(body, out WitnessRequest? request, out _));
        DateTimeOffset now = TimeProvider.System.GetUtcNow();
        lock (_lock)
        {
            WitnessDecision decision = WitnessRule.Decide(
                _held,
                request.Checkpoint,
                request.Old,
                request.Proof,
                now.ToUnixTimeMilliseconds()
            );
            if (decision.Answer != WitnessAnswer.Cosign)
            {
                return new WitnessReply(409, $"{decision.HeldSize}\n");
            }

            (_held, _note) = (request.Checkpoint, request.Note.ToString());
            NoteSignature line = NoteKey.Cosign(LogOrigin.WitnessName(Name), _seed, request.Note.Text, now.ToUnixTimeSeconds());
            return new WitnessReply(200, line.Line);
        }
    }
}
