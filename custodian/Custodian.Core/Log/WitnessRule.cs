namespace Custodian.Core.Log;

/// <summary>A witness's answer to a validly signed checkpoint.</summary>
internal enum WitnessAnswer
{
    /// <summary>The checkpoint continues the one that the witness holds. It is cosigned once it is durable.</summary>
    Cosign,

    /// <summary>
    /// The request does not start at the checkpoint that the witness holds, or has another root for its size (status 409).
    /// </summary>
    Conflict,

    /// <summary>The proof does not show that the checkpoint continues that one (status 422).</summary>
    Unproven,

    /// <summary>The checkpoint is of an epoch that is more than a day ahead of the witness's clock.</summary>
    TooEarly,
}

/// <summary>The decision of a witness about a validly signed checkpoint.</summary>
/// <param name="HeldSize">The size that the next request must start from.</param>
internal sealed record WitnessDecision(WitnessAnswer Answer, long HeldSize)
{
    /// <summary>Whether the checkpoint replaces the one that is held.</summary>
    internal bool IsNew { get; init; }

    /// <summary>Whether the node began another epoch, as after a restored backup.</summary>
    internal bool IsNewEpoch { get; init; }

    /// <summary>Whether the held checkpoint and this one have the same origin and size, but different roots.</summary>
    internal bool IsFork { get; init; }
}

/// <summary>
/// The rule of a witness (C2SP tlog-witness). For each node it holds one checkpoint: the newest of the newest epoch. A request that it
/// refuses changes nothing.
/// </summary>
internal static class WitnessRule
{
    private static readonly TimeSpan MostAhead = TimeSpan.FromDays(1);

    /// <summary>Decides about a checkpoint that one of the node's audit keys signed.</summary>
    /// <param name="held">The checkpoint that the witness holds of the node; null if there is none.</param>
    /// <param name="old">The size that the proof starts from; at most that of the checkpoint.</param>
    internal static WitnessDecision Decide(Checkpoint? held, Checkpoint offered, long old, IReadOnlyList<byte[]> proof, long nowMs)
    {
        (long epoch, long heldEpoch) = (EpochOf(offered), held is null ? -1 : EpochOf(held));
        if (epoch < heldEpoch)
        {
            return new WitnessDecision(WitnessAnswer.Conflict, held!.Size);
        }

        if (epoch > heldEpoch)
        {
            return epoch > nowMs + (long)MostAhead.TotalMilliseconds ? new WitnessDecision(WitnessAnswer.TooEarly, 0)
                : old > 0 ? new WitnessDecision(WitnessAnswer.Conflict, 0)
                : proof.Count > 0 ? new WitnessDecision(WitnessAnswer.Unproven, 0)
                : new WitnessDecision(WitnessAnswer.Cosign, offered.Size) { IsNew = true, IsNewEpoch = held is not null };
        }

        bool isFork = offered.Size == held!.Size && !offered.Root.Span.SequenceEqual(held.Root.Span);
        return old != held.Size || isFork ? new WitnessDecision(WitnessAnswer.Conflict, held.Size) { IsFork = isFork }
            : !LogTree.IsConsistent(old, held.Root.Span, offered.Size, offered.Root.Span, proof)
                ? new WitnessDecision(WitnessAnswer.Unproven, held.Size)
            : new WitnessDecision(WitnessAnswer.Cosign, offered.Size) { IsNew = offered.Size > held.Size };
    }

    private static long EpochOf(Checkpoint checkpoint) => LogOrigin.Parse(checkpoint.Origin)!.Value.Epoch;
}
