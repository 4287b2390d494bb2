using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;
using Grpc.Core;

namespace Custodian.Vault.Service.Calls;

/// <summary>
/// One message of a Read's answer. Data is read from the file straight into the connection's buffer. So it is copied only once, and needs
/// no buffer of its own.
/// </summary>
internal sealed class ReadPart
{
    private const int BlockBytes = 64 * 1024;

    private readonly ReadResponse? _start;
    private readonly Stream? _content;
    private readonly int _length;

    /// <summary>The first message.</summary>
    internal ReadPart(ReadStart start) => _start = new ReadResponse { Start = start };

    /// <summary>The next bytes of a file, or of a stream in memory. It must contain all of them.</summary>
    internal ReadPart(Stream content, int length) => (_content, _length) = (content, length);

    internal static IOException TooShort() =>
        new("a content's file is shorter than the database says; run 'custodian-vault verify' to find it");

    /// <summary>Writes the message.</summary>
    internal static void Write(ReadPart part, SerializationContext context)
    {
        if (part._start is { } start)
        {
            context.SetPayloadLength(start.CalculateSize());
            start.WriteTo(context.GetBufferWriter());
        }
        else
        {
            part.WriteData(context);
        }

        context.Complete();
    }

    /// <summary>Writes the field <c>data</c> as protobuf encodes it: tag, length, bytes.</summary>
    private void WriteData(SerializationContext context)
    {
        uint tag = WireFormat.MakeTag(ReadResponse.DataFieldNumber, WireFormat.WireType.LengthDelimited);
        int head = CodedOutputStream.ComputeRawVarint32Size(tag) + CodedOutputStream.ComputeLengthSize(_length);
        context.SetPayloadLength(head + _length);
        System.Buffers.IBufferWriter<byte> output = context.GetBufferWriter();
        Span<byte> varints = output.GetSpan(head);
        WriteVarint(WriteVarint(varints, tag), (uint)_length);
        output.Advance(head);
        for (int written = 0; written < _length; )
        {
            int wanted = Math.Min(BlockBytes, _length - written);
            int read = _content!.Read(output.GetSpan(wanted)[..wanted]);
            if (read == 0)
            {
                throw TooShort();
            }

            output.Advance(read);
            written += read;
        }
    }

    private static Span<byte> WriteVarint(Span<byte> output, uint value)
    {
        int i = 0;
        for (; value >= 0x80; value >>= 7)
        {
            output[i++] = (byte)((value & 0x7f) | 0x80);
        }

        output[i++] = (byte)value;
        return output[i..];
    }
}
