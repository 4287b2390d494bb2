using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Vault.Service.Calls;

/// <summary>One message of an upload: its start, or data. The data is not parsed by protobuf, which would copy it.</summary>
/// <param name="Start">Null if this is data.</param>
/// <param name="Data">Valid until the next message is read.</param>
internal sealed record UploadPart(UploadStart? Start, ReadOnlyMemory<byte> Data)
{
    private static readonly uint DataTag = WireFormat.MakeTag(UploadRequest.DataFieldNumber, WireFormat.WireType.LengthDelimited);

    /// <summary>Reads a message. Null if the bytes are malformed.</summary>
    internal static UploadPart? Parse(ArraySegment<byte> bytes) =>
        TryFindData(bytes) is { } data ? new UploadPart(null, data)
        : CallPipeline.TryRead(UploadRequest.Parser, bytes, out UploadRequest? message) ? new UploadPart(message.Start, message.Data.Memory)
        : null;

    /// <summary>Finds the data of a message that has no other field. Null for every other message.</summary>
    private static ArraySegment<byte>? TryFindData(ArraySegment<byte> bytes)
    {
        try
        {
            using var message = new CodedInputStream(bytes.Array, bytes.Offset, bytes.Count);
            bool isData = message.ReadTag() == DataTag;
            int length = isData ? message.ReadLength() : 0;
            int head = (int)message.Position - bytes.Offset;
            return isData && length == bytes.Count - head ? new ArraySegment<byte>?(bytes.Slice(head)) : null;
        }
        catch (InvalidProtocolBufferException)
        {
            return null;
        }
    }
}
