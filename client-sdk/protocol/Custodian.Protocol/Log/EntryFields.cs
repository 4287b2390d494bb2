using System.Buffers.Binary;
using System.Text;

namespace Custodian.Protocol.Log;

/// <summary>
/// Reads fields one after the other. From the first that does not fit on, all are empty, and <see cref="EndedWell"/> is false.
/// </summary>
internal ref struct EntryFields(ReadOnlyMemory<byte> bytes)
{
    private ReadOnlyMemory<byte> _rest = bytes;
    private bool _failed;

    internal readonly bool EndedWell => !_failed && _rest.IsEmpty;

    internal ReadOnlyMemory<byte> Take(int length)
    {
        _failed |= length > _rest.Length;
        if (_failed)
        {
            return default;
        }

        ReadOnlyMemory<byte> taken = _rest[..length];
        _rest = _rest[length..];
        return taken;
    }

    internal byte U8() => Take(sizeof(byte)) is { IsEmpty: false } b ? b.Span[0] : (byte)0;

    internal uint U32() => Take(sizeof(uint)) is { IsEmpty: false } b ? BinaryPrimitives.ReadUInt32BigEndian(b.Span) : 0;

    internal ulong U64() => Take(sizeof(ulong)) is { IsEmpty: false } b ? BinaryPrimitives.ReadUInt64BigEndian(b.Span) : 0;

    /// <summary>A field with its length, which must be one of these.</summary>
    internal ReadOnlyMemory<byte> Lp(params ReadOnlySpan<int> allowed)
    {
        uint length = U32();
        _failed |= length > int.MaxValue || !allowed.Contains((int)length);
        return _failed ? default : Take((int)length);
    }

    internal string Ascii()
    {
        uint length = U32();
        _failed |= length > _rest.Length;
        return _failed ? "" : Encoding.Latin1.GetString(Take((int)length).Span);
    }
}
