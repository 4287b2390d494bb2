using Google.Protobuf;

namespace Custodian.Vault.Transport;

// The index of folders, names and the trash.
internal sealed partial class VaultCalls
{
    /// <summary>Reads the index, unless it has the hash <paramref name="known"/>.</summary>
    internal Task<GetIndexResponse> GetIndexAsync(ObjectHash? known, CancellationToken cancellation)
    {
        var request = new GetIndexRequest { VaultId = _vault, Known = ByteString.CopyFrom(known?.ToArray() ?? []) };
        return _connection.CallWithAnyTokenAsync(
            async call =>
            {
                using var running = call.Stub.GetIndexAsync(request, call.Options);
                return await running.ResponseAsync.ConfigureAwait(false);
            },
            cancellation
        );
    }

    /// <summary>Replaces the index. Sending the same one twice does no harm.</summary>
    internal Task PutIndexAsync(string update, string index, CancellationToken cancellation)
    {
        var request = new PutIndexRequest
        {
            VaultId = _vault,
            Update = update,
            Index = ByteString.CopyFromUtf8(index),
        };
        return UnaryAsync((stub, headers) => stub.PutIndexAsync(request, headers), cancellation);
    }
}
