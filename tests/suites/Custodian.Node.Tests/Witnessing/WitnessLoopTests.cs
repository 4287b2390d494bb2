using System.Collections.Concurrent;
using System.Net;
using System.Text.Json;
using Custodian.Node.Log;
using Custodian.Node.Tests.Keys;
using Custodian.Node.Tests.Storage;
using Custodian.Node.Witnessing;
using Custodian.Protocol.Sets;
using Custodian.Server.Log;
using Custodian.Server.Replicas;
using Microsoft.Extensions.Logging;

namespace Custodian.Node.Tests.Witnessing;

/// <summary>One peer witnesses a node's log. The databases and the HSM are real, and only the network is simulated.</summary>
public sealed class WitnessLoopTests : IAsyncLifetime
{
    private static readonly NodeId Peer = NodeId.Parse("node-b.example");

    private readonly StoreFolder _peersFolder = new();
    private readonly TestClock _clock = new();
    private readonly TestLog _lines = new();
    private readonly CancellationTokenSource _stop = new();
    private LoggerFactory _loggers = null!;
    private SealedNode _node = null!;
    private NodeStore _peersStore = null!;
    private Witness _witness = null!;
    private OwnLog _log = null!;
    private CheckpointLoop _checkpoints = null!;
    private WitnessClient _client = null!;
    private Cosignatures _cosignatures = null!;
    private Task _loop = Task.CompletedTask;

    /// <summary>Returns an answer instead of the peer's own to a request of this name; null for the peer's own answer.</summary>
    private Func<string, HttpResponseMessage?> _lie = _ => null;

    public async ValueTask InitializeAsync()
    {
        _loggers = new LoggerFactory([_lines]);
        _node = await SealedNode.OpenAsync();
        _peersStore = _peersFolder.Open();
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _loop.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _checkpoints.DisposeAsync();
        await _peersStore.DisposeAsync();
        await _node.DisposeAsync();
        _client.Dispose();
        _log.Dispose();
        _witness.Dispose();
        _peersFolder.Dispose();
        _loggers.Dispose();
        _lines.Dispose();
        _stop.Dispose();
    }

    /// <summary>If a node is restored to a time before the rotation, it knows only the older key as its own.</summary>
    [Fact]
    [Trait("Database", "Both")]
    public async Task Run_AfterARotation_ThePeerKeepsWhatTheOlderKeySignedToo()
    {
        await _node.RotateAuditAsync();
        await StartAsync();

        await UntilAsync(async () =>
            (await _node.Store.Database.ReadAsync(WitnessTables.ReadAuditKeys, CancellationToken.None)).GetValueOrDefault(Peer) == 2
        );
        AssertSignedByBoth(await HeldAsync());
        await _node.AddAsync();
        long size = await _node.Store.Database.ReadAsync(_node.Store.Log.ReadNewest, CancellationToken.None);
        await UntilAsync(async () => (await HeldAsync()).Text.Contains($"\n{size}\n", StringComparison.Ordinal));
        AssertSignedByBoth(await HeldAsync());
    }

    [Fact]
    public async Task Run_AnswersThatAreNoWitnesss_DoNotPassTheStartCheckNorEndTheLoop()
    {
        using var odd = new StringContent("x");
        odd.Headers.ContentType!.CharSet = "odd";
        Queue<HttpResponseMessage> lies = new([
            new HttpResponseMessage(HttpStatusCode.NotFound),
            new HttpResponseMessage(HttpStatusCode.NotFound) { Content = new StringContent("<html>no such page</html>") },
            new HttpResponseMessage(HttpStatusCode.OK) { Content = odd },
            new HttpResponseMessage(HttpStatusCode.BadGateway),
        ]);
        bool isFooled = false;
        _lie = _ =>
        {
            isFooled |= lies.Count > 0 && _log.Standing.IsChecked;
            return lies.TryDequeue(out HttpResponseMessage? lie) ? lie : null;
        };

        await StartAsync();

        await UntilAsync(() => Task.FromResult(_log.Standing.IsChecked));
        Assert.False(isFooled);
        Assert.Empty(lies);
    }

    [Fact]
    public async Task Run_PeerRefuses_LogsTheStartOfItsWords()
    {
        _lie = name =>
            name == WitnessRequests.Add
                ? new HttpResponseMessage(HttpStatusCode.NotFound)
                {
                    Content = new StringContent("the epoch is ahead\nCritical: a forged line"),
                }
                : null;

        await StartAsync();

        await UntilAsync(() =>
            Task.FromResult(_lines.Lines.Any(line => line.Contains("status 404 'the epoch is ahead';", StringComparison.Ordinal)))
        );
    }

