using System.Collections.Immutable;

namespace Custodian.Client.Tests;

public sealed class UntrustedLoginServerTests
{
    [Fact]
    public async Task GetAsync_SystemDoesNotTrustTheServer_NamesTheCertificate()
    {
        await using ScriptedNode server = await ScriptedNode.StartAsync(
            "login",
            SetId.Parse("test-set"),
            TestCertificate.SelfSigned("login.test")
        );
        NodeId node = SampleRecord.Node(1);
        CustodianLogin login = new()
        {
            Issuer = $"https://127.0.0.1:{server.Address.Port}",
            ClientId = "custody",
            SubjectClaim = "sub",
            Nodes = ImmutableDictionary<NodeId, NodeLogin>.Empty.Add(node, new NodeLogin(node.Value, null, "custody")),
        };
        using TemporaryFolder folder = new();
        await using OpenIdTokens tokens = new(login, new RefreshTokenFile(folder.Write("token", "refresh")));

        LoginException refused = await Assert.ThrowsAsync<LoginException>(() => tokens.GetAsync(node).AsTask());

        Assert.Contains("certificate", refused.Message, StringComparison.Ordinal);
    }
}
