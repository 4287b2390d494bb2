using System.Buffers;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Custodian.Server.Host;

/// <summary>
/// The buffers of a server that moves large contents. Kestrel's own blocks have 4 KiB. It reads the socket once for each block, and makes
/// a TLS record of each.
/// </summary>
/// <remarks>
/// Only the socket and TLS get large blocks. An idle connection holds none, and one with an unfinished request can hold one. Calls keep
/// Kestrel's own: a connection can have a hundred calls, and a single byte makes each of them hold a block.
/// </remarks>
internal sealed class LargeBlocks : IMemoryPoolFactory<byte>
{
    private const int BlockBytes = 64 * 1024;

    public MemoryPool<byte> Create(MemoryPoolOptions? options = null) => new Pool();

    /// <summary>Gives Kestrel's own blocks to all that follows on this endpoint. Does nothing if the server has no large blocks.</summary>
    internal static void EndAt(ListenOptions endpoint)
    {
        if (endpoint.ApplicationServices.GetServices<IMemoryPoolFactory<byte>>().ToArray() is [.., var kestrels, LargeBlocks])
        {
            var small = new PoolFeature(kestrels.Create());
            endpoint.Use(next =>
                connection =>
                {
                    connection.Features.Set<IMemoryPoolFeature>(small);
                    return next(connection);
                }
            );
        }
    }

    private sealed record PoolFeature(MemoryPool<byte> MemoryPool) : IMemoryPoolFeature;

    private sealed class Pool : MemoryPool<byte>
    {
        public override int MaxBufferSize => BlockBytes;

        public override IMemoryOwner<byte> Rent(int minBufferSize = -1) => Shared.Rent(Math.Max(minBufferSize, BlockBytes));

        protected override void Dispose(bool disposing) { }
    }
}
