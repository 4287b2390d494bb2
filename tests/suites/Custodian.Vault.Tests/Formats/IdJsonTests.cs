using System.Text.Json;
using System.Text.Json.Serialization;

namespace Custodian.Vault.Tests.Formats;

/// <summary>Apps keep the ids of both SDKs in their own JSON. A native program has only the generated serializer.</summary>
public sealed partial class IdJsonTests
{
    private static readonly SetId Set = SetId.Parse("set.example");

    private static readonly Ids Drawn = new(
        Set,
        NodeId.Parse("node-a"),
        AccountId.Derive(Set, "https://login.example", "anna"),
        RecordId.Draw(),
        AttemptId.Draw(),
        VaultId.Parse("vault.example"),
        AttributeId.Draw(),
        GrantId.Draw()
    );

    public static TheoryData<bool> WithGeneratedCode => [false, true];

    [Theory]
    [MemberData(nameof(WithGeneratedCode))]
    public void Serialize_EveryId_ComesBackFromItsText(bool isGenerated)
    {
        JsonSerializerOptions options = OptionsOf(isGenerated);
        Ids defaults = new(default, default, default, default, default, default, default, null);

        string json = JsonSerializer.Serialize(Drawn, options);

        Assert.Equal(Drawn, JsonSerializer.Deserialize<Ids>(json, options));
        Assert.Contains($"\"Record\":\"{Drawn.Record}\"", json, StringComparison.Ordinal);
        Assert.Equal(defaults, JsonSerializer.Deserialize<Ids>(JsonSerializer.Serialize(defaults, options), options));
    }

    [Theory]
    [MemberData(nameof(WithGeneratedCode))]
    public void Serialize_IdsAsKeysOfDictionaries_ComeBack(bool isGenerated)
    {
        JsonSerializerOptions options = OptionsOf(isGenerated);
        Dictionary<NodeId, Dictionary<GrantId, RecordId>> kept = new() { [Drawn.Node] = new() { [Drawn.Grant!.Value] = Drawn.Record } };

        string json = JsonSerializer.Serialize(kept, options);

        Assert.Equal($$$"""{"node-a":{"{{{Drawn.Grant}}}":"{{{Drawn.Record}}}"}}""", json);
        Assert.Equal(kept, JsonSerializer.Deserialize<Dictionary<NodeId, Dictionary<GrantId, RecordId>>>(json, options));
    }

    [Theory]
    [InlineData("Node", "\"Node A\"")]
    [InlineData("Node", "null")]
    [InlineData("Node", "{\"Other\":\"node-a\"}")]
    [InlineData("Record", "\"\"")]
    [InlineData("Record", "\"0123456789abcdef0123456789abcdef0\"")]
    [InlineData("Account", "\"0123456789abcdef0123456789abcdef\"")]
    [InlineData("Grant", "\"AAAAAAAAAAAAAAAAAAAAAB\"")]
    [InlineData("Attribute", "7")]
    public void Deserialize_NoSuchId_NamesTheField(string field, string value)
    {
        var wrong = Assert.Throws<JsonException>(() => JsonSerializer.Deserialize($$"""{"{{field}}":{{value}}}""", Generated.Default.Ids));

        Assert.Contains($"$.{field}", wrong.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Deserialize_WrittenWithoutTheConverter_StillOpens()
    {
        Ids? read = JsonSerializer.Deserialize("""{"Node":{"Value":"node-a"},"Record":{}}""", Generated.Default.Ids);

        Assert.Equal((Drawn.Node, default(RecordId)), (read!.Node, read.Record));
    }

    private static JsonSerializerOptions OptionsOf(bool isGenerated) =>
        isGenerated ? Generated.Default.Options : JsonSerializerOptions.Default;

    private sealed record Ids(
        SetId Set,
        NodeId Node,
        AccountId Account,
        RecordId Record,
        AttemptId Attempt,
        VaultId Vault,
        AttributeId Attribute,
        GrantId? Grant
    );

    [JsonSerializable(typeof(Ids))]
    [JsonSerializable(typeof(Dictionary<NodeId, Dictionary<GrantId, RecordId>>))]
    private sealed partial class Generated : JsonSerializerContext;
}
