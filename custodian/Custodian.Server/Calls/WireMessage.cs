using Google.Protobuf;
using Grpc.Core;

namespace Custodian.Server.Calls;

/// <summary>Writes the messages of answers.</summary>
internal static class WireMessage
{
    internal static void Write(IMessage message, SerializationContext context)
    {
        context.SetPayloadLength(message.CalculateSize());
        message.WriteTo(context.GetBufferWriter());
        context.Complete();
    }
}
