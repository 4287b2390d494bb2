using System.Buffers.Binary;
using System.Collections.Immutable;

namespace Custodian.Node.Store;

/// <summary>
/// Encodes the two lists that are stored in one column each. The oldest entry is first. They are decoded only
/// after the row's MAC was checked, so an invalid list comes from another program.
/// </summary>
internal static class ListColumns
{
    private const int DigestSize = 32;
    private const int ChargeSize = AttemptId.Size + DigestSize + sizeof(long) + sizeof(ulong) + sizeof(uint);
    private const int TombstoneSize = RecordId.Size + sizeof(ulong) + sizeof(byte);
    private const byte OfSheet = 0x80;

    /// <summary>Each charge as <c>attempt_id || H(blinded) || u64(ms) || u64(sequence) || u32(evaluations)</c>.</summary>
    internal static byte[] Encode(ImmutableArray<Charge> charges)
    {
        byte[] column = new byte[charges.Length * ChargeSize];
        Span<byte> rest = column;
        foreach (Charge charge in charges)
        {
            charge.Attempt.CopyTo(rest);
            rest = rest[AttemptId.Size..];
            charge.BlindedDigest.Span.CopyTo(rest[..DigestSize]);
            rest = rest[DigestSize..];
            BinaryPrimitives.WriteInt64BigEndian(rest, charge.ChargedMs);
            BinaryPrimitives.WriteUInt64BigEndian(rest[8..], charge.Sequence);
            BinaryPrimitives.WriteUInt32BigEndian(rest[16..], charge.Evaluations);
            rest = rest[20..];
        }

        return column;
    }

    /// <exception cref="FormatException">The column has no valid list of charges.</exception>
    internal static ImmutableArray<Charge> DecodeCharges(ReadOnlyMemory<byte> column)
    {
        var charges = ImmutableArray.CreateBuilder<Charge>(Count(column, ChargeSize));
        for (ReadOnlyMemory<byte> rest = column; !rest.IsEmpty; rest = rest[ChargeSize..])
        {
            ReadOnlySpan<byte> numbers = rest.Span[(AttemptId.Size + DigestSize)..];
            charges.Add(
                new Charge(
                    AttemptId.Read(rest.Span[..AttemptId.Size]),
                    rest.Slice(AttemptId.Size, DigestSize),
                    BinaryPrimitives.ReadInt64BigEndian(numbers),
                    BinaryPrimitives.ReadUInt64BigEndian(numbers[8..]),
                    BinaryPrimitives.ReadUInt32BigEndian(numbers[16..])
                )
            );
        }

        return charges.MoveToImmutable();
    }

    /// <summary>
    /// Each tombstone as <c>record_id || u64(generation) || u8(reason)</c>. That of a sheet has <see cref="OfSheet"/> in its reason, and goes
    /// on as <see cref="SheetColumns"/> says.
    /// </summary>
    internal static byte[] Encode(ImmutableArray<Tombstone> tombstones)
    {
        var column = new LengthPrefixed();
        foreach (Tombstone tombstone in tombstones)
        {
            column.Raw(tombstone.Id.ToArray()).U64(tombstone.Generation);
            _ = tombstone.Sheet is { } sheet
                ? column.U8((byte)((byte)tombstone.Reason | OfSheet)).Raw(SheetColumns.Encode(sheet))
                : column.U8((byte)tombstone.Reason);
        }

        return column.ToArray();
    }

    /// <exception cref="FormatException">The column has no valid list of tombstones.</exception>
    internal static ImmutableArray<Tombstone> DecodeTombstones(ReadOnlyMemory<byte> column)
    {
        var tombstones = ImmutableArray.CreateBuilder<Tombstone>(column.Length / TombstoneSize);
        while (!column.IsEmpty)
        {
            ReadOnlySpan<byte> entry = SheetColumns.Take(ref column, TombstoneSize).Span;
            var reason = (DestroyReason)(entry[^1] & ~OfSheet);
            tombstones.Add(
                Enum.IsDefined(reason)
                    ? new Tombstone(
                        RecordId.Read(entry[..RecordId.Size]),
                        BinaryPrimitives.ReadUInt64BigEndian(entry[RecordId.Size..]),
                        reason
                    )
                    {
                        Sheet = (entry[^1] & OfSheet) == 0 ? null : SheetColumns.TakeDestroyed(ref column),
                    }
                    : throw new FormatException("a tombstone of an unknown reason")
            );
        }

        return tombstones.DrainToImmutable();
    }

    private static int Count(ReadOnlyMemory<byte> column, int size) =>
        column.Length % size == 0 ? column.Length / size : throw new FormatException("a list column of a broken length");
}
