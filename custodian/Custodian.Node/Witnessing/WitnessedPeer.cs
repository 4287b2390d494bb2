namespace Custodian.Node.Witnessing;

/// <summary>A peer's log, as far as this witness knows it. Take <see cref="Gate"/> before you change it.</summary>
internal sealed class WitnessedPeer
{
    private readonly Lock _lock = new();

    /// <summary>The longest log that the peer has shown without a proof, and since when it has proven none so long.</summary>
    private (long Size, long Since)? _unproven;
    private bool _isReported;

    internal SemaphoreSlim Gate { get; } = new(1);

    /// <summary>Whether the fields below were read from the store.</summary>
    internal bool IsRead { get; set; }

    /// <summary>The checkpoint that is held; null if there is none.</summary>
    internal Checkpoint? Held { get; private set; }

    /// <summary>The same with its signatures.</summary>
    internal string? Note { get; private set; }

    /// <summary>The last origin of which a fork was reported.</summary>
    internal string? ForkedOrigin { get; set; }

    /// <summary>Replaces the checkpoint that is held. In a new epoch the peer owes no proof for the one before.</summary>
    /// <param name="note">The same with its signatures.</param>
    internal void Hold(Checkpoint checkpoint, string note)
    {
        lock (_lock)
        {
            if (checkpoint.Origin != Held?.Origin)
            {
                (_unproven, _isReported) = (null, false);
            }

            (Held, Note) = (checkpoint, note);
        }
    }

    /// <summary>
    /// Notes whether the peer has proven that a log continues the one that is held. A log of another epoch needs no proof: anybody can send
    /// an old checkpoint.
    /// </summary>
    /// <param name="shown">A checkpoint of that log.</param>
    internal void NoteProof(bool isProven, Checkpoint shown, long now)
    {
        lock (_lock)
        {
            if (shown.Origin != Held?.Origin)
            {
                return;
            }

            if (isProven && shown.Size >= _unproven?.Size)
            {
                (_unproven, _isReported) = (null, false);
            }
            else if (!isProven && shown.Size > Held.Size)
            {
                _unproven = (Math.Max(shown.Size, _unproven?.Size ?? 0), _unproven?.Since ?? now);
            }
        }
    }

    /// <summary>Whether the peer owes a proof since a time that is long ago. True once for each such time.</summary>
    internal bool TakeUnproven(Func<long, bool> isLongAgo)
    {
        lock (_lock)
        {
            bool isDue = !_isReported && _unproven is { } owed && isLongAgo(owed.Since);
            _isReported |= isDue;
            return isDue;
        }
    }
}
