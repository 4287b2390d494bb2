using Custodian.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Node;

/// <summary>
/// A node knows only the address of a certified OpenID provider, and accepts the tokens that the provider issues for this node. Both are
/// configured as docs/operators/appendix/access-tokens.md says.
/// </summary>
[Collection(LoginServer.Collection)]
public sealed class OidcProviderTests(LoginServer server)
{
    private const string User = LoginServer.Machine;
    private const string Heading = "\n## oidc-provider 9\n";

    private static readonly string Page = File.ReadAllText(Path.Combine(Programs.Root, "docs/operators/appendix/access-tokens.md"));

    [Fact]
    public void Page_ExampleOfTheProvider_IsTheCodeThatRuns() =>
        Assert.Contains($"```js\n{OidcProvider.Shown}```", Page, StringComparison.Ordinal);

    [OidcProviderFact]
    [Trait("Stage", "endtoend-node")]
    public async Task Doctor_ClientIdsAtACertifiedProvider_ConfirmsOnlyTheOneThatItHas()
    {
        var issuer = new JsonObject { ["issuer"] = server.Provider.Issuer, ["client_ids"] = new JsonArray("custody", "misspelt") };
        await using Realm realm = await Realm.StartAsync(1, prepare: n => n.Reconfigure(c => c["issuers"] = new JsonArray(issuer)));

        JsonNode report = DoctorReport.Parse(Expect.Success(await realm.Nodes[0].RunAsync("doctor", "--json")));

        // The keys, the discovery, and the two client ids.
        Assert.Equal(["good", "good", "good", "unsure"], report["issuers"]![0]!["parts"]!.AsArray().Select(part => $"{part!["fitness"]}"));
    }

    [OidcProviderFact]
    [Trait("Stage", "endtoend-node")]
    public async Task Tokens_OfACertifiedProviderByDiscovery_AreTakenForThisNodeAndScopeOnly()
    {
        OidcProvider provider = server.Provider;
        JsonArray issuers = IssuersOfThePage(provider.Issuer);
        await using Realm realm = await Realm.StartAsync(
            1,
            prepare: n => n.Reconfigure(c => c["issuers"] = issuers),
            settings: [MetricsPage.Setting]
        );
        NodeProcess node = realm.Nodes[0];
        await MetricsPage.WithProviderKeysAsync(node);

        using RawCaller good = Caller(realm, await provider.TokenAsync(User, node.NodeId));
        using SoloRecord record = await SoloRecord.EnrolAsync(good, realm.SetId, node.NodeId, provider.Issuer, User);
        Assert.Equal(RecordState.Active, (await record.StatusAsync()).State);

        Assert.Equal(
            (StatusCode.Unauthenticated, "TOKEN_REJECTED"),
            await RefusedAsync(realm, await provider.TokenAsync(User, "node-9.eu-west"))
        );
        Assert.Equal(
            (StatusCode.PermissionDenied, "SCOPE_MISSING"),
            await RefusedAsync(realm, await provider.TokenAsync(User, node.NodeId, null))
        );
        Assert.Equal(
            (StatusCode.PermissionDenied, "SCOPE_MISSING"),
            await RefusedAsync(realm, await provider.TokenAsync(User, node.NodeId, "other"))
        );
        Assert.Equal((StatusCode.Unauthenticated, "TOKEN_REJECTED"), await RefusedAsync(realm, realm.Issuer.TokenFor(node.NodeId, User)));
    }

    /// <summary>The settings for a node from that page, with the provider's real address.</summary>
    internal static JsonArray IssuersOfThePage(string issuer)
    {
        string example = Page.Split(Heading)[1].Split("```json\n")[1].Split("```")[0];
        JsonArray issuers = JsonNode.Parse(example)!["issuers"]!.DeepClone().AsArray();
        Assert.Single(issuers)!["issuer"] = issuer;
        return issuers;
    }

    private static RawCaller Caller(Realm realm, string token) => new(realm.Nodes[0].Address, realm.CaFile, () => token);

    private static async Task<(StatusCode Status, string Reason)> RefusedAsync(Realm realm, string token)
    {
        using RawCaller caller = Caller(realm, token);
        WireRefusal refusal = await WireRefusal.OfAsync(
            caller.Client.DescribeAsync(new DescribeRequest { SetId = realm.SetId }, caller.Headers)
        );
        return (refusal.Status, refusal.Reason);
    }
}
