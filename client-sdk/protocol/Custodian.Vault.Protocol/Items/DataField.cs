using Google.Protobuf;

namespace Custodian.Vault.Protocol;

/// <summary>Finds the bytes of a content in a message of Upload or Read. Protobuf would copy them into a new array.</summary>
internal static class DataField
{
    /// <summary>The bytes of a field, if the message has no other field. Null for every other message.</summary>
    internal static ArraySegment<byte>? TryFind(ArraySegment<byte> bytes, int field)
    {
        try
        {
            using var message = new CodedInputStream(bytes.Array, bytes.Offset, bytes.Count);
            bool isData = message.ReadTag() == WireFormat.MakeTag(field, WireFormat.WireType.LengthDelimited);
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
