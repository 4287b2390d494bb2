using System.Buffers;
using Google.Protobuf;
using Grpc.Core;

namespace Custodian.Vault.Transport;

/// <summary>One message of a Read's answer. Its data is in an array that is used again, so a long content makes no garbage.</summary>
internal sealed class DownloadPart : IDisposable
{
    private byte[]? _rented;

    private DownloadPart(ReadStart? start, ReadOnlyMemory<byte> data, byte[] rented) => (Start, Data, _rented) = (start, data, rented);

    /// <summary>The call Read, with these parts as its answer.</summary>
    internal static Method<ReadRequest, DownloadPart> Read { get; } =
        new(
            MethodType.ServerStreaming,
            "custodian.vault.v1.Vault",
            "Read",
            Marshallers.Create<ReadRequest>(
                request => request.ToByteArray(),
                _ => throw new NotSupportedException("a device gets no requests")
            ),
            Marshallers.Create(
                (_, _) => throw new NotSupportedException("a device sends no answers"),
                message => Parse(message.PayloadAsReadOnlySequence())
            )
        );

    /// <summary>Null in all messages but the first.</summary>
    internal ReadStart? Start { get; }

    /// <summary>Valid until this part is disposed.</summary>
    internal ReadOnlyMemory<byte> Data { get; }

    /// <exception cref="InvalidProtocolBufferException">The bytes are malformed.</exception>
    internal static DownloadPart Parse(ReadOnlySequence<byte> payload)
    {
        byte[] rented = ArrayPool<byte>.Shared.Rent((int)payload.Length);
        payload.CopyTo(rented);
        if (DataField.TryFind(new ArraySegment<byte>(rented, 0, (int)payload.Length), ReadResponse.DataFieldNumber) is { } data)
        {
            return new DownloadPart(null, data, rented);
        }

        ReadResponse message = ReadResponse.Parser.ParseFrom(payload);
        return new DownloadPart(message.Start, message.Data.Memory, rented);
    }

    public void Dispose()
    {
        if (Interlocked.Exchange(ref _rented, null) is { } rented)
        {
            ArrayPool<byte>.Shared.Return(rented);
        }
    }
}
