using System.Text;

namespace Custodian.Protocol.Log;

/// <summary>One entry of a log and its place.</summary>
internal sealed record PlacedEntry(ulong Index, ReadOnlyMemory<byte> Bytes);

/// <summary>
/// The answer of a node or a vault about one account: the entries, and the proof that they are in its log and complete.
/// </summary>
/// <param name="Node">The node or the vault.</param>
/// <param name="Account">The account.</param>
/// <param name="Entries">The entries, newest first.</param>
/// <param name="Proof">Shows that the newest entry is in the checkpoint.</param>
/// <param name="Checkpoint">The signed checkpoint.</param>
/// <param name="Statement">The node's signature under <see cref="HistoryStatement"/>.</param>
internal sealed record AccountLog(
    NodeId Node,
    AccountId Account,
    ImmutableArray<PlacedEntry> Entries,
    ImmutableArray<byte[]> Proof,
    string Checkpoint,
    ReadOnlyMemory<byte> Statement
)
{
    /// <summary>
    /// Checks everything that can be checked: the checkpoint, the place of the newest entry, the chain from each entry to the one before
    /// it, and the node's statement that these are all.
    /// </summary>
    /// <param name="keys">The node's log keys; empty if they are not known. Then no signature is checked.</param>
    /// <param name="entries">The entries that were read, newest first.</param>
    /// <param name="fault">The fault.</param>
    internal bool TryRead(
        IReadOnlyCollection<NoteKey> keys,
        [NotNullWhen(true)] out ImmutableArray<AuditEntry>? entries,
        [NotNullWhen(false)] out string? fault
    )
    {
        ImmutableArray<AuditEntry>? read = ReadEntries();
        fault = read is not { } known
            ? "an entry is not one of this account"
            : FaultOf(known.IsEmpty ? [] : known[0].AccountRow.Span, keys)
                ?? (IsLinked(known) ? null : "an entry is missing or was exchanged");
        entries = fault is null ? read : null;
        return fault is null;
    }

    /// <summary>
    /// Checks the signed checkpoint, that the log contains the newest entry, and the server's statement that there is no newer one. Does
    /// not read the entries. Null if all is in order.
    /// </summary>
    /// <param name="row">The account's name in its entries; empty if there are none.</param>
    /// <param name="keys">See <see cref="TryRead"/>.</param>
    internal string? FaultOf(ReadOnlySpan<byte> row, IReadOnlyCollection<NoteKey> keys)
    {
        if (
            !SignedNote.TryParse(Encoding.UTF8.GetBytes(Checkpoint), out SignedNote? note)
            || !Log.Checkpoint.TryParse(note.Text, out Checkpoint? log)
        )
        {
            return "its checkpoint cannot be read";
        }

        return !log.Origin.StartsWith($"{Node}/log/", StringComparison.Ordinal) ? "its checkpoint is of another log"
            : keys.Count > 0 && !keys.Any(key => key.Type == NoteKeyType.Ecdsa && key.HasSigned(note))
                ? "its checkpoint is not signed by its key"
            : !IsIncluded(log) ? "its newest entry is not in its log"
            : keys.Count > 0 && !IsStated(row, note.Text, keys) ? "it does not sign that these are all entries"
            : null;
    }

    /// <summary>Whether the entries prove that none is missing between them.</summary>
    internal static bool IsChained(ImmutableArray<AuditEntry> entries) => entries.All(entry => entry.Links is not null);

    /// <summary>Whether the log has older entries of the account than these. Entries of version 1 do not tell.</summary>
    internal static bool IsCutOff(ImmutableArray<AuditEntry> entries) => !entries.IsEmpty && entries[^1].Links is { Previous: > 0 };

    private ImmutableArray<AuditEntry>? ReadEntries()
    {
        var entries = ImmutableArray.CreateBuilder<AuditEntry>(Entries.Length);
        foreach (PlacedEntry placed in Entries)
        {
            if (!AuditEntry.TryParse(placed.Bytes, out AuditEntry? entry) || entry.Node != Node || !IsOfOne(entries, entry))
            {
                return null;
            }

            entries.Add(entry);
        }

        return entries.MoveToImmutable();
    }

    private static bool IsOfOne(ImmutableArray<AuditEntry>.Builder entries, AuditEntry entry) =>
        entry.Event.Kind != AuditKind.LogContinued
        && (entries.Count == 0 || entries[0].AccountRow.Span.SequenceEqual(entry.AccountRow.Span));

    private bool IsIncluded(Checkpoint log) =>
        Entries.IsEmpty
        || (
            Entries[0].Index < (ulong)log.Size
            && LogTree.IsIncluded(LogTree.Leaf(Entries[0].Bytes.Span), (long)Entries[0].Index, log.Size, Proof, log.Root.Span)
        );

    /// <summary>Whether each entry names the one after it in the list as the account's former one.</summary>
    private bool IsLinked(ImmutableArray<AuditEntry> entries)
    {
        for (int i = 0; i + 1 < entries.Length; i++)
        {
            PlacedEntry before = Entries[i + 1];

            // An entry without a link can follow only others without one.
            bool isLinked = entries[i].Links is { } links
                ? links.Previous > 0
                    && links.Previous - 1 == before.Index
                    && links.PreviousLeaf.Span.SequenceEqual(LogTree.Leaf(before.Bytes.Span))
                : entries[i + 1].Links is null;
            if (!isLinked || before.Index >= Entries[i].Index)
            {
                return false;
            }
        }

        return true;
    }

    private bool IsStated(ReadOnlySpan<byte> row, string checkpoint, IReadOnlyCollection<NoteKey> keys)
    {
        byte[] leaf = Entries.IsEmpty ? [] : LogTree.Leaf(Entries[0].Bytes.Span);
        byte[] message = HistoryStatement.Message(Node, Account, row, checkpoint, Entries.IsEmpty ? 0 : Entries[0].Index + 1, leaf);
        return keys.Any(key => key.HasSignedMessage(message, Statement.Span));
    }
}
