using System.Buffers.Binary;

namespace Custodian.Vault.Protocol;

/// <summary>
/// A reader's place among its events, as a vault writes and reads it. Each reader's events are numbered on their own, so a cursor does not
/// tell how busy others are. Clients do not look inside.
/// </summary>
/// <param name="Epoch">The epoch of the vault's log. The restore of a backup begins a new one.</param>
/// <param name="Number">The number of the last event that the reader has; 0 if it has none.</param>
/// <param name="Event">The id of that event.</param>
internal readonly record struct ReceivedCursor(long Epoch, long Number, UInt128 Event)
{
    /// <summary>The longest time that a call waits for an event.</summary>
    internal static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(30);

    private const int Size = (2 * sizeof(long)) + Identifier16.Size;

    /// <summary>The place before all events.</summary>
    internal static ReceivedCursor Start(long epoch) => new(epoch, Number: 0, Event: 0);

    /// <summary>The place behind an event.</summary>
    internal static ReceivedCursor Behind(long epoch, long number, ReadOnlySpan<byte> id) =>
        new(epoch, number, BinaryPrimitives.ReadUInt128BigEndian(id));

    /// <returns>Null for no bytes.</returns>
    /// <exception cref="VaultFormatException">The bytes are no cursor.</exception>
    internal static ReceivedCursor? Read(ReadOnlySpan<byte> bytes)
    {
        if (bytes.IsEmpty)
        {
            return null;
        }

        return bytes.Length == Size && BinaryPrimitives.ReadInt64BigEndian(bytes[sizeof(long)..]) is >= 0 and var number
            ? Behind(BinaryPrimitives.ReadInt64BigEndian(bytes), number, bytes[^Identifier16.Size..])
            : throw new VaultFormatException("cursor", "empty, or the bytes of an earlier answer");
    }

    /// <summary>
    /// Whether the events behind this place are all that the reader lacks. The epoch alone does not show that: somebody may have put an older
    /// database in place, and a vault without witnesses does not notice.
    /// </summary>
    /// <param name="epoch">The present epoch.</param>
    /// <param name="newest">The number of the reader's newest event.</param>
    /// <param name="id">The id of the event with this place's number; null if the vault does not have it any more.</param>
    internal bool Holds(long epoch, long newest, byte[]? id) =>
        Epoch == epoch && Number <= newest && (id is null || this == Behind(epoch, Number, id));

    internal byte[] ToArray()
    {
        byte[] bytes = new byte[Size];
        BinaryPrimitives.WriteInt64BigEndian(bytes, Epoch);
        BinaryPrimitives.WriteInt64BigEndian(bytes.AsSpan(sizeof(long)), Number);
        BinaryPrimitives.WriteUInt128BigEndian(bytes.AsSpan(^Identifier16.Size), Event);
        return bytes;
    }
}
