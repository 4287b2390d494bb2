namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>One real node for tests that need no quorum. Several test classes share it, so each test uses its own subject.</summary>
[CollectionDefinition(Collection)]
public sealed class SingleNode : IAsyncLifetime, ICollectionFixture<SingleNode>
{
    /// <summary>The name of the collection.</summary>
    public const string Collection = "one node";

    internal Realm Realm { get; private set; } = null!;

    internal NodeProcess Node => Realm.Nodes[0];

    /// <inheritdoc/>
    public async ValueTask InitializeAsync() => Realm = await Realm.StartAsync(1);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync() => await Realm.DisposeAsync();

    /// <summary>A subject that no other test uses.</summary>
    internal string NewSubject() => Realm.NewSubject();

    /// <summary>Calls the node with valid tokens for a subject.</summary>
    internal RawCaller CallerFor(string subject) =>
        new(Node.Address, Realm.CaFile, () => Realm.Issuer.TokenFor(Node.NodeId, subject)) { Subject = subject };

    /// <summary>Calls the node with any token, or without one.</summary>
    internal RawCaller CallerWith(Func<string?> token) => new(Node.Address, Realm.CaFile, token);

    /// <summary>Creates an ACTIVE record of a new subject.</summary>
    internal async Task<(SoloRecord Record, RawCaller Caller)> EnrolAsync(int maxAttempts = 10)
    {
        string subject = NewSubject();
        RawCaller caller = CallerFor(subject);
        return (await SoloRecord.EnrolAsync(caller, Realm.SetId, Node.NodeId, Realm.Issuer.Name, subject, maxAttempts), caller);
    }
}
