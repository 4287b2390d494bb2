using System.Text.Json.Nodes;

namespace Custodian.Client.Tests;

public sealed class CustodianLoginTests
{
    private static readonly CustodianSet Set = SetOf("node-1", "node-2");

    [Fact]
    public void Parse_EveryField_IsReadAndANodesScopeWins()
    {
        var login = CustodianLogin.Parse(
            Json("""{"subject_claim":"oid","nodes/1/scope":"profile https://acme.example/node-2/custody"}"""),
            Set
        );

        Assert.Equal(("https://login.acme.example/", "custody-cli", "oid"), (login.Issuer, login.ClientId, login.SubjectClaim));
        Assert.Equal(
            new NodeLogin("https://acme.example/node-1", "https://acme.example/node-1", "openid custody"),
            login.Nodes[NodeId.Parse("node-1")]
        );
        Assert.Equal("profile https://acme.example/node-2/custody", login.Nodes[NodeId.Parse("node-2")].Scope);
    }

    /// <summary>Parses the last JSON example of docs/operators/appendix/access-tokens.md.</summary>
    [Fact]
    public void Parse_ExampleOfThePage_IsALoginForItsNodes()
    {
        string example = Repository.Read("docs/operators/appendix/access-tokens.md").Split("```json\n")[^1].Split("```")[0];

        var login = CustodianLogin.Parse(example, SetOf("node-1.eu-west", "node-2.us-east"));

        Assert.All(login.Nodes, node => Assert.Equal($"https://custody.acme.example/{node.Key}", node.Value.Audience));
    }

    [Fact]
    public void Parse_WhatMayBeLeftOut_HasItsDefault()
    {
        var login = CustodianLogin.Parse(Json("""{"nodes/0/resource":null}"""), Set);

        Assert.Equal("sub", login.SubjectClaim);
        Assert.Null(login.Nodes[NodeId.Parse("node-1")].Resource);
    }

    [Theory]
    [InlineData("issuer", """{"issuer":null}""")]
    [InlineData("issuer", """{"issuer":"login.acme.example"}""")]
    [InlineData("issuer", """{"issuer":"http://login.acme.example"}""")]
    [InlineData("issuer", """{"issuer":"https://login.acme.example?tenant=1"}""")]
    [InlineData("issuer", """{"issuer":"https:"}""")]
    [InlineData("client_id", """{"client_id":""}""")]
    [InlineData("client_id", """{"client_id":7}""")]
    [InlineData("scope", """{"scope":null}""")]
    [InlineData("scope", """{"scope":"a  b"}""")]
    [InlineData("scope", """{"scope":["custody"]}""")]
    [InlineData("subject_claim", """{"subject_claim":"email"}""")]
    [InlineData("client_secret", """{"client_secret":"x"}""")]
    [InlineData("nodes", """{"nodes":null}""")]
    [InlineData("nodes", """{"nodes":{}}""")]
    [InlineData("nodes[1]", """{"nodes/1":"node-2"}""")]
    [InlineData("nodes[1].node_id", """{"nodes/1/node_id":"node-3"}""")]
    [InlineData("nodes[1].node_id", """{"nodes/1/node_id":"node-1"}""")]
    [InlineData("nodes[1].node_id", """{"nodes/1/node_id":"Node 2"}""")]
    [InlineData("nodes[1].audience", """{"nodes/1/audience":null}""")]
    [InlineData("nodes[1].audience", """{"nodes/1/audience":"https://acme.example/node-1"}""")]
    [InlineData("nodes[1].resource", """{"nodes/1/resource":"node-2"}""")]
    [InlineData("nodes[1].resource", """{"nodes/1/resource":"/node-2"}""")]
    [InlineData("nodes[1].resource", """{"nodes/1/resource":"https://acme.example/#node-2"}""")]
    [InlineData("nodes[1].scope", """{"nodes/1/scope":" "}""")]
    [InlineData("nodes[1].adress", """{"nodes/1/adress":"x"}""")]
    public void Parse_OneWrongField_IsNamed(string field, string changes)
    {
        var wrong = Assert.Throws<FormatException>(() => CustodianLogin.Parse(Json(changes), Set));

        Assert.StartsWith($"{field} should be ", wrong.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("[]")]
    [InlineData("{\"issuer\":1,\"issuer\":2}")]
    [InlineData("{\"issuer\":\"\\ud800\"}")]
    [InlineData("{\"\\ud800\":1}")]
    public void Parse_NoObjectOfDistinctNames_SaysWhatItShouldBe(string json) =>
        Assert.StartsWith(
            "the file should be ",
            Assert.Throws<FormatException>(() => CustodianLogin.Parse(json, Set)).Message,
            StringComparison.Ordinal
        );

    private static CustodianSet SetOf(params string[] nodes) =>
        CustodianSet.Create(
            SetId.Parse("acme-prod"),
            nodes.Length,
            nodes.Select(name => new CustodianNode
            {
                Id = NodeId.Parse(name),
                Region = $"region of {name}",
                Operator = $"operator of {name}",
                Address = new Uri($"https://{name}.example:8443"),
            })
        );

    private static string Json(string changes) =>
        JsonNode
            .Parse(
                """
                { "issuer": "https://login.acme.example/", "client_id": "custody-cli", "scope": "openid custody",
                  "nodes": [
                    { "node_id": "node-1", "resource": "https://acme.example/node-1", "audience": "https://acme.example/node-1" },
                    { "node_id": "node-2", "resource": "https://acme.example/node-2", "audience": "https://acme.example/node-2" } ] }
                """
            )!
            .With(changes);
}
