using System.Collections.Frozen;
using System.Globalization;
using Custodian.Core.Log;
using Custodian.Server.Log;

namespace Custodian.Node.Witnessing;

/// <summary>
/// This node as a witness of its peers' audit logs (C2SP tlog-witness). It holds one checkpoint of each peer, which is durable before it is
/// cosigned. Strangers' requests cost at most the check of one signature, and are not stored. Thread-safe.
/// </summary>
internal sealed class Witness : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    private readonly PeerKeys _keys;
    private readonly NodeStore _store;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly FrozenDictionary<NodeId, WitnessedPeer> _peers;
    private readonly ITimer _unproven;
    private long _forks;

    public Witness(WitnessSettings settings, PeerKeys keys, NodeStore store, TimeProvider time, ILogger<Witness> logger)
    {
        (_keys, _store, _time, _logger) = (keys, store, time, logger);
        _peers = settings.Witnessed.ToFrozenDictionary(server => server, _ => new WitnessedPeer());
        _unproven = time.CreateTimer(_ => ReportUnproven(), null, TimeSpan.FromMinutes(1), TimeSpan.FromMinutes(1));
    }

    /// <summary>How many forks it has found since the start.</summary>
    internal long Forks => Interlocked.Read(ref _forks);

    /// <summary>Answers <c>add-checkpoint</c>.</summary>
    /// <exception cref="StorageException">The checkpoint is not durable, and not cosigned.</exception>
    internal async Task<WitnessReply> AddAsync(byte[] body, CancellationToken cancellation)
    {
        if (!WitnessRequest.TryParse(body, out WitnessRequest? request, out FieldFault? fault))
        {
            return new WitnessReply(StatusCodes.Status400BadRequest, $"{fault}\n");
        }

        if (FindPeer(request.Checkpoint) is not var (node, peer))
        {
            return new WitnessReply(StatusCodes.Status404NotFound, "this witness does not know the log\n");
        }

        if (!_keys.IsSignedBy(node, request.Note))
        {
            return new WitnessReply(StatusCodes.Status403Forbidden, "no known audit key of the node signed the checkpoint\n");
        }

        if (request.Checkpoint.Size == 0)
        {
            // A node signs such a checkpoint only to prove who it is; others may pass it on.
            return new WitnessReply(StatusCodes.Status400BadRequest, "an empty log has nothing to witness\n");
        }

        await peer.Gate.WaitAsync(cancellation);
        try
        {
            return await DecideAsync(node, peer, request);
        }
        finally
        {
            peer.Gate.Release();
        }
    }

    /// <summary>
    /// Answers <c>newest</c>: gives a node the newest checkpoint that this witness holds of it, over all epochs. The node proves who it is
    /// by a signed checkpoint of size 0.
    /// </summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal async Task<WitnessReply> NewestAsync(byte[] body, CancellationToken cancellation)
    {
        if (!SignedNote.TryParse(body, out SignedNote? note) || !Checkpoint.TryParse(note.Text, out Checkpoint? asked) || asked.Size != 0)
        {
            return new WitnessReply(StatusCodes.Status400BadRequest, "the body should be a signed checkpoint of size 0\n");
        }

        // Not 404: for the node, that would mean that this witness holds nothing newer.
        if (FindPeer(asked) is not var (node, peer) || !_keys.IsSignedBy(node, note))
        {
            return new WitnessReply(StatusCodes.Status403Forbidden, "this witness does not know the node or its key\n");
        }

        await peer.Gate.WaitAsync(cancellation);
        try
        {
            return await _store.Database.ReadAsync(sql => ReadHeld(sql, node, peer), cancellation) is { } held
                ? new WitnessReply(StatusCodes.Status200OK, held.Note)
                : new WitnessReply(StatusCodes.Status404NotFound, WitnessRequests.HoldsNothing);
        }
        finally
        {
            peer.Gate.Release();
        }
    }

    public void Dispose()
    {
        _unproven.Dispose();
        Array.ForEach([.. _peers.Values], peer => peer.Gate.Dispose());
    }

    private (NodeId, WitnessedPeer)? FindPeer(Checkpoint checkpoint) =>
        LogOrigin.Parse(checkpoint.Origin) is { } origin && _peers.TryGetValue(origin.Node, out WitnessedPeer? peer)
            ? (origin.Node, peer)
            : null;

    private async Task<WitnessReply> DecideAsync(NodeId node, WitnessedPeer peer, WitnessRequest request)
    {
        // Durable before the answer. A crash here leaves a checkpoint that the peer sends again.
        (WitnessDecision decision, HeldCheckpoint? held) = await _store.Database.WriteAsync(
            sql => Decide(sql, node, peer, request),
            WriteTurn.Patient,
            CancellationToken.None
        );
        peer.Hold(held);
        if (IsNewFork(decision, peer, request))
        {
            peer.ForkedOrigin = request.Checkpoint.Origin;
            Interlocked.Increment(ref _forks);
            WitnessLog.Forked(_logger, node);
        }

        if (decision.IsNewEpoch)
        {
            WitnessLog.NewEpoch(_logger, node);
        }

        peer.NoteProof(decision.Answer == WitnessAnswer.Cosign, request.Checkpoint, _time.GetTimestamp());
        return ReplyTo(decision, request.Note.Text);
    }

    /// <summary>Reads, decides and stores in one transaction. Otherwise two replicas could cosign the two sides of a fork.</summary>
    /// <returns>The decision, and the checkpoint that is held after it.</returns>
    private Written<(WitnessDecision, HeldCheckpoint?)> Decide(Sql sql, NodeId node, WitnessedPeer peer, WitnessRequest request)
    {
        HeldCheckpoint? held = ReadHeld(sql, node, peer);
        long nowMs = _time.GetUtcNow().ToUnixTimeMilliseconds();
        WitnessDecision decision = WitnessRule.Decide(held?.Checkpoint, request.Checkpoint, request.Old, request.Proof, nowMs);
        if (IsNewFork(decision, peer, request))
        {
            WitnessTables.AddFork(sql, new LogFork(node, nowMs, held!.Note, request.Note.ToString()));
            return new((decision, held));
        }

        if (!decision.IsNew)
        {
            return new((decision, held), WriteEffect.None);
        }

        var offered = new HeldCheckpoint(request.Checkpoint, request.Note.ToString());
        WitnessTables.WriteCheckpoint(sql, node, offered.Note);
        return new((decision, offered));
    }

    private static bool IsNewFork(WitnessDecision decision, WitnessedPeer peer, WitnessRequest request) =>
        decision.IsFork && peer.ForkedOrigin != request.Checkpoint.Origin;

    /// <summary>The stored checkpoint. If this node's own database was put back, this process may remember a later one.</summary>
    private static HeldCheckpoint? ReadHeld(Sql sql, NodeId node, WitnessedPeer peer)
    {
        HeldCheckpoint? remembered = peer.Held;
        return HeldCheckpoint.Parse(WitnessTables.ReadCheckpoint(sql, node)) is { } stored && stored.IsAfter(remembered)
            ? stored
            : remembered;
    }

    private void ReportUnproven()
    {
        foreach ((NodeId node, WitnessedPeer peer) in _peers)
        {
            if (peer.TakeUnproven(since => _time.GetElapsedTime(since) >= Patience))
            {
                WitnessLog.Unproven(_logger, node, (int)Patience.TotalMinutes);
            }
        }
    }

    private WitnessReply ReplyTo(WitnessDecision decision, string text) =>
        decision.Answer switch
        {
            WitnessAnswer.Cosign => new WitnessReply(
                StatusCodes.Status200OK,
                _store.Signing.Cosign(text, _time.GetUtcNow().ToUnixTimeSeconds()).Line
            ),
            WitnessAnswer.Conflict => new WitnessReply(
                StatusCodes.Status409Conflict,
                string.Create(CultureInfo.InvariantCulture, $"{decision.HeldSize}\n"),
                "text/x.tlog.size"
            ),
            WitnessAnswer.Unproven => new WitnessReply(StatusCodes.Status422UnprocessableEntity, "the proof does not fit\n"),
            _ => new WitnessReply(StatusCodes.Status404NotFound, "the epoch is more than a day ahead of this witness's clock\n"),
        };
}
