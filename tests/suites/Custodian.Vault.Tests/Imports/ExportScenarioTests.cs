using System.Text.Json.Nodes;
using Custodian.Vault.Flows;
using Custodian.Vault.Imports;

namespace Custodian.Vault.Tests.Imports;

/// <summary>Tests the rules of export and import: the scenarios that both SDKs share, and mutated lists.</summary>
public sealed class ExportScenarioTests
{
    private static readonly JsonNode Scenarios = JsonNode.Parse(
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "vectors", "export.json"))
    )!;

    [Fact]
    public void Names_OfEachScenario_AreAsExpected()
    {
        Assert.All(Rows("files"), row =>
            Assert.Equal(
                (string?)row["expected"],
                ExportName.Of((string)row["name"]!, "ID v1", ExportName.ExtensionOf((string?)row["file"]))
            )
        );
        Assert.All(Rows("directories"), row =>
            Assert.Equal((string?)row["expected"], string.Join('/', ExportName.OfFolder((string)row["folder"]!)))
        );
    }

    [Fact]
    public void PlainPaths_OfEachScenario_AreAsExpected()
    {
        foreach (JsonNode row in Rows("plain"))
        {
            PlainPaths paths = new();
            Assert.All(row["folders"]!.AsArray(), pair => Assert.Equal((string?)pair![1], paths.OfFolder((string)pair[0]!)));
            foreach (JsonNode? item in row["items"]!.AsArray())
            {
                (string folder, string type) = ((string?)item!["folder"] ?? "", (string?)item["type"] ?? "application/octet-stream");
                Assert.Equal((string?)item["expected"], paths.OfItem(folder, (string)item["name"]!, type, (string?)item["file"]));
            }
        }
    }

    [Fact]
    public void List_OfEachScenario_IsRefusedWithItsField() => Assert.All(Rows("refused"), row =>
        {
            JsonObject list = With(
                new JsonObject { ["items"] = new JsonArray([.. row["items"]!.AsArray().Select(ItemWith)]) },
                row["list"]
            );
            VaultFormatException refusal = Assert.Throws<VaultFormatException>(() => ImportList.Read(BytesOf(list), "items"));
            Assert.Equal((string?)row["field"], refusal.Fault.Field);
        });

    [Fact]
    public void List_Mutated_IsReadOrRefusedWithAField()
    {
        JsonObject list = new()
        {
            ["items"] = new JsonArray(ItemWith(new JsonObject { ["folder"] = "a/b" })),
            ["folders"] = new JsonArray("a"),
        };

        IEnumerable<Type?> outcomes = Mutants
            .Of(BytesOf(list), 2000, "lists")
            .Select(json => Record.Exception(() => ImportList.Read(json, "items"))?.GetType());

        Assert.Equal([null, typeof(VaultFormatException)], outcomes.Distinct().OrderBy(type => type?.Name));
    }

    [Fact]
    public void Plan_OfEachScenario_IsAsExpected() => Assert.All(Rows("plans"), row =>
        {
            int[] trash = [.. row["trash"]!.AsArray().Select(at => (int)at!)];
            List<HeldItem> held =
            [
                .. row["held"]!.AsArray().Select((cards, at) => new HeldItem(AttributeId.Draw(), CardsOf(cards), trash.Contains(at))),
            ];
            ImportRule rule = new(held);

            Assert.Equal(
                row["expected"]!.AsArray().Select(step => ((int?)step!["into"], (string)step["store"]!)),
                [
                    .. from cards in row["listed"]!.AsArray()
                    let step = rule.Decide(CardsOf(cards))
                    select (step.Into is null ? (int?)null : held.IndexOf(step.Into), ((string)cards!)[step.Known..]),
                ]
            );
        });

    private static JsonNode[] Rows(string name) => [.. Scenarios[name]!.AsArray().Select(row => row!)];

    private static byte[] BytesOf(JsonNode json) => Encoding.UTF8.GetBytes(json.ToJsonString());

    private static Card[] CardsOf(JsonNode? letters) =>
        [.. ((string)letters!).Select(letter => new Card($"{letter}", "text/plain", null, 0, 0))];

    private static JsonObject ItemWith(JsonNode? fields) => With(Scenarios["usual_item"]!.DeepClone().AsObject(), fields);

    private static JsonObject With(JsonObject json, JsonNode? fields)
    {
        foreach ((string name, JsonNode? value) in fields?.AsObject() ?? [])
        {
            json[name] = value?.DeepClone();
        }

        return json;
    }
}
