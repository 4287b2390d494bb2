using Custodian.Node.Calls;
using Custodian.Server.Limits;

namespace Custodian.Node.Tests.Api.Node;

/// <summary>A node with limits for a single test.</summary>
internal sealed class Limited : IAsyncDisposable
{
    internal required TestNode Node { get; init; }

    internal static Task<Limited> StartAsync(CallLimits limits, int storeQueue = 1024) =>
        StartAsync(new TestNode { Limits = limits, StoreQueue = storeQueue });

    internal static Task<Limited> StartAsync(HsmLimits limits) => StartAsync(new TestNode { HsmLimits = limits });

    internal static Task<Limited> StartAsync(Carrier carrier, CallLimits limits, int storeQueue = 1024) =>
        StartAsync(
            new TestNode
            {
                Carrier = carrier,
                Limits = limits,
                StoreQueue = storeQueue,
            }
        );

    internal static Task<Limited> StartAsync(Carrier carrier, HsmLimits limits) =>
        StartAsync(new TestNode { Carrier = carrier, HsmLimits = limits });

    internal static async Task<Limited> StartAsync(TestNode node)
    {
        await node.InitializeAsync();
        return new Limited { Node = node };
    }

    public async ValueTask DisposeAsync()
    {
        LeftWarningsAttribute.Take(Node.Log);
        await Node.DisposeAsync();
    }
}
