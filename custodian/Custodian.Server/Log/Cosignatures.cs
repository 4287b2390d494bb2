using System.Collections.Immutable;

namespace Custodian.Server.Log;

/// <summary>
/// Collects the witnesses' cosignatures. The server asks all witnesses for the same checkpoint until a majority of the peers has cosigned
/// it. Otherwise, fast and slow witnesses might never sign the same one. Thread-safe.
/// </summary>
/// <param name="majority">How many peers make a checkpoint safe; 0 if there are none.</param>
internal sealed class Cosignatures(int majority, TimeProvider time)
{
    /// <summary>
    /// After this time, the server asks the witnesses for a newer checkpoint, even if no majority has cosigned the last one.
    /// </summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    /// <summary>The server shows a safe checkpoint in place of the newest one if it is at most this much older.</summary>
    private static readonly TimeSpan MostBehind = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, long> _confirmed = [];
    private readonly Dictionary<string, SignedNote> _public = [];
    private ImmutableSortedDictionary<string, NoteSignature> _lines = ImmutableSortedDictionary<string, NoteSignature>.Empty;
    private SignedTree? _target;
    private SignedTree? _safe;
    private long _since;

    /// <summary>The age of the last confirmation that the store knows of, and when it had this age.</summary>
    private (TimeSpan Age, long At) _stored = (TimeSpan.Zero, time.GetTimestamp());

    /// <summary>The newest checkpoint that a majority of the peers cosigned, with all cosignatures; null if there is none.</summary>
    internal SignedTree? Safe
    {
        get
        {
            lock (_lock)
            {
                return _safe;
            }
        }
    }

    /// <summary>The time since a majority of the peers last confirmed the log.</summary>
    internal TimeSpan Age
    {
        get
        {
            lock (_lock)
            {
                long[] newest = [.. _confirmed.Values.OrderDescending().Take(majority)];
                return newest.Length == majority && majority > 0
                    ? time.GetElapsedTime(newest[^1])
                    : _stored.Age + time.GetElapsedTime(_stored.At);
            }
        }
    }

    /// <summary>
    /// The newest safe checkpoint if it is recent enough, else the newest signed one. A safe checkpoint of a database that was there before
    /// does not count. Without peers, no older one counts: a public witness cosigns the next one only after its interval.
    /// </summary>
    internal SignedTree Best(SignedTree newest) =>
        Safe is { } safe
        && safe.Tree == newest.Tree
        && safe.Checkpoint.Origin == newest.Checkpoint.Origin
        && (
            majority > 0
                ? time.GetElapsedTime(safe.SignedAt, newest.SignedAt) <= MostBehind
                : safe.Checkpoint.Text == newest.Checkpoint.Text
        )
            ? safe
            : newest;

    /// <summary>The newest checkpoint that the public witness of this name cosigned, with its line; null if there is none.</summary>
    internal SignedNote? OfPublic(string witness)
    {
        lock (_lock)
        {
            return _public.GetValueOrDefault(witness);
        }
    }

    /// <summary>Takes the age of the last confirmation from the store. So restarts do not hide that nobody confirms the log.</summary>
    /// <param name="at">When it had this age, as a timestamp of the server's clock.</param>
    internal void NoteStored(TimeSpan age, long at)
    {
        lock (_lock)
        {
            _stored = (age, at);
        }
    }

    /// <summary>Forgets the cosignatures, because another replica leads. They would be outdated when this one leads again.</summary>
    internal void Clear()
    {
        lock (_lock)
        {
            (_target, _safe) = (null, null);
            _confirmed.Clear();
            _public.Clear();
        }
    }

    /// <summary>The checkpoint to ask for now.</summary>
    /// <param name="newest">The newest that the server has signed; null if there is none.</param>
    internal SignedTree? Choose(SignedTree? newest)
    {
        lock (_lock)
        {
            bool isNext =
                newest is not null
                && newest.Checkpoint.Text != _target?.Checkpoint.Text
                && (
                    _target is null
                    || _target.Checkpoint.Origin != newest.Checkpoint.Origin
                    || _safe?.Checkpoint == _target.Checkpoint
                    || majority == 0
                    || time.GetElapsedTime(_since) >= Patience
                );
            if (isNext)
            {
                (_target, _since) = (newest, time.GetTimestamp());
                _lines = _lines.Clear();
            }

            return _target;
        }
    }

    /// <summary>Takes a cosignature that was verified.</summary>
    /// <param name="signed">The checkpoint that the witness was asked for.</param>
    /// <param name="isPeer">Whether the witness counts for the majority.</param>
    internal void Add(SignedTree signed, NoteSignature line, bool isPeer)
    {
        lock (_lock)
        {
            if (isPeer)
            {
                _confirmed[line.Name] = time.GetTimestamp();
            }
            else
            {
                _public[line.Name] = signed.Note with { Signatures = [.. signed.Note.Signatures, line] };
            }

            if (!ReferenceEquals(signed, _target))
            {
                return;
            }

            _lines = _lines.SetItem(line.Name, line);
            if (_lines.Keys.Count(_confirmed.ContainsKey) >= majority)
            {
                _safe = signed with { Note = signed.Note with { Signatures = [.. signed.Note.Signatures, .. _lines.Values] } };
            }
        }
    }
}
