using Custodian.Client.Operations;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Accounts;

/// <summary>A live record as one of its participants shows it.</summary>
internal sealed record ReportedRecord
{
    internal required NodeId Node { get; init; }

    internal required Header Header { get; init; }

    internal required Wire.RecordState State { get; init; }

    internal int AttemptsRemaining { get; init; }

    /// <summary>After a restore: how many attempts follow the remaining ones, one a day.</summary>
    internal int AttemptsLater { get; init; }

    /// <summary>How many of this client's own attempts the node may have counted when it said so.</summary>
    internal int OwnAttempts { get; init; }

    /// <summary>The digests of the attempts since the last Confirm.</summary>
    internal ImmutableArray<ReadOnlyMemory<byte>> Attempts { get; init; } = [];

    /// <summary>Whether a restore added attempts that nobody made.</summary>
    internal bool IsRestored { get; init; }

    /// <summary>How many attempts this device did not make. <see cref="Judged"/> counts them.</summary>
    internal int Foreign { get; init; }

    /// <summary>How long the next attempt has to wait; zero for none.</summary>
    internal TimeSpan Wait { get; init; }

    /// <summary>Whether the node cannot evaluate it now.</summary>
    internal bool IsUnavailable { get; init; }

    /// <summary>Empty when the record replaced none at this node.</summary>
    internal ReadOnlyMemory<byte> ReplaceSignature { get; init; }

    internal RecordId Record => Header.RecordId;

    /// <summary>How many attempts the list has shown to be those of this device, made before the client was built.</summary>
    internal int Explained => Math.Max(0, Used - Foreign - OwnAttempts);

    private int Used => Header.MaxAttempts - AttemptsRemaining;

    /// <summary>The same record with its attempts judged.</summary>
    /// <param name="own">How many attempts of this client the node may have counted.</param>
    /// <param name="isOwn">Whether this device made a listed attempt.</param>
    internal ReportedRecord Judged(int own, Func<ReadOnlyMemory<byte>, bool> isOwn)
    {
        int unlisted = IsRestored ? 0 : Math.Max(0, Used - Attempts.Length);
        return this with { OwnAttempts = own, Foreign = Attempts.Count(a => !isOwn(a)) + unlisted };
    }

    /// <summary>
    /// How many attempts others made, at least, by what the node says later without a list. Attempts that the list has explained, such as
    /// those of this device before the client was built, stay explained.
    /// </summary>
    /// <param name="remaining">How many attempts are left now.</param>
    /// <param name="own">How many attempts of this client the node may have counted by now.</param>
    internal int ForeignLater(int remaining, int own)
    {
        return Math.Max(Foreign, AttemptLedger.Foreign(Header, remaining, own + Explained));
    }

    /// <summary>Whether an attempt made now would be evaluated.</summary>
    internal bool IsFree => IsAble && Wait == TimeSpan.Zero;

    /// <summary>Whether an attempt would be evaluated after the delay.</summary>
    internal bool IsAble => AttemptsRemaining > 0 && !IsUnavailable;
}

/// <summary>One node's view of the account, checked as far as one answer allows.</summary>
/// <param name="Node">The client's own set entry.</param>
/// <param name="Live">The live records.</param>
/// <param name="HighestClaim">The highest generation it claims, tombstones included; 0 for none.</param>
internal sealed record NodeView(NodeId Node, ImmutableArray<ReportedRecord> Live, ulong HighestClaim)
{
    internal ReportedRecord? Find(RecordId record) => Live.FirstOrDefault(s => s.Record == record);

    internal ReportedRecord? InState(Wire.RecordState state) => Live.FirstOrDefault(s => s.State == state);
}
