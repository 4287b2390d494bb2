using System.Net;
using System.Text.Json;
using Custodian.Node.Log;
using Custodian.Node.Tests.Api.Node;
using Custodian.Node.Tests.Storage;
using Custodian.Node.Tests.Witnessing;
using Custodian.Node.Witnessing;
using Custodian.Protocol.Sets;
using Custodian.Server;
using Custodian.Server.Log;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Node.Tests.Replicas;

/// <summary>Another node's witness with its own database, over plain HTTP on loopback. It refuses until it knows a node's keys.</summary>
internal sealed class ServedWitness : IAsyncDisposable
{
    private static readonly NodeId Name = NodeId.Parse("node-b.example");

    private readonly StoreFolder _folder = new();
    private readonly NodeStore _store;
    private readonly WebApplication _app;
    private volatile Witness? _witness;
    private volatile bool _isAway;
    private int _offers;

    private ServedWitness()
    {
        DatabaseOptions options = Patient.Store(_folder.PathOf("witness.db"));
        NodeDatabase.Create(options, new NodeIdentity(Name, new byte[] { 1 }, 1));
        _store = _folder.Open(options);
        WebApplicationBuilder builder = BareServer.CreateBuilder();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        _app = builder.Build();
        _app.Run(async context =>
        {
            using var body = new MemoryStream();
            await context.Request.Body.CopyToAsync(body);
            WitnessReply reply = await AnswerAsync(context.Request.Path == WitnessRequests.Prefix + WitnessRequests.Add, body.ToArray());
            context.Response.StatusCode = reply.Status;
            await context.Response.Body.WriteAsync(Encoding.UTF8.GetBytes(reply.Text));
        });
    }

    internal bool IsAway
    {
        set => _isAway = value;
    }

    /// <summary>How many checkpoints were offered to it.</summary>
    internal int Offers => Volatile.Read(ref _offers);

    /// <summary>The name in its cosignatures.</summary>
    internal string KeyName => _store.Signing.WitnessKey.Name;

    internal static async Task<ServedWitness> StartAsync()
    {
        var witness = new ServedWitness();
        await witness._app.StartAsync();
        return witness;
    }

    /// <summary>The settings of a node that has this one as its only peer.</summary>
    internal WitnessSettings AsPeer()
    {
        using var own = new SketchedLog(Name.Value);
        return new WitnessSettings
        {
            Peers = [new NodeDraft { Id = Name, Address = new Uri(BareServer.AddressOf(_app)) }],
            KeysFile = WriteKeys(Name, [own.Key, _store.Signing.WitnessKey]),
            Answers = 1,
        };
    }

    /// <summary>The settings of a node that has this one as a public witness.</summary>
    internal WitnessSettings AsPublic() =>
        new()
        {
            Public = [new PublicWitness(new Uri(BareServer.AddressOf(_app) + WitnessRequests.Prefix), _store.Signing.WitnessKey)],
            PublicInterval = TimeSpan.FromSeconds(1),
            IsLogPublic = true,
        };

    internal async Task LearnKeysOfAsync(TestNode node)
    {
        KeyList keys = (await node.Store.ReadKeyListAsync(CancellationToken.None))!;
        var settings = new WitnessSettings
        {
            Peers = [new NodeDraft { Id = node.Store.Node }],
            KeysFile = WriteKeys(node.Store.Node, LogKeys.Of(node.Store, keys)),
        };
        var known = new PeerKeys(settings, NullLogger<PeerKeys>.Instance);
        _witness = new Witness(settings, known, _store, node.Clock, NullLogger<Witness>.Instance);
    }

    public async ValueTask DisposeAsync()
    {
        await _app.DisposeAsync();
        _witness?.Dispose();
        await _store.DisposeAsync();
        _folder.Dispose();
    }

    private async Task<WitnessReply> AnswerAsync(bool isOffer, byte[] body)
    {
        Interlocked.Add(ref _offers, isOffer ? 1 : 0);
        return _witness is not { } witness || _isAway ? new WitnessReply((int)HttpStatusCode.ServiceUnavailable, "")
            : isOffer ? await witness.AddAsync(body, CancellationToken.None)
            : await witness.NewestAsync(body, CancellationToken.None);
    }

    private string WriteKeys(NodeId node, IEnumerable<NoteKey> keys)
    {
        string file = _folder.PathOf($"{node}.json");
        File.WriteAllText(
            file,
            JsonSerializer.Serialize(new Dictionary<string, string[]> { [node.Value] = [.. keys.Select(key => key.ToString())] })
        );
        return file;
    }
}
