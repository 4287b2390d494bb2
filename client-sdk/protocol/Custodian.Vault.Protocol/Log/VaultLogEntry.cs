using Custodian.Protocol.Log;

namespace Custodian.Vault.Protocol;

/// <summary>One entry of a vault's log: version 3 of the entries in docs/spec/audit-log.md.</summary>
/// <param name="Vault">The vault that wrote it.</param>
/// <param name="Ms">The time of the event, in Unix ms of the vault's clock.</param>
/// <param name="Event">The kind of the event.</param>
/// <param name="AccountRow">The name of the account's row, 32 bytes; zeros if the event is about no account.</param>
/// <param name="OtherAccountRow">For a grant, a withdrawal or a read: the name of the other side's row, 32 bytes. Else empty.</param>
/// <param name="Attribute">The item, if the event is about one.</param>
/// <param name="Version">The item's version; 0 if the event is about none. For an act of the operator, see <see cref="Act"/>.</param>
/// <param name="Signed">
/// Hash of the JWS that the event is about: manifest, grant, withdrawal, the reader's request, a slot or its removal. For other events of
/// an owner, the hash of the Change. For the use of a pass, the hash of its public key. Empty if the vault itself acted.
/// </param>
/// <param name="Login">SHA-256 of the access token without its signature, 32 bytes. Empty if the vault or its operator acted.</param>
/// <param name="Previous">The number of the account's entry before this one; 0 for the first.</param>
/// <param name="PreviousLeaf">The leaf of that entry, 32 bytes; empty for the first.</param>
/// <param name="Random">16 random bytes, so that nobody can guess an entry from its hash.</param>
internal sealed record VaultLogEntry(
    VaultId Vault,
    long Ms,
    VaultEvent Event,
    ReadOnlyMemory<byte> AccountRow,
    ReadOnlyMemory<byte> OtherAccountRow,
    AttributeId? Attribute,
    uint Version,
    ReadOnlyMemory<byte> Signed,
    ReadOnlyMemory<byte> Login,
    ulong Previous,
    ReadOnlyMemory<byte> PreviousLeaf,
    ReadOnlyMemory<byte> Random
)
{
    /// <summary>Length of <see cref="Random"/> in bytes.</summary>
    internal const int RandomSize = 16;

    private const byte Format = 3;
    private const int DigestSize = SHA256.HashSizeInBytes;

    /// <summary>Whether it tells of the use of a sheet's pass. Every other reading has another side.</summary>
    internal bool IsByPass => Event == VaultEvent.Read && OtherAccountRow.IsEmpty;

    /// <summary>
    /// What the operator did; null for other entries. Released clients refuse a history with an event that they do not know. So an act
    /// has a known event without an item, and its number in <see cref="Version"/>.
    /// </summary>
    internal OperatorAct? Act =>
        Attribute is null && unchecked((OperatorAct)Version) is var act && Enum.IsDefined(act) && Event == EventOf(act) ? act : null;

    /// <summary>The event of an act's entry.</summary>
    internal static VaultEvent EventOf(OperatorAct act) => act == OperatorAct.Destroyed ? VaultEvent.Deleted : VaultEvent.KeyringChanged;

    internal byte[] Encode() =>
        new LengthPrefixed()
            .U8(Format)
            .Lp(Vault.Value)
            .U64(unchecked((ulong)Ms))
            .U8((byte)Event)
            .Lp(AccountRow.Span)
            .Lp(OtherAccountRow.Span)
            .Lp(Attribute?.ToArray() ?? [])
            .U32(Version)
            .Lp(Signed.Span)
            .Lp(Login.Span)
            .U64(Previous)
            .Lp(PreviousLeaf.Span)
            .Raw(Random.Span)
            .ToArray();

    /// <summary>Reads an entry. Returns false for all bytes that <see cref="Encode"/> cannot produce, and never throws.</summary>
    internal static bool TryParse(ReadOnlyMemory<byte> bytes, [NotNullWhen(true)] out VaultLogEntry? entry)
    {
        var fields = new EntryFields(bytes);
        byte format = fields.U8();
        bool isVault = VaultId.TryParse(fields.Ascii(), out VaultId vault);
        var read = new VaultLogEntry(
            vault,
            unchecked((long)fields.U64()),
            (VaultEvent)fields.U8(),
            fields.Lp(DigestSize),
            fields.Lp(0, DigestSize),
            AttributeId.TryRead(fields.Lp(0, AttributeId.Size).Span, out AttributeId itemId) ? itemId : null,
            fields.U32(),
            fields.Lp(0, DigestSize),
            fields.Lp(0, DigestSize),
            fields.U64(),
            fields.Lp(0, DigestSize),
            fields.Take(RandomSize)
        );
        bool isWhole =
            format == Format
            && isVault
            && Enum.IsDefined(read.Event)
            && read.PreviousLeaf.IsEmpty == (read.Previous == 0)
            && fields.EndedWell;
        entry = isWhole ? read : null;
        return isWhole;
    }
}
