using System.Text.Json.Nodes;
using Custodian.Cli.Commands.Vault.Requests;
using Custodian.Vault;

namespace Custodian.Cli.Tests.Commands.Vault.Requests;

/// <summary>The cases of docs/spec/vectors/proposals-v1.json, which the web app plays too.</summary>
public sealed class RequestKindsTests
{
    private static readonly JsonArray Cases = JsonNode.Parse(
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "vectors", "proposals-v1.json"))
    )!["cases"]!.AsArray();

    public static TheoryData<int> Numbers => [.. Enumerable.Range(0, Cases.Count)];

    [Theory]
    [MemberData(nameof(Numbers))]
    public void Propose_InASharedCase_TakesTheNewestAnswer(int number)
    {
        JsonNode row = Cases[number]!;
        VaultItem[] items = [.. row["items"]!.AsArray().Select((name, at) => Item((string)name!, row["at_once"] is null ? at : 0))];

        Assert.Equal((string?)row["expect"], RequestKinds.Propose((string)row["kind"]!, items)?.Card.Name);
    }

    private static VaultItem Item(string name, int second) =>
        new(
            default,
            Version: 1,
            new VaultCard(name, File: name.Contains('.', StringComparison.Ordinal) ? name : null),
            Size: 1,
            DateTimeOffset.FromUnixTimeSeconds(second)
        );
}
