using System.Text.Json.Nodes;
using Custodian.Node.Host;

namespace Custodian.Node.Tests.Host;

/// <summary>Operators must be able to copy every example of issuers from the manual into a node's configuration.</summary>
public sealed class IssuerExamplesTests
{
    [Theory]
    [InlineData("docs/operators/identity-providers.md")]
    [InlineData("docs/operators/appendix/access-tokens.md")]
    public void Load_EveryExampleOfThePage_IsWithoutMistakes(string page)
    {
        JsonNode[] examples =
        [
            .. Repository
                .Read(page)
                .Split("```json\n")[1..]
                .Select(part => JsonNode.Parse(part.Split("```")[0])!)
                .Where(example => example["issuers"] is not null),
        ];

        Assert.NotEmpty(examples);
        Assert.All(examples, example => Assert.Single(Load(example).Issuers));
    }

    private static NodeConfiguration Load(JsonNode example)
    {
        using var settings = new SettingsFolder();
        string file = Path.Combine(settings.Path, "node.json");
        JsonNode configuration = JsonNode.Parse(File.ReadAllText(file))!;
        configuration["issuers"] = example["issuers"]!.DeepClone();
        File.WriteAllText(file, configuration.ToJsonString());
        return settings.Load();
    }
}
