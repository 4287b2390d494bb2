using System.Globalization;
using System.Text;

namespace Custodian.Client;

/// <summary>The main facts from a record's header. None of them is secret.</summary>
/// <param name="Id">The record's name.</param>
/// <param name="Generation">1 for the user's first record, higher for each next.</param>
/// <param name="Created">The creation time, by the clock of the device that made it; null if that is no valid date.</param>
/// <param name="Threshold">The number of nodes that are needed to recover it.</param>
/// <param name="MaxAttempts">The number of wrong secrets in a row that it allows.</param>
/// <param name="Participants">The nodes that have a share of it.</param>
public sealed record RecordSummary(
    RecordId Id,
    ulong Generation,
    DateTimeOffset? Created,
    int Threshold,
    int MaxAttempts,
    ImmutableArray<NodeId> Participants
)
{
    /// <summary>Whether all values are equal, with the same nodes in the same order.</summary>
    public bool Equals(RecordSummary? other) =>
        other is not null
        && (Id, Generation, Created, Threshold, MaxAttempts)
            == (other.Id, other.Generation, other.Created, other.Threshold, other.MaxAttempts)
        && Participants.AsSpan().SequenceEqual(other.Participants.AsSpan());

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Id, Generation);

    internal static RecordSummary Of(Header header) =>
        new(
            header.RecordId,
            header.Generation,
            header.CreatedUnixMs is >= 0 and < 253_402_300_800_000 ? DateTimeOffset.FromUnixTimeMilliseconds(header.CreatedUnixMs) : null,
            header.Threshold,
            header.MaxAttempts,
            [.. header.Participants.Select(p => p.Node)]
        );

    /// <summary>The members of the record's text, nodes by name.</summary>
    private bool PrintMembers(StringBuilder text)
    {
        string nodes = string.Join(", ", Participants.IsDefault ? [] : Participants);
        text.Append(
            CultureInfo.InvariantCulture,
            $"{nameof(Id)} = {Id}, {nameof(Generation)} = {Generation}, {nameof(Created)} = {Created:u}, "
        );
        text.Append(CultureInfo.InvariantCulture, $"{nameof(Threshold)} = {Threshold}, {nameof(MaxAttempts)} = {MaxAttempts}, ");
        text.Append(CultureInfo.InvariantCulture, $"{nameof(Participants)} = [{nodes}]");
        return true;
    }
}

/// <summary>When a secret can be tried at a record.</summary>
/// <param name="Record">The record.</param>
/// <param name="AttemptsLeft">How many attempts are left, as the threshold-th highest count over its nodes says.</param>
/// <param name="Delay">How long the next attempt has to wait; zero for not at all, null if too few of the nodes that answered have one
/// left.</param>
/// <param name="IsExhausted">Whether too few nodes can have an attempt left, even if those that did not answer have one.</param>
public sealed record RecordAttempts(RecordSummary Record, int AttemptsLeft, TimeSpan? Delay, bool IsExhausted)
{
    /// <summary>
    /// How many more attempts follow those that are left, one a day. It is 0 unless custodians have restored a backup. While it is above 0,
    /// a wrong secret can cost a day, but does not lock the key.
    /// </summary>
    public int AttemptsLater { get; init; }

    /// <summary>Whether attempts are left, and too few nodes can evaluate one now. A recovery then spends none.</summary>
    public bool IsUnavailable { get; init; }
}

/// <summary>The live states of a record (protocol.md section 11).</summary>
public enum RecordState
{
    /// <summary>Stored, not yet in effect everywhere.</summary>
    Pending = 1,

    /// <summary>In effect.</summary>
    Active = 2,

    /// <summary>Replaced, and kept until enough nodes have the new record.</summary>
    Superseded = 3,
}

/// <summary>A record as one node shows it.</summary>
/// <param name="Record">The record.</param>
/// <param name="State">Its state at that node.</param>
/// <param name="AttemptsLeft">How many attempts are left at that node.</param>
/// <param name="Delay">How long the next attempt has to wait at that node; zero for not at all.</param>
public sealed record RecordAtNode(RecordSummary Record, RecordState State, int AttemptsLeft, TimeSpan Delay)
{
    /// <summary>Whether that node cannot evaluate a secret now, as when its HSM is away.</summary>
    public bool IsUnavailable { get; init; }
}
