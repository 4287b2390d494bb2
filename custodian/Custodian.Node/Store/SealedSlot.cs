using System.Buffers.Binary;

namespace Custodian.Node.Store;

/// <summary>
/// The stored form of the HSM's sealed parts: <c>u32(length) || part || zeros</c>, up to a multiple of 256 bytes. So a free slot fits the
/// next record exactly, and can be overwritten in place.
/// </summary>
internal static class SealedSlot
{
    private const int Step = 256;

    internal static byte[] Pad(ReadOnlySpan<byte> part)
    {
        byte[] slot = new byte[(sizeof(uint) + part.Length + Step - 1) / Step * Step];
        BinaryPrimitives.WriteUInt32BigEndian(slot, (uint)part.Length);
        part.CopyTo(slot.AsSpan(sizeof(uint)));
        return slot;
    }

    /// <exception cref="FormatException">The slot is free or invalid.</exception>
    internal static byte[] Unpad(ReadOnlySpan<byte> slot) =>
        TryUnpad(slot) ?? throw new FormatException("a sealed part of a broken length");

    /// <summary>The part in a slot. Null if the slot is free or invalid.</summary>
    internal static byte[]? TryUnpad(ReadOnlySpan<byte> slot)
    {
        uint length = slot.Length >= sizeof(uint) ? BinaryPrimitives.ReadUInt32BigEndian(slot) : uint.MaxValue;
        return length <= slot.Length - sizeof(uint) ? slot.Slice(sizeof(uint), (int)length).ToArray() : null;
    }
}
