namespace Custodian.Cli.Files.Formats;

/// <summary>Splits an OpenPGP file into its packets (RFC 9580, section 4.2).</summary>
internal static class PgpPackets
{
    /// <summary>The data of a message may come in parts. Nobody here needs its end.</summary>
    private const uint UntilTheEnd = uint.MaxValue;

    /// <summary>Takes a packet off the front; false if there is no whole one.</summary>
    internal static bool TryNext(ref ReadOnlySpan<byte> rest, out uint type, out ReadOnlySpan<byte> body)
    {
        bool isPacket = Fields.TryNumber(ref rest, 1, out uint first) && first >= 0x80;
        bool isNew = (first & 0x40) != 0;
        type = isNew ? first & 0x3F : (first >> 2) & 0x0F;
        uint? length = isNew ? Length(ref rest) : FormerLength(ref rest, first & 3);
        bool isData = type is 8 or 9 or 11 or 18 or 20;
        length = length == UntilTheEnd && isData ? (uint)rest.Length : length;
        body = rest;
        if (!isPacket || length is not { } size || !Fields.TrySkip(ref rest, size))
        {
            return false;
        }

        body = body[..(int)size];
        return true;
    }

    private static uint? FormerLength(ref ReadOnlySpan<byte> rest, uint type) =>
        type == 3 ? UntilTheEnd
        : Fields.TryNumber(ref rest, 1 << (int)type, out uint length) ? length
        : null;

    private static uint? Length(ref ReadOnlySpan<byte> rest) =>
        !Fields.TryNumber(ref rest, 1, out uint first) ? null
        : first < 192 ? first
        : first == 255
            ? Fields.TryNumber(ref rest, 4, out uint length) ? length
                : null
        : first >= 224 ? UntilTheEnd
        : Fields.TryNumber(ref rest, 1, out uint second) ? ((first - 192) << 8) + second + 192
        : null;
}
