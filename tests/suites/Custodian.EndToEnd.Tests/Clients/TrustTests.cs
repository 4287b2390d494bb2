using Custodian.Client;

namespace Custodian.EndToEnd.Tests.Clients;

/// <summary>
/// An attacker answers at a node's address with a certificate for another host. The attacker gets no token, and the other nodes recover the
/// key.
/// </summary>
[Collection(FiveNodes.Collection)]
[Trait("Stage", "endtoend-rest")]
public sealed class TrustTests(FiveNodes five)
{
    private const string Secret = "four words make sense";

    private Realm Realm => five.Realm;

    [Fact]
    public async Task Recover_OneNodesCertificateIsBad_LeavesItOutAndSaysWhy()
    {
        (string subject, string key) = (Realm.NewSubject(), Realm.NewKey());
        await Realm.EnrolAsync(subject, Secret, key);
        NodeProcess bad = Realm.Nodes[4];

        await using (await CertifiedForAsync(bad, "elsewhere.example"))
        {
            await using CustodianClient device = Realm.Client(subject);
            using RecoverResult recovered = await device.RecoverAsync(Secret);
            SettlementReport settlement = await recovered.Settlement;

            Assert.True(recovered.PrivateKey.FixedTimeEquals(await File.ReadAllBytesAsync(key)));
            NodeOutcome outcome = settlement.Nodes[NodeId.Parse(bad.NodeId)];
            Assert.Equal(NodeCondition.Untrusted, outcome.Condition);
            Assert.Contains($"its certificate is not for {NodeProcess.Host}", outcome.Explanation, StringComparison.Ordinal);
            Assert.Equal(4, settlement.Confirmed.Length);
        }
    }

    /// <summary>Gives the node a certificate for another host until the result is disposed.</summary>
    private async Task<IAsyncDisposable> CertifiedForAsync(NodeProcess node, string host)
    {
        await node.KillAsync();
        Realm.Surroundings.Authority.Issue(node.Folder, host);
        var recertified = new Recertified(Realm, node);
        try
        {
            await node.StartAsync();
            return recertified;
        }
        catch
        {
            // Later tests share this node.
            await recertified.DisposeAsync();
            throw;
        }
    }

    private sealed class Recertified(Realm realm, NodeProcess node) : IAsyncDisposable
    {
        public async ValueTask DisposeAsync()
        {
            await node.KillAsync();
            realm.Surroundings.Authority.Issue(node.Folder);
            await node.StartAsync();
        }
    }
}
