using System.Text.Json;
using System.Text.Json.Nodes;
using Custodian.Client;
using Custodian.Protocol.Log;

namespace Custodian.Vault.Tests.Formats;

/// <summary>A third party checks a receipt without any server.</summary>
public sealed class ReceiptTests
{
    private static readonly ConsentVectors Vectors = new(ConsentVectors.Committed);
    private static readonly CustodianLogKeys Keys = Vectors.LogKeys;
    private static readonly string Good = Vectors.ReceiptOf("unchanged");

    [Fact]
    public void Verify_OfAReceiptThatAnEditorSavedAgain_SaysWhoAgreedToWhat()
    {
        string saved = "\uFEFF" + JsonNode.Parse(Good)!.ToJsonString(new JsonSerializerOptions { WriteIndented = true, NewLine = "\r\n" });
        VaultReceipt receipt = VaultReceipt.Verify(saved, Keys);
        Assert.Equal(("anna", "bank", "to open an account"), (receipt.Owner.Subject, receipt.Reader.Subject, receipt.Consent.Purpose));
        Assert.Equal(
            ("bank.example", "application 7", "name"),
            (receipt.Question!.Domain, receipt.Question.Reference, receipt.Question.Kind)
        );
        Assert.Equal(Vectors.Key("owner", "signing").Public.Thumbprint.ToString(), receipt.OwnerKey);
        Assert.Equal(receipt.Agreed.AddDays(1), receipt.Withdrawn);
        Assert.Equal(Questioning.Now, receipt.Confirmation!.Granted.ToUnixTimeMilliseconds());
        Assert.True(JsonNode.DeepEquals(JsonNode.Parse(Good), JsonNode.Parse(receipt.ToJson())));
    }

    [Theory]
    [InlineData("entry about another grant")]
    [InlineData("entry of another event")]
    public void Verify_WithAnotherEntryOfTheSameLog_ConfirmsNoLogin(string name) =>
        Assert.Contains(
            "receipt.granted should be the log's entry about this grant",
            Refusal(Vectors.ReceiptOf(name)),
            StringComparison.Ordinal
        );

    [Fact]
    public void Verify_OfAWithdrawalByANewerKey_HasOnlyTheLogsWord()
    {
        VaultReceipt receipt = VaultReceipt.Verify(Vectors.ReceiptOf("withdrawn by a newer key"), Keys);
        Assert.Equal((true, false, true), (receipt.HasWithdrawal, receipt.Withdrawn.HasValue, receipt.Confirmation!.Withdrawn.HasValue));
    }

    [Fact]
    public void Read_WithoutTheVaultsKeys_ConfirmsNothing()
    {
        Assert.Null(VaultReceipt.ReadUnconfirmed(Good).Confirmation);
        var others = CustodianLogKeys.Parse(
            Vectors.Root["log_keys"]!.ToJsonString().Replace("vault.example", "other.example", StringComparison.Ordinal)
        );
        Assert.Contains(
            "no key of that vault",
            Assert.Throws<FormatException>(() => VaultReceipt.Verify(Good, others)).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Verify_WithAFurtherSignatureOfAKnownKey_NeedsItToBeRight()
    {
        byte[] seed = Draws.Bytes("second key of the log", 32);
        NoteKey second = NoteKey.Create("vault.example/log", NoteKeyType.Ed25519, NoteKey.PublicKeyOf(seed))!;
        var both = CustodianLogKeys.Parse(Vectors.Root["log_keys"]!.ToJsonString() + $$"""{ "vault.example": ["{{second}}"] }""");
        var receipt = Receipt.Read(Good);
        string changed = (
            receipt with
            {
                Checkpoint = receipt.Checkpoint + NoteKey.Sign(second.Name, seed, "another text\n").Line,
            }
        ).ToJson();
        Assert.NotNull(VaultReceipt.Verify(changed, Keys).Confirmation);
        Assert.Throws<FormatException>(() => VaultReceipt.Verify(changed, both));
    }

    [Fact]
    public void Verify_OfAReceiptAlteredInAnyField_FailsWithItsCause()
    {
        JsonNode receipt = JsonNode.Parse(Good)!;
        var draws = new Draws("altered receipts");
        foreach (JsonValue value in Leaves(receipt).ToArray())
        {
            JsonNode place = value;
            for (int i = 0; i < 8; i++)
            {
                JsonNode altered = value.TryGetValue(out string? text) ? Altered(text, draws.Next(text.Length)) : (long)value + i + 1;
                place.ReplaceWith(altered);
                place = altered;
                Assert.Matches("^receipt[.]|no key of that vault", Refusal(receipt.ToJsonString()));
            }

            place.ReplaceWith<JsonNode>(value);
        }

        Assert.NotNull(VaultReceipt.Verify(receipt.ToJsonString(), Keys).Confirmation);
    }

    [Fact]
    public void Read_OfMutants_RefusesWithACause()
    {
        foreach (string mutant in Mutants.OfText(Good, 200, "receipts"))
        {
            Questioning.AssertReadOrRefused<FormatException>(() => VaultReceipt.ReadUnconfirmed(mutant), mutant);
        }

        Assert.Contains("at most", Refusal(Good + new string(' ', Receipt.MaxLength)), StringComparison.Ordinal);
    }

    [Fact]
    public void SignerRecovery_OfASignature_GivesTwoKeysWithTheSignersAmongThem()
    {
        PublicJwk[] keys = [.. SignerRecovery.KeysOf(Questioning.Signed.Jws)];
        Assert.Equal([true, true], keys.Select(Questioning.Signed.IsSignedBy));
        Assert.Single(keys, key => key.Thumbprint == Questioning.Bank.Signing.Public.Thumbprint);
        Assert.Empty(SignerRecovery.KeysOf($"e30.e30.{Base64Text.Encode(new byte[64])}"));
        Assert.Empty(SignerRecovery.KeysOf("e30.e30."));
    }

    private static string Altered(string text, int at) => $"{text[..at]}{(text[at] == 'A' ? 'Q' : 'A')}{text[(at + 1)..]}";

    private static IEnumerable<JsonValue> Leaves(JsonNode? node) =>
        node switch
        {
            JsonObject members => members.SelectMany(member => Leaves(member.Value)),
            JsonArray items => items.SelectMany(Leaves),
            _ => [node!.AsValue()],
        };

    private static string Refusal(string json) => Assert.Throws<FormatException>(() => VaultReceipt.Verify(json, Keys)).Message;
}
