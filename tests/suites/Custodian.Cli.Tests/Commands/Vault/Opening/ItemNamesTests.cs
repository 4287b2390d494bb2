using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Tests.Commands.Vault.Opening;

/// <summary>Which items a name may mean. An item is written as <c>FOLDER:NAME</c>, with a tilde before it if it is in the trash.</summary>
public sealed class ItemNamesTests
{
    [Theory]
    [InlineData(":token prod:token", "token", ":token")]
    [InlineData(":token prod:token", "/token", ":token")]
    [InlineData(":token prod:token", "/prod/token", "prod:token")]
    [InlineData(":Token prod:Token", "token", ":Token")]
    [InlineData("prod:token", "token", "prod:token")]
    [InlineData("prod:token", "/token", "")]
    [InlineData("prod:token", " PROD / token ", "prod:token")]
    [InlineData("old/prod:token", "prod/token", "")]
    [InlineData("a:token b:token", "token", "a:token b:token")]
    [InlineData("~:token :token", "token", ":token")]
    [InlineData("~:token prod:token", "token", "~:token prod:token")]
    [InlineData("~test:token prod:token", "token", "~test:token prod:token")]
    [InlineData("~:token prod:token", "/token", "~:token")]
    [InlineData(":API_KEY :api_key", "api_key", ":api_key")]
    [InlineData(":API_KEY :api_key", "/API_KEY", ":API_KEY")]
    [InlineData(":API_KEY :api_key", "Api_Key", ":API_KEY :api_key")]
    [InlineData(":API_KEY ~:api_key", "api_key", ":API_KEY ~:api_key")]
    [InlineData(":TOKEN prod:token", "token", ":TOKEN prod:token")]
    [InlineData(":Mu\u0308ller :M\u00FCller", "Mu\u0308ller", ":Mu\u0308ller")]
    [InlineData(":Mu\u0308ller :m\u00FCller", "M\u00FCller", ":Mu\u0308ller")]
    [InlineData(":prod/db", "prod/db", ":prod/db")]
    [InlineData("sites:https://example.com", "https://example.com", "sites:https://example.com")]
    [InlineData(":prod/db prod:db", "prod/db", ":prod/db prod:db")]
    [InlineData(":prod prod:db", "prod/", "")]
    public void Match_ATypedName_GivesAllThatItMayMean(string vault, string typed, string expected)
    {
        Dictionary<VaultItem, string> items = vault.Split(' ').ToDictionary(Parse);

        Assert.Equal(expected, string.Join(' ', ItemNames.Match([.. items.Keys], typed).Select(item => items[item])));
    }

    [Fact]
    public void Match_AnIdThatIsAlsoAName_GivesTheItemOfTheId()
    {
        VaultItem item = Parse("prod:token");

        Assert.Equal([item], ItemNames.Match([Parse($":{item.Id}"), item], item.Id.ToString()));
    }

    private static VaultItem Parse(string text)
    {
        string[] parts = text.TrimStart('~').Split(':', 2);
        return new VaultItem(AttributeId.Draw(), 1, new VaultCard(parts[1]), 1, default)
        {
            Folder = parts[0],
            Trashed = text.StartsWith('~') ? DateTimeOffset.UnixEpoch : null,
        };
    }
}
