namespace Custodian.Benchmarks;

/// <summary>Restarts nodes without rate limits, because the benchmarks measure their maximum speed.</summary>
internal static class Unlimited
{
    internal static string[] Settings { get; } =
    [.. from whose in new[] { "account", "address" } from what in new[] { "rate", "burst" } select $"limits:{whose}_{what}=1000000"];

    internal static Task StartAsync(NodeProcess node) => node.StartAsync(Settings);

    internal static async Task RestartAsync(NodeProcess node)
    {
        await node.StopAsync();
        await StartAsync(node);
    }
}