    /// <summary>
    /// Somebody started the node on an older database by mistake. If the newer one is put back, it must contain all that the peer holds.
    /// Users could take a new checkpoint to the peer, so none is signed.
    /// </summary>
    [Fact]
    public async Task Run_WhileALossAwaitsAcceptance_OffersNothingAndShowsOnlyWhatWasSignedBefore()
    {
        await _node.AddAsync();
        Checkpoint before = await SignOneAsync();
        long epoch = await _node.Store.Database.ReadAsync(sql => _node.Store.Log.ReadEpoch(sql, long.MaxValue), CancellationToken.None);
        await _node.Store.Restore.MarkBehindAsync(epoch, CancellationToken.None);
        Assert.True(_node.Store.Restore.AwaitsAcceptance);
        int offers = 0;
        _lie = name =>
        {
            offers += name == WitnessRequests.Add ? 1 : 0;
            return null;
        };

        await StartAsync();
        await UntilAsync(() => Task.FromResult(_log.Standing.IsChecked && _checkpoints.Newest is not null));
        int turns = 0;
        await UntilAsync(() => Task.FromResult(++turns == 20));
        Assert.Equal(0, offers);
        Assert.Equal(before.Text, _checkpoints.Newest!.Checkpoint.Text);

        await _node.Store.Restore.AcceptAsync(CancellationToken.None);
        await UntilAsync(() => Task.FromResult(offers > 0));
        await UntilAsync(() => Task.FromResult(_checkpoints.Newest.Checkpoint.Origin != before.Origin));
    }

    /// <summary>Only Evaluate waits for the peers. Users can read the log as it was before the start.</summary>
    [Fact]
    [Trait("Database", "Both")]
    public async Task Run_PeerIsAwayAfterAStart_ShowsTheCheckpointFromBefore()
    {
        await _node.AddAsync();
        Checkpoint before = await SignOneAsync();
        await _node.AddAsync();
        _lie = _ => new HttpResponseMessage(HttpStatusCode.BadGateway);

        await StartAsync();

        await UntilAsync(() => Task.FromResult(_checkpoints.Newest is not null));
        Assert.False(_log.Standing.IsChecked);
        Assert.Equal(before.Text, _checkpoints.Newest!.Checkpoint.Text);
        _lie = _ => null;
        await UntilAsync(() => Task.FromResult(_checkpoints.Newest.Checkpoint.Size > before.Size));
    }

    [Theory]
    [InlineData(false, 60)]
    [InlineData(true, 120)]
    public async Task Run_PublicWitness_IsAskedOnceAMinuteAndLessOftenIfItRefuses(bool refuses, int secondPause)
    {
        ConcurrentQueue<DateTimeOffset> asked = [];
        DateTimeOffset start = _clock.GetUtcNow();
        _lie = _ =>
        {
            asked.Enqueue(_clock.GetUtcNow());
            return refuses ? new HttpResponseMessage(HttpStatusCode.NotFound) : null;
        };
        await _node.AddAsync();

        await StartAsync(isPublic: true);
        await UntilAsync(() => Task.FromResult(asked.Count >= 3), seconds: 10);

        Assert.True(asked.ElementAt(2) - start >= TimeSpan.FromSeconds(60 + secondPause));
    }

    /// <summary>A user's history ends at the checkpoint that the server shows. It must not wait for the witness's next turn.</summary>
    [Fact]
    public async Task Best_LogGrewSinceAPublicWitnessCosigned_IsTheNewestCheckpoint()
    {
        await _node.AddAsync();
        await StartAsync(isPublic: true);
        await UntilAsync(() => Task.FromResult(_cosignatures.Safe is not null));
        await _stop.CancelAsync();
        await Task.WhenAny(_loop);
        SignedTree cosigned = _cosignatures.Safe!;

        await _node.AddAsync();
        await UntilAsync(() => Task.FromResult(_checkpoints.Newest!.Checkpoint.Size > cosigned.Checkpoint.Size));
        SignedTree newest = _checkpoints.Newest! with { SignedAt = cosigned.SignedAt };

        Assert.Same(newest, _cosignatures.Best(newest));
        Assert.Equal(cosigned.Note.ToString(), _cosignatures.OfPublic(_peersStore.Signing.WitnessKey.Name)?.ToString());
    }

