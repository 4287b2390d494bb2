using System.Text.Json;
using System.Text.Json.Nodes;
using Custodian.Client;

namespace Custodian.Vault.Tests.Formats;

/// <summary>A file in the form of section 7 of docs/spec/consent.md.</summary>
internal sealed class ConsentVectors(string path)
{
    internal const string Committed = "vectors/consent.json";

    internal JsonNode Root { get; } = JsonNode.Parse(File.ReadAllBytes(path))!;

    internal VaultAccount Business => new(VaultId.Parse(Text("vault")), Text("business", "iss"), Text("business", "sub"));

    internal CustodianLogKeys LogKeys => CustodianLogKeys.Parse(Root["log_keys"]!.ToJsonString());

    internal string Text(params string[] names) => (string)names.Aggregate(Root, (node, name) => node[name]!)!;

    internal PrivateJwk Key(string account, string name) =>
        JsonFields.Read(Encoding.UTF8.GetBytes(Root[account]![name]!.ToJsonString()), name, PrivateJwk.Read);

    /// <summary>The receipt of one of the cases.</summary>
    internal string ReceiptOf(string name)
    {
        JsonObject receipt = Root["receipt"]!.DeepClone().AsObject();
        foreach ((string field, JsonNode? value) in Cases("receipts").Single(one => (string)one["name"]! == name)["replace"]!.AsObject())
        {
            receipt.Remove(field);
            if (value is not null)
            {
                receipt[field] = value.DeepClone();
            }
        }

        return receipt.ToJsonString();
    }

    /// <summary>Asserts that our code comes to the file's result in every case.</summary>
    internal void AssertAll()
    {
        AssertObjects();
        AssertCases("links", "refusal", RefusalOf);
        AssertCases("answers", "taken", TakenOf);
        AssertCases("receipts", "refused", RefusedFieldOf);
    }

    private void AssertObjects()
    {
        var request = SignedRequest.ReadUnverified(Text("request", "jws"));
        Assert.Equal(Text("request", "id"), request.Id.ToString());
        Assert.Equal(request.Id, ObjectHash.Of(Text("request", "payload")));
        (byte[] consent, byte[] json) = Answer.OpenGranted(Text("answer", "for_reader"), [Key("business", "reading")]);
        Assert.Equal(
            (Text("answer", "consent"), Text("answer", "json")),
            (Encoding.UTF8.GetString(consent), Encoding.UTF8.GetString(json))
        );
        Assert.Equal(Text("answer", "salt"), Base64Text.Encode(Consent.Read(consent).Salt));
        Assert.Equal(json, Answer.OpenOwn(Text("answer", "for_owner"), [Base64Text.Decode(Text("owner", "own"))], consent).Json);
    }

    private void AssertCases(string list, string result, Func<JsonNode, JsonNode?> ours)
    {
        Assert.NotEmpty(Cases(list));
        Assert.All(Cases(list), one =>
            Assert.Equal($"{one["name"]}: {one[result]?.ToJsonString()}", $"{one["name"]}: {ours(one)?.ToJsonString()}")
        );
    }

    private IEnumerable<JsonNode> Cases(string list) => Root[list]!.AsArray().OfType<JsonNode>();

    private JsonNode? RefusalOf(JsonNode link)
    {
        try
        {
            SignedRequest request = RequestLink.Open(
                (string)link["text"]!,
                Business.Vault,
                (long)Root["now"]!,
                link["allow_trial"] is not null
            );
            byte[] served = Encoding.UTF8.GetBytes((string?)link["contact_file"] ?? Text("business", "contact_file"));
            request.Verify(ContactFile.Read(served), AccountKeys.Verify(Text("business", "keys")));
            return null;
        }
        catch (RequestRefusedException refused)
        {
            return JsonNamingPolicy.SnakeCaseLower.ConvertName(refused.Fault.ToString());
        }
    }

    private JsonNode? TakenOf(JsonNode answer) =>
        JsonSerializer.SerializeToNode(
            AnswerRule
                .Take(answer["grants"]!.AsArray().Select(Check).OfType<AnsweredGrant>())
                .Whole.Select(whole => whole.Grants[0].Answer.Items)
        );

    private AnsweredGrant? Check(JsonNode? grant)
    {
        try
        {
            var arrived = new ArrivedGrant((string)grant!["grant"]!, (string)grant["consent"]!, (long)grant["arrived"]!);
            return AnswerRule.Check(arrived, Business, [Key("business", "reading")], Key("business", "signing").Public);
        }
        catch (VaultFormatException)
        {
            return null;
        }
    }

    private JsonNode? RefusedFieldOf(JsonNode receipt) =>
        Record.Exception(() => VaultReceipt.Verify(ReceiptOf((string)receipt["name"]!), LogKeys)) is { } wrong
            ? Assert.IsType<VaultFormatException>(wrong.InnerException).Fault.Field["receipt.".Length..]
            : null;
}
