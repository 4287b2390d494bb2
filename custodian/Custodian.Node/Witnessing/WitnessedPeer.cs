namespace Custodian.Node.Witnessing;

/// <summary>A peer's log, as far as this process knows it. Take <see cref="Gate"/> before you change it.</summary>
internal sealed class WitnessedPeer
{
    private readonly Lock _lock = new();

    /// <summary>The longest log that the peer has shown without a proof, and since when it has proven none so long.</summary>
    private (long Size, long Since)? _unproven;
    private bool _isReported;

    internal SemaphoreSlim Gate { get; } = new(1);

    /// <summary>The checkpoint that was held after this process last decided; null if there is none. The store may have a later one.</summary>
    internal HeldCheckpoint? Held { get; private set; }

    /// <summary>The last origin of which a fork was reported.</summary>
    internal string? ForkedOrigin { get; set; }

    /// <summary>
    /// Replaces the checkpoint that is held. The peer owes no proof for a log that is no longer than this one, or of another epoch.
    /// </summary>
    internal void Hold(HeldCheckpoint? held)
    {
        lock (_lock)
        {
            if (held?.Checkpoint.Origin != Held?.Checkpoint.Origin || held?.Checkpoint.Size >= _unproven?.Size)
            {
                (_unproven, _isReported) = (null, false);
            }

            Held = held;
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
            if (shown.Origin != Held?.Checkpoint.Origin)
            {
                return;
            }

            if (!isProven && shown.Size > Held.Checkpoint.Size)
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