    /// <summary>Has the node sign its log, and stops it.</summary>
    private async Task<Checkpoint> SignOneAsync()
    {
        var peers = new LogPeers(Count: 0, AnswersNeeded: 0);
        using var log = new OwnLog(_node.Store, peers, _clock);
        var signer = new CheckpointSigner(_node.Store, _node.Hsm, peers, _clock);
        await using CheckpointLoop loop = new CheckpointLoop(
            _node.Store,
            log,
            signer,
            Leadership.Sole,
            _clock,
            _loggers.CreateLogger<CheckpointLoop>()
        ).Started();
        await UntilAsync(() => Task.FromResult(loop.Newest is not null));
        return loop.Newest!.Checkpoint;
    }

    /// <param name="isPublic">Whether the other node plays a public witness of a node without peers.</param>
    private async Task StartAsync(bool isPublic = false)
    {
        KeyList keys = (await _node.Store.ReadKeyListAsync(CancellationToken.None))!;
        string file = _peersFolder.PathOf("log-keys.json");
        await File.WriteAllTextAsync(
            file,
            JsonSerializer.Serialize(
                new Dictionary<string, string[]>
                {
                    [SealedNode.Node.Value] = [.. LogKeys.Of(_node.Store, keys).Select(key => key.ToString())],
                }
            )
        );
        var settings = new WitnessSettings { Peers = [new NodeDraft { Id = SealedNode.Node }], KeysFile = file };
        var peersKeys = new PeerKeys(settings, _loggers.CreateLogger<PeerKeys>());
        _witness = new Witness(settings, peersKeys, _peersStore, _clock, _loggers.CreateLogger<Witness>());

        int count = isPublic ? 0 : 1;
        var peers = new LogPeers(count, AnswersNeeded: count);
        _cosignatures = new Cosignatures(majority: count, _clock);
        var signer = new CheckpointSigner(_node.Store, _node.Hsm, peers, _clock);
        _log = new OwnLog(_node.Store, peers, _clock);
        _checkpoints = new CheckpointLoop(
            _node.Store,
            _log,
            signer,
            Leadership.Sole,
            _clock,
            _loggers.CreateLogger<CheckpointLoop>()
        ).Started();
        _client = new WitnessClient(new Uri("https://node-b.example/witness/"), new Line(this), Patience.Limit);
        _loop = new WitnessLoop(
            new AskedWitness(Peer.Value, isPublic ? null : Peer, _client, () => [_peersStore.Signing.WitnessKey])
            {
                Interval = isPublic ? settings.PublicInterval : TimeSpan.Zero,
            },
            _log,
            _checkpoints,
            _cosignatures,
            new OwnCheckpointProof(_log, signer),
            signer,
            Leadership.Sole,
            _clock,
            _loggers.CreateLogger<WitnessLoop>()
        ).RunAsync(_stop.Token);
    }

    private Task UntilAsync(Func<Task<bool>> holds, int seconds = 1) =>
        Eventually.HoldsAsync(() =>
        {
            _clock.Advance(TimeSpan.FromSeconds(seconds));
            return holds();
        });

    private async Task<SignedNote> HeldAsync()
    {
        string held = (
            await _peersStore.Database.ReadAsync(sql => WitnessTables.ReadCheckpoint(sql, SealedNode.Node), CancellationToken.None)
        )!;
        Assert.True(SignedNote.TryParse(Encoding.UTF8.GetBytes(held), out SignedNote? note));
        return note;
    }

    private void AssertSignedByBoth(SignedNote note)
    {
        KeyList keys = _node.Store.ReadKeyListAsync(CancellationToken.None).GetAwaiter().GetResult()!;
        Assert.All((uint[])[1, 2], version => Assert.True(LogKeys.OfAudit(SealedNode.Node, keys, version)!.HasSigned(note)));
    }

    /// <summary>Passes requests to the witness.</summary>
    private sealed class Line(WitnessLoopTests test) : HttpMessageHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            string name = request.RequestUri!.Segments[^1];
            if (test._lie(name) is { } lie)
            {
                return lie;
            }

            byte[] body = await request.Content!.ReadAsByteArrayAsync(cancellationToken);
            WitnessReply reply =
                name == WitnessRequests.Add
                    ? await test._witness.AddAsync(body, cancellationToken)
                    : await test._witness.NewestAsync(body, cancellationToken);
            return new HttpResponseMessage((HttpStatusCode)reply.Status) { Content = new StringContent(reply.Text) };
        }
    }
}
