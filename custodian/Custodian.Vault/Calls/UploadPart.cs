using Custodian.Vault.Protocol.Wire;

namespace Custodian.Vault.Service.Calls;

/// <summary>One message of an upload: its start, or data. The data is not parsed by protobuf, which would copy it.</summary>
/// <param name="Start">Null if this is data.</param>
/// <param name="Data">Valid until the next message is read.</param>
internal sealed record UploadPart(UploadStart? Start, ReadOnlyMemory<byte> Data)
{
    /// <summary>Reads a message. Null if the bytes are malformed.</summary>
    internal static UploadPart? Parse(ArraySegment<byte> bytes) =>
        DataField.TryFind(bytes, UploadRequest.DataFieldNumber) is { } data ? new UploadPart(null, data)
        : CallPipeline.TryRead(UploadRequest.Parser, bytes, out UploadRequest? message) ? new UploadPart(message.Start, message.Data.Memory)
        : null;
}
