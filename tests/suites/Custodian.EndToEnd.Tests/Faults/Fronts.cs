namespace Custodian.EndToEnd.Tests.Faults;

/// <summary>Puts a <see cref="LyingNode"/> in front of every node of a realm, so that a test can interfere with a single call.</summary>
internal sealed class Fronts : IAsyncDisposable
{
    private readonly IReadOnlyList<LyingNode> _fronts;

    private Fronts(IReadOnlyList<LyingNode> fronts) => _fronts = fronts;

    internal LyingNode this[int node] => _fronts[node];

    /// <summary>Starts a proxy for every node. Clients that are created afterwards use the proxies.</summary>
    internal static async Task<Fronts> StartAsync(Realm realm) =>
        new([.. await Task.WhenAll(realm.Nodes.Select(n => LyingNode.StartAsync(realm, n)))]);

    /// <summary>The error that a client sees if a node is not there.</summary>
    internal static RpcException Gone() => new(new Status(StatusCode.Unavailable, "gone"));

    internal void Each(Action<LyingNode> action)
    {
        foreach (LyingNode front in _fronts)
        {
            action(front);
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (LyingNode front in _fronts)
        {
            await front.DisposeAsync();
        }
    }
}
