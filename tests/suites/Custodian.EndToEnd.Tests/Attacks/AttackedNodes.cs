using Custodian.Client;

namespace Custodian.EndToEnd.Tests.Attacks;

/// <summary>
/// Five real nodes with a threshold of three, for tests that attack them. Several test classes share them, so each test uses its own
/// subject.
/// </summary>
[CollectionDefinition(Collection)]
public sealed class AttackedNodes : IAsyncLifetime, ICollectionFixture<AttackedNodes>
{
    /// <summary>The name of the collection.</summary>
    public const string Collection = "attacked nodes";

    /// <summary>The secret of the users in these tests.</summary>
    internal const string Secret = "four words make sense";

    internal Realm Realm { get; private set; } = null!;

    /// <summary>The private key of the users in these tests.</summary>
    internal static byte[] Key { get; } = [.. Enumerable.Range(0, 200).Select(i => (byte)i)];

    /// <inheritdoc/>
    public async ValueTask InitializeAsync() => Realm = await Realm.StartAsync(5);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync() => await Realm.DisposeAsync();

    /// <summary>Enrols a new user at all five nodes with <see cref="Secret"/> and <see cref="Key"/>. Returns the subject.</summary>
    internal async Task<string> EnrolAsync(Action<CustodianClientOptions>? change = null)
    {
        string subject = Realm.NewSubject();
        await using CustodianClient device = Realm.Client(subject, change);
        using EnrollResult enrolled = await device.EnrollAsync(Key, Secret);
        Assert.True(enrolled.IsComplete, $"not complete: {string.Join(", ", enrolled.Nodes)}");
        return subject;
    }

    /// <summary>Checks that the secret recovers the key on a new device, and that the nodes give the attempt back.</summary>
    internal async Task AssertRecoversAsync(string subject, string secret = Secret, int confirmed = 5)
    {
        await using CustodianClient device = Realm.Client(subject);
        using RecoverResult recovered = await device.RecoverAsync(secret);
        Assert.True(recovered.PrivateKey.FixedTimeEquals(Key), "another key came back");
        Assert.Equal(confirmed, (await recovered.Settlement).Confirmed.Length);
    }
}
