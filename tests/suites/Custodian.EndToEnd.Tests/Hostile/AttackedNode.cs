using Custodian.Client;

namespace Custodian.EndToEnd.Tests.Hostile;

/// <summary>
/// A realm of one node that tests attack. Every recovery needs this node. An honest user recovers from another address than the attackers'.
/// </summary>
[CollectionDefinition(Collection)]
public sealed class AttackedNode : IAsyncLifetime, ICollectionFixture<AttackedNode>
{
    /// <summary>The name of the collection.</summary>
    public const string Collection = "an attacked node";

    private const string Secret = "four words make sense";

    private readonly string _subject = "a user";
    private byte[] _key = [];

    internal Realm Realm { get; private set; } = null!;

    internal NodeProcess Node => Realm.Nodes[0];

    /// <inheritdoc/>
    public async ValueTask InitializeAsync()
    {
        // The tests measure the node's memory. So it uses the garbage collector's setting of the released product, which keeps less garbage
        // than that of other test runs. The user recovers without a pause while attacks last. No person does that, so the limit for writes
        // is off.
        Realm = await Realm.StartAsync(1, prepare: node =>
        {
            node.SetEnvironment("DOTNET_gcConcurrent", "1");
            node.SetEnvironment("CUSTODIAN_LIMITS__ACCOUNT_WRITES_PER_MINUTE", "0");
        });
        string file = Realm.NewKey();
        await Realm.EnrolAsync(_subject, Secret, file);
        _key = await File.ReadAllBytesAsync(file);
        await RecoverAsync();
        AtRest = Resident;

        // Kestrel logs this for a connection whose peer floods it. The connection's place still becomes free; ConnectionsLeftTests check
        // that.
        Realm.Expected.Add("application never completed");
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync() => await Realm.DisposeAsync();

    /// <summary>Starts the node again with its usual time-outs for clients that stop, and with further settings.</summary>
    internal async Task RestartImpatientAsync(params string[] settings)
    {
        await Node.KillAsync();
        Node.Reconfigure(configuration => configuration.Remove("limits"));
        await Node.StartAsync(settings);
    }

    /// <summary>Recovers the user's key on a new device.</summary>
    internal async Task RecoverAsync()
    {
        await using CustodianClient device = Realm.Client(_subject);
        using RecoverResult recovered = await device.RecoverAsync(Secret);
        Assert.True(recovered.PrivateKey.FixedTimeEquals(_key));
        Assert.Single((await recovered.Settlement).Confirmed);
    }

    /// <summary>Calls the node with valid tokens for a subject.</summary>
    internal RawCaller CallerFor(string subject) =>
        new(Node.Address, Realm.CaFile, () => Realm.Issuer.TokenFor(Node.NodeId, subject)) { Subject = subject };

    /// <summary>Resident memory before the first attack, in MiB.</summary>
    internal int AtRest { get; private set; }

    /// <summary>Current resident memory in MiB.</summary>
    internal int Resident => Status("VmRSS:");

    /// <summary>The highest resident memory in MiB since <see cref="ForgetPeak"/>.</summary>
    internal int Peak => Status("VmHWM:");

    /// <summary>Resets <see cref="Peak"/>.</summary>
    internal void ForgetPeak() => File.WriteAllText($"/proc/{Node.Process.Id}/clear_refs", "5");

    private int Status(string name) =>
        int.Parse(
            File.ReadLines($"/proc/{Node.Process.Id}/status").Single(l => l.StartsWith(name, StringComparison.Ordinal)).Split(' ')[^2],
            System.Globalization.CultureInfo.InvariantCulture
        ) / 1024;
}
