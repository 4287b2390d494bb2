using System.Text;

namespace Custodian.Node.Witnessing;

/// <summary>A checkpoint that a witness holds of a peer's log.</summary>
/// <param name="Note">The same with its signatures.</param>
internal sealed record HeldCheckpoint(Checkpoint Checkpoint, string Note)
{
    private (long Epoch, long Size) Place => (LogOrigin.Parse(Checkpoint.Origin)?.Epoch ?? -1, Checkpoint.Size);

    /// <summary>Null if there is no note, or if it is no checkpoint.</summary>
    internal static HeldCheckpoint? Parse(string? stored) =>
        stored is not null
        && SignedNote.TryParse(Encoding.UTF8.GetBytes(stored), out SignedNote? note)
        && Checkpoint.TryParse(note.Text, out Checkpoint? checkpoint)
            ? new HeldCheckpoint(checkpoint, stored)
            : null;

    /// <summary>Whether this one is of a later epoch, or longer in the same epoch.</summary>
    internal bool IsAfter(HeldCheckpoint? other) => other is null || Place.CompareTo(other.Place) > 0;
}
