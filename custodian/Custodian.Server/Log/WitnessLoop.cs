using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Custodian.Server.Data;
using Custodian.Server.Replicas;

namespace Custodian.Server.Log;

/// <summary>A witness that this server asks: a peer, or a public one.</summary>
/// <param name="Name">Its name for the log.</param>
/// <param name="Peer">The peer; null for a public witness.</param>
/// <param name="Keys">Returns the keys with which it may cosign now.</param>
internal sealed record AskedWitness(string Name, NodeId? Peer, WitnessClient Client, Func<IEnumerable<NoteKey>> Keys)
{
    /// <summary>The shortest pause between two turns; see <see cref="WitnessPace"/>. Default none.</summary>
    internal TimeSpan Interval { get; init; }
}

/// <summary>
/// Asks one witness to cosign this server's log: each new checkpoint, and every 3 s the newest one again if the log does not grow. So the
/// server notices within seconds if somebody puts an older database in place. Until the check at the start has passed, the loop only asks a
/// peer for the newest checkpoint that the peer holds. Every replica makes that check, but only the leader offers checkpoints. A public
/// witness is asked less often: see <see cref="WitnessPace"/>.
/// </summary>
internal sealed class WitnessLoop(
    AskedWitness witness,
    OwnLog log,
    CheckpointLoop checkpoints,
    Cosignatures cosignatures,
    OwnCheckpointProof self,
    ILogSigner signer,
    Leadership leadership,
    TimeProvider time,
    ILogger logger
)
{
    /// <summary>How many lines of an answer the server reads.</summary>
    private const int MostLines = 100;

    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan Repeat = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan BeforeWarning = TimeSpan.FromMinutes(1);

    /// <summary>How often the server asks a peer whether it knows a new key.</summary>
    private static readonly TimeSpan KeyInterval = TimeSpan.FromSeconds(10);

    private readonly WitnessPace _pace = new(witness.Interval, time);

    /// <summary>The log that the witness holds, and its size. The next proof starts from there.</summary>
    private (string Origin, long Size) _held = ("", 0);
    private (string Text, long At)? _cosigned;
    private long _fineAt = time.GetTimestamp();
    private bool _isReported;

    /// <summary>The version of the newest key that the peer has accepted, and the time of the last question about a newer one.</summary>
    private uint _knownKey;
    private long? _keyAskedAt;

    /// <summary>Runs until it is cancelled.</summary>
    internal async Task RunAsync(CancellationToken stop)
    {
        using var timer = new PeriodicTimer(Tick, time);
        do
        {
            try
            {
                if (!_pace.IsDue || (log.Standing.IsChecked && !log.MayBeOffered))
                {
                    continue;
                }

                Report(await TurnAsync(stop));
            }
            catch (LogSigningException failure) when (!log.Standing.IsChecked && failure.Problem is not null)
            {
                // Until the start check has passed, nothing else signs that could report it.
                Report(failure.Problem);
            }
            catch (Exception failure) when (failure is LogSigningException or StorageException)
            {
                // Other parts of the server report these failures. The next turn tries again.
            }
            catch (Exception unforeseen) when (!stop.IsCancellationRequested)
            {
                // No answer of a witness may end this loop, or fill the server's log.
                Report($"asking it failed in an unforeseen way, {unforeseen.GetType().Name}: {unforeseen.Message}");
            }
        } while (await timer.WaitForNextTickAsync(stop));
    }

    /// <summary>
    /// Sends the requests that are due. Returns the reason why the witness does not cosign; null if it cosigns, or if nothing was due.
    /// </summary>
    private async Task<string?> TurnAsync(CancellationToken stop)
    {
        if (!log.Standing.IsChecked)
        {
            return witness.Peer is null || await AskAsync(stop) ? null : "it does not say what it holds of this server's log";
        }

        if (
            !leadership.IsLeader
            || cosignatures.Choose(checkpoints.Newest) is not { } target
            || (_cosigned is { } last && IsEnough(last, target))
        )
        {
            return null;
        }

        _pace.NoteAsked();
        string? problem = await OfferAsync(target, stop);

        // If the witness holds another state than expected, the first request has found out which. The second one sends the proof from
        // there.
        problem = problem == Conflict ? await OfferAsync(target, stop) : problem;
        if (witness.Peer is { } peer && target.Signed is { } signed && _cosigned?.Text == target.Checkpoint.Text)
        {
            await AskForKeyAsync(peer, target.Checkpoint, signed, stop);
        }

        return problem;
    }

    private const string Conflict = "it holds another state of this server's log";

    private bool IsEnough((string Text, long At) last, SignedTree target) =>
        last.Text == target.Checkpoint.Text && time.GetElapsedTime(last.At) < Repeat;

    private async Task<string?> OfferAsync(SignedTree target, CancellationToken stop)
    {
        Checkpoint checkpoint = target.Checkpoint;
        long old = _held.Origin == checkpoint.Origin ? _held.Size : 0;
        if (old > checkpoint.Size)
        {
            // This server signed the witness's checkpoint just before a crash, and lost it. Wait until the log has grown to that size
            // again.
            return null;
        }

        IReadOnlyList<byte[]> proof = await target.Tree.ProveConsistencyAsync(old, checkpoint.Size, stop);
        byte[] body = new WitnessRequest(old, [.. proof], target.Note, checkpoint).Encode();
        if (await witness.Client.PostAsync(WitnessRequests.Add, body, stop) is not { } reply)
        {
            return "it does not answer";
        }

        switch (reply.Status)
        {
            case StatusCodes.Status200OK:
                return Take(target, reply.Text);
            case StatusCodes.Status409Conflict or StatusCodes.Status422UnprocessableEntity:
                return witness.Peer is null ? TakeSize(checkpoint, reply.Text)
                    : await AskAsync(stop) ? Conflict
                    : "it does not show what it holds of this server's log";
            default:
                return string.Create(
                    CultureInfo.InvariantCulture,
                    $"it refuses with status {reply.Status} '{StartOf(reply.Text)}'; its operator may lack this server's name or keys"
                );
        }
    }

    /// <summary>
    /// Returns the start of an answer for a log line. The witness wrote the answer, so only printable characters are kept.
    /// </summary>
    private static string StartOf(string answer) => string.Concat(answer.TakeWhile(c => c is >= ' ' and <= '~').Take(100));

    /// <summary>
    /// Finds out whether a peer knows the newest key: sends the checkpoint that the peer holds again, signed by the newest key alone. The
    /// peer keeps the copy that the older keys have signed too. If this server is restored to a time before the newest key, it can
    /// recognise only that copy as its own.
    /// </summary>
    private async Task AskForKeyAsync(NodeId peer, Checkpoint held, SignedText signed, CancellationToken stop)
    {
        if (signed.KeyVersion == _knownKey || (_keyAskedAt is { } last && time.GetElapsedTime(last) < KeyInterval))
        {
            return;
        }

        _keyAskedAt = time.GetTimestamp();
        byte[] body = new WitnessRequest(held.Size, [], signed.ByNewest, held).Encode();
        WitnessReply? reply = await witness.Client.PostAsync(WitnessRequests.Add, body, stop);
        if (reply?.Status == StatusCodes.Status200OK && FindCosignature(held.Text, reply.Text) is not null)
        {
            await signer.NoteAcceptedAsync(peer, signed.KeyVersion, stop);
            _knownKey = signed.KeyVersion;
        }
    }

    private NoteSignature? FindCosignature(string text, string answer)
    {
        ImmutableArray<NoteKey> keys = [.. witness.Keys()];
        return answer
            .Split('\n')
            .Take(MostLines)
            .Select(NoteSignature.Parse)
            .FirstOrDefault(line => line is not null && keys.Any(key => key.CosignedAt(new SignedNote(text, [line])) is not null));
    }

    private string? Take(SignedTree target, string answer)
    {
        if (FindCosignature(target.Checkpoint.Text, answer) is not { } line)
        {
            return "its cosignature does not verify; its log keys may be outdated";
        }

        _held = (target.Checkpoint.Origin, target.Checkpoint.Size);
        _cosigned = (target.Checkpoint.Text, time.GetTimestamp());
        _pace.NoteCosigned();
        cosignatures.Add(target, line, witness.Peer is not null);
        return null;
    }

    /// <summary>Asks a peer for the newest checkpoint that it holds of this server. Returns whether the peer answered.</summary>
    private async Task<bool> AskAsync(CancellationToken stop)
    {
        byte[] body = Encoding.UTF8.GetBytes((await self.MakeAsync(stop)).ToString());
        PeerCheckState asked = await log.PrepareQuestionAsync(stop);
        WitnessReply? reply = await witness.Client.PostAsync(WitnessRequests.Newest, body, stop);
        Checkpoint? shown = reply?.Status == StatusCodes.Status200OK ? await self.ReadAsync(reply.Text, stop) : null;
        if (shown is null && reply is not { Status: StatusCodes.Status404NotFound, Text: WitnessRequests.HoldsNothing })
        {
            return false;
        }

        bool contains = await log.HearAsync(witness.Peer!.Value, shown, asked, stop);
        _held = shown is not null && contains ? (shown.Origin, shown.Size) : ("", 0);
        return true;
    }

    /// <summary>
    /// Reads the size that a public witness holds. The size is not signed, so it only serves as the start of the next proof.
    /// </summary>
    private string TakeSize(Checkpoint checkpoint, string answer)
    {
        bool isSize = long.TryParse(answer.AsSpan().TrimEnd('\n'), NumberStyles.None, CultureInfo.InvariantCulture, out long size);
        _held = isSize && size <= checkpoint.Size ? (checkpoint.Origin, size) : ("", 0);
        return Conflict;
    }

    private void Report(string? problem)
    {
        if (problem is null)
        {
            if (_isReported)
            {
                LogLines.CosignedAgain(logger, witness.Name);
            }

            (_fineAt, _isReported) = (time.GetTimestamp(), false);
        }
        else if (!_isReported && time.GetElapsedTime(_fineAt) >= BeforeWarning)
        {
            LogLines.NotCosigned(logger, witness.Name, witness.Client.Failure is { } cause ? $"{problem}: {cause}" : problem);
            _isReported = true;
        }
    }
}
