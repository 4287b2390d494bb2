using System.Buffers.Binary;

namespace Custodian.Cli.Files.Formats;

/// <summary>Reads fields that begin with their length, as SSH, OpenPGP and Java write them.</summary>
internal static class Fields
{
    /// <summary>Takes bytes off the front; false if there are not so many.</summary>
    internal static bool TrySkip(ref ReadOnlySpan<byte> rest, long count)
    {
        bool isThere = count <= rest.Length;
        rest = isThere ? rest[(int)count..] : rest;
        return isThere;
    }

    /// <summary>Takes a big-endian number of 1, 2 or 4 bytes off the front; false if it is cut off.</summary>
    internal static bool TryNumber(ref ReadOnlySpan<byte> rest, int size, out uint number)
    {
        ReadOnlySpan<byte> from = rest;
        bool isThere = TrySkip(ref rest, size);
        number =
            !isThere ? 0
            : size == 1 ? from[0]
            : size == 2 ? BinaryPrimitives.ReadUInt16BigEndian(from)
            : BinaryPrimitives.ReadUInt32BigEndian(from);
        return isThere;
    }

    /// <summary>Takes a field off the front, with the length before it; false if it is cut off.</summary>
    internal static bool TryNext(ref ReadOnlySpan<byte> rest, int lengthSize, out ReadOnlySpan<byte> field)
    {
        field = default;
        if (!TryNumber(ref rest, lengthSize, out uint length))
        {
            return false;
        }

        ReadOnlySpan<byte> from = rest;
        bool isThere = TrySkip(ref rest, length);
        field = isThere ? from[..(int)length] : default;
        return isThere;
    }
}
