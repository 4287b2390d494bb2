namespace Custodian.EndToEnd.Tests.Faults;

/// <summary>
/// Five real nodes with a threshold of three, each behind a <see cref="FaultProxy"/>. Several test classes share them. Each test uses its
/// own subject and repairs what it breaks.
/// </summary>
[CollectionDefinition(Collection)]
public sealed class FaultyNodes : IAsyncLifetime, ICollectionFixture<FaultyNodes>
{
    /// <summary>The name of the collection.</summary>
    public const string Collection = "five nodes behind proxies";

    internal Realm Realm { get; private set; } = null!;

    /// <inheritdoc/>
    public async ValueTask InitializeAsync() => Realm = await Realm.StartAsync(5, proxied: true);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync() => await Realm.DisposeAsync();
}
