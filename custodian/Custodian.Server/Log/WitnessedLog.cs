using System.Collections.Immutable;
using Custodian.Protocol.Sets;
using Custodian.Server.Data;
using Custodian.Server.Health;
using Custodian.Server.Replicas;

namespace Custodian.Server.Log;

/// <summary>
/// Asks all witnesses to cosign this server's log. Keeps the server unready while the log cannot be signed, and after a start until enough
/// peers have told it which checkpoint they hold of the log.
/// </summary>
internal sealed class WitnessedLog : BackgroundLoop
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    /// <summary>How often replicas exchange the checkpoints that they show.</summary>
    private static readonly TimeSpan ShareInterval = TimeSpan.FromMilliseconds(500);

    private readonly WitnessSettings _settings;
    private readonly OwnLog _log;
    private readonly CheckpointLoop _checkpoints;
    private readonly ILogSigner _signer;
    private readonly ServerStore _store;
    private readonly Readiness _readiness;
    private readonly Leadership _leadership;
    private readonly TimeProvider _time;
    private readonly Cosignatures _cosignatures;
    private readonly ShownCheckpoints _shown;
    private readonly OwnCheckpointProof _self;
    private readonly ImmutableArray<AskedWitness> _witnesses;

    public WitnessedLog(
        WitnessSettings settings,
        PeerKeys keys,
        OwnLog log,
        CheckpointLoop checkpoints,
        ILogSigner signer,
        ServerStore store,
        Readiness readiness,
        Leadership leadership,
        TimeProvider time,
        ILogger<WitnessedLog> logger
    )
        : base(logger)
    {
        (_settings, _log, _checkpoints, _store, _readiness, _time) = (settings, log, checkpoints, store, readiness, time);
        _cosignatures = new Cosignatures(settings.Majority, time);
        _witnesses =
        [
            .. settings.Peers.Select(peer => OfPeer(peer, keys, time)),
            .. settings.Public.Select(witness => OfPublic(witness, settings.PublicInterval, time)),
        ];
        (_signer, _self) = (signer, new OwnCheckpointProof(log, signer));
        (_leadership, _shown) = (leadership, new ShownCheckpoints(store.Database, signer));
    }

    /// <summary>
    /// Whether the server may answer calls that others must find in its log: the database is whole, and new entries get signed. Damage to
    /// older entries changes nothing, as long as the log goes on: the signed checkpoints show what they were.
    /// </summary>
    internal bool TakesEntries => _log.IsWhole && !_checkpoints.Fails;

    /// <summary>The time since a majority of the peers last confirmed the log.</summary>
    internal TimeSpan Age => _cosignatures.Age;

    /// <summary>The checkpoint that users see. Null until there is one.</summary>
    internal SignedTree? Best =>
        _checkpoints.Newest is not { } newest ? null
        : _leadership.IsLeader ? _cosignatures.Best(newest)
        : _shown.Find(ShownCheckpoints.ForUsers) is { } shown && shown.Tree == newest.Tree ? shown
        : newest;

    /// <summary>How often the newest safe checkpoint is stored. The command <c>status</c> reads it, and so do the other replicas.</summary>
    private TimeSpan KeepInterval => TimeSpan.FromSeconds(_store.Database.Options.IsShared ? 3 : 60);

    /// <summary>
    /// The newest checkpoint that a public witness has cosigned for this process or another replica; null if there is none.
    /// </summary>
    internal SignedNote? CosignedBy(string witness) =>
        _cosignatures.OfPublic(witness) ?? (witness == ShownCheckpoints.ForUsers ? null : _shown.Find(witness)?.Note);

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        foreach (AskedWitness witness in _witnesses)
        {
            witness.Client.Dispose();
        }
    }

    protected override Task TurnAsync(CancellationToken stop) =>
        Task.WhenAll([
            ReadAgeAsync(stop),
            WatchAsync(stop),
            _store.Database.Options.IsShared && !_witnesses.IsEmpty ? ShareAsync(stop) : Task.CompletedTask,
            .. _witnesses.Select(w =>
                new WitnessLoop(w, _log, _checkpoints, _cosignatures, _self, _signer, _leadership, _time, Logger).RunAsync(stop)
            ),
        ]);

    private static AskedWitness OfPeer(NodeDraft peer, PeerKeys keys, TimeProvider time)
    {
        NodeId node = peer.Id!.Value;
        return new AskedWitness(node.Value, node, WitnessClient.Of(peer, time), () => keys.OfWitness(node));
    }

    private static AskedWitness OfPublic(PublicWitness witness, TimeSpan interval, TimeProvider time) =>
        new(witness.Key.Name, null, WitnessClient.Of(witness, time), () => [witness.Key]) { Interval = interval };

    /// <summary>Makes the server unready while its log takes no entries. Stores safe checkpoints for the operator.</summary>
    private async Task WatchAsync(CancellationToken stop)
    {
        using var timer = new PeriodicTimer(Interval, _time);
        for (long? kept = null; ; await timer.WaitForNextTickAsync(stop))
        {
            if (FindFault() is { } fault)
            {
                _readiness.Fails(ReadinessPart.Log, fault);
                continue;
            }

            _readiness.Holds(ReadinessPart.Log);
            if (_cosignatures.Safe is { } safe && (kept is not { } at || _time.GetElapsedTime(at) >= KeepInterval))
            {
                kept = await TryKeepAsync(safe.Note, stop) ? _time.GetTimestamp() : kept;
            }
        }
    }

    /// <summary>Stores the checkpoints that the leader shows, and reads them. A new leader still shows those of public witnesses.</summary>
    private async Task ShareAsync(CancellationToken stop)
    {
        using var timer = new PeriodicTimer(ShareInterval, _time);
        while (await timer.WaitForNextTickAsync(stop))
        {
            if (_checkpoints.Newest is not { } newest)
            {
                continue;
            }

            try
            {
                if (_leadership.IsLeader)
                {
                    await _shown.StoreAsync(ListShown(newest), stop);
                }
                else
                {
                    await ReadAgeAsync(stop);
                    _cosignatures.Clear();
                }

                await _shown.ReadAsync(newest, stop);
            }
            catch (StorageException)
            {
                // The heartbeat reports the database.
            }
        }
    }

    private IEnumerable<KeyValuePair<string, SignedNote>> ListShown(SignedTree newest)
    {
        yield return new(ShownCheckpoints.ForUsers, _cosignatures.Best(newest).Note);
        foreach (PublicWitness witness in _settings.Public)
        {
            if (_cosignatures.OfPublic(witness.Key.Name) is { } note)
            {
                yield return new(witness.Key.Name, note);
            }
        }
    }

    private string? FindFault()
    {
        PeerCheckState standing = _log.Standing;
        if (_checkpoints.Fails || (!standing.IsChecked && _self.Fails))
        {
            return "the audit log cannot be read or signed, and this server's log says why";
        }

        IEnumerable<NodeId> missing = _settings.Peers.Select(peer => peer.Id!.Value).Except(standing.Answered);
        return standing.IsChecked
            ? null
            : $"{_settings.Answers - standing.Answered.Count} more of these nodes must send their copy of this server's checkpoint: "
                + string.Join(", ", missing);
    }

    /// <summary>Reads when a majority of the peers last confirmed the log to another process.</summary>
    private async Task ReadAgeAsync(CancellationToken stop)
    {
        (DateTimeOffset now, long timestamp) = (_time.GetUtcNow(), _time.GetTimestamp());
        try
        {
            var report = WitnessReport.Of(await _store.Database.ReadAsync(LogTable.ReadSafe, stop), now);
            if (report is { By.Count: > 0, At: { } at })
            {
                _cosignatures.NoteStored(at < now ? now - at : TimeSpan.Zero, timestamp);
            }
        }
        catch (StorageException)
        {
            // The calls report the database.
        }
    }

    private async Task<bool> TryKeepAsync(SignedNote safe, CancellationToken stop)
    {
        try
        {
            await _store.Database.WriteAsync(sql => LogTable.WriteSafe(sql, safe.ToString()), WriteTurn.Patient, stop);
            return true;
        }
        catch (StorageException)
        {
            // The calls report the database.
            return false;
        }
    }
}
