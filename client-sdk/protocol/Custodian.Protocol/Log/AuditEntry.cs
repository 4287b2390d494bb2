namespace Custodian.Protocol.Log;

/// <summary>The fields since version 2: the call that caused an entry, and the entry of the same account before it.</summary>
/// <param name="Blinded">H(blinded) of the attempt, 32 bytes, or empty.</param>
/// <param name="Login">SHA-256 of the access token without its signature, 32 bytes. Empty for what the node or its operator did.</param>
/// <param name="Previous">The number of the account's entry before this one; 0 for the first.</param>
/// <param name="PreviousLeaf">The leaf of that entry, 32 bytes; empty for the first.</param>
internal sealed record AuditLinks(
    ReadOnlyMemory<byte> Blinded,
    ReadOnlyMemory<byte> Login,
    ulong Previous,
    ReadOnlyMemory<byte> PreviousLeaf
);

/// <summary>One entry of a node's audit log. docs/spec/audit-log.md has its bytes.</summary>
/// <param name="Node">The node that wrote it.</param>
/// <param name="Ms">The time, in Unix milliseconds of the node's clock.</param>
/// <param name="Event">The event.</param>
/// <param name="AccountRow">The name of the account's row, 32 bytes; zeros if the event is about no account.</param>
/// <param name="RowMac">The MAC of the account's row after the event, 32 bytes.</param>
/// <param name="Random">16 random bytes, so that nobody finds an entry by its hash.</param>
/// <param name="Links">Null in an entry of version 1.</param>
internal sealed record AuditEntry(
    NodeId Node,
    long Ms,
    AuditEvent Event,
    ReadOnlyMemory<byte> AccountRow,
    ReadOnlyMemory<byte> RowMac,
    ReadOnlyMemory<byte> Random,
    AuditLinks? Links
)
{
    /// <summary>Length of <see cref="Random"/> in bytes.</summary>
    internal const int RandomSize = 16;

    private const byte Unlinked = 1;
    private const byte Linked = 2;
    private const int DigestSize = SHA256.HashSizeInBytes;

    /// <summary>The entry that begins an epoch.</summary>
    /// <param name="node">The node.</param>
    /// <param name="ms">The time.</param>
    /// <param name="random">16 random bytes.</param>
    /// <param name="before">SHA-256 of the last checkpoint known of the log before; empty if there is none.</param>
    /// <param name="awaitsAcceptance">Whether the operator has yet to accept what the database has forgotten.</param>
    internal static AuditEntry Continuation(
        NodeId node,
        long ms,
        ReadOnlyMemory<byte> random,
        ReadOnlyMemory<byte> before,
        bool awaitsAcceptance = false
    ) =>
        new(
            node,
            ms,
            new AuditEvent(AuditKind.LogContinued, default, 0, null, awaitsAcceptance ? 1u : 0),
            new byte[DigestSize],
            new byte[DigestSize],
            random,
            new AuditLinks(default, before, 0, default)
        );

    /// <summary>Whether this entry began an epoch in which the operator has yet to accept what the database has forgotten.</summary>
    internal bool AwaitsAcceptance => Event is { Kind: AuditKind.LogContinued, AttemptsUsed: > 0 };

    internal byte[] Encode()
    {
        LengthPrefixed bytes = new LengthPrefixed()
            .U8(Links is null ? Unlinked : Linked)
            .Lp(Node.Value)
            .U64(unchecked((ulong)Ms))
            .U8((byte)Event.Kind)
            .Lp(AccountRow.Span)
            .Lp(Event.Record.ToArray())
            .U64(Event.Generation)
            .Lp(Event.Attempt?.ToArray() ?? [])
            .U32(Event.AttemptsUsed);
        if (Links is { } links)
        {
            bytes.Lp(links.Blinded.Span).Lp(links.Login.Span).U64(links.Previous).Lp(links.PreviousLeaf.Span);
        }

        return bytes.Lp(RowMac.Span).Raw(Random.Span).ToArray();
    }

    /// <summary>Reads an entry. False for bytes that <see cref="Encode"/> does not make; no bytes make this throw.</summary>
    internal static bool TryParse(ReadOnlyMemory<byte> bytes, [NotNullWhen(true)] out AuditEntry? entry)
    {
        var fields = new EntryFields(bytes);
        byte version = fields.U8();
        bool isNode = NodeId.TryParse(fields.Ascii(), out NodeId node);
        long ms = unchecked((long)fields.U64());
        var kind = (AuditKind)fields.U8();
        ReadOnlyMemory<byte> row = fields.Lp(DigestSize);
        bool isRecord = RecordId.TryRead(fields.Lp(RecordId.Size).Span, out RecordId record);
        ulong generation = fields.U64();
        AttemptId? attempt = AttemptId.TryRead(fields.Lp(0, AttemptId.Size).Span, out AttemptId read) ? read : null;
        uint used = fields.U32();
        AuditLinks? links =
            version == Linked
                ? new AuditLinks(fields.Lp(0, DigestSize), fields.Lp(0, DigestSize), fields.U64(), fields.Lp(0, DigestSize))
                : null;
        ReadOnlyMemory<byte> mac = fields.Lp(DigestSize);
        ReadOnlyMemory<byte> random = fields.Take(RandomSize);
        bool isWhole =
            version is Unlinked or Linked
            && isNode
            && isRecord
            && Enum.IsDefined(kind)
            && (links is null || links.PreviousLeaf.IsEmpty == (links.Previous == 0))
            && fields.EndedWell;
        entry = isWhole ? new AuditEntry(node, ms, new AuditEvent(kind, record, generation, attempt, used), row, mac, random, links) : null;
        return entry is not null;
    }
}
