namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>
/// Five real nodes with a threshold of three. Several test classes share them. Each test uses its own subject and restarts the nodes that
/// it stops.
/// </summary>
[CollectionDefinition(Collection)]
public sealed class FiveNodes : IAsyncLifetime, ICollectionFixture<FiveNodes>
{
    /// <summary>The name of the collection.</summary>
    public const string Collection = "five nodes";

    internal Realm Realm { get; private set; } = null!;

    /// <inheritdoc/>
    public async ValueTask InitializeAsync() => Realm = await Realm.StartAsync(5);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync() => await Realm.DisposeAsync();
}
