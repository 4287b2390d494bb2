using System.Text.Json.Nodes;
using Custodian.Client;
using Custodian.Vault.Accounts;
using Custodian.Vault.Tests.Client;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Story;

/// <summary>Receipts of an answer, with the log of the real service.</summary>
[Trait("Stage", "vault")]
public sealed class ReceiptStoryTests
{
    [PythonFact]
    public async Task Receipts_OfBothSides_VerifyWithoutTheVaultAlsoInPython()
    {
        using var folder = new VaultFolder();
        (string keys, string[] receipts) = await AnswerWithdrawAndDeleteAsync(folder);
        await File.WriteAllTextAsync(folder.At("keys.json"), keys);
        foreach (string json in receipts)
        {
            VaultReceipt receipt = VaultReceipt.Verify(json, CustodianLogKeys.Parse(keys));
            Assert.Equal(("anna", "bank.example", "passport"), (receipt.Owner.Subject, receipt.Question!.Domain, receipt.Question.Kind));
            Assert.True(receipt is { Withdrawn: not null, Confirmation.Withdrawn: not null });
            await File.WriteAllTextAsync(folder.At("receipt.json"), json);
            PythonScript.Run("verify_receipt.py", folder.At("receipt.json"), folder.At("keys.json"));
        }
    }

    /// <returns>The keys of the log, the owner's receipt from before the deletion, and the reader's from after it.</returns>
    private static async Task<(string Keys, string[] Receipts)> AnswerWithdrawAndDeleteAsync(VaultFolder folder)
    {
        await using ServedVault vault = await ServedVault.StartAsync(folder);
        using VaultClient bank = await VaultClient.OpenAsync(People.RootOf("bank"), vault.OptionsFor("bank"));
        VaultOptions options = vault.OptionsFor("anna") with { NewWebHandler = () => new Site(bank.InvitationJson) };
        using VaultClient anna = await VaultClient.OpenAsync(People.RootOf("anna"), options);
        VaultItem item = await People.PutAsync(anna, "Passport", "X1234567");
        GivenAnswer answer = await anna.AnswerRequestAsync(await anna.OpenRequestAsync(await LinkAsync(vault)), [item, item, item]);
        GrantId grant = answer.Shares.Single(share => share.Question!.Kind == "passport").Id;
        await anna.WithdrawAsync(grant);
        VaultReceipt hers = await anna.GetReceiptAsync(grant);
        await anna.DeleteAccountAsync();
        VaultReceipt theirs = await bank.GetReceiptAsync(grant);
        var keys = new JsonObject { [Person.Vault.Value] = new JsonArray([.. vault.Runtime.LogKey.Public.Select(key => (JsonNode)key)]) };
        return (keys.ToJsonString(), [hers.ToJson(), theirs.ToJson()]);
    }

    private static async Task<string> LinkAsync(ServedVault vault)
    {
        using VaultSession bank = await AccountOpening.OpenAsync(People.RootOf("bank"), vault.OptionsFor("bank"), default);
        using Keyring keyring = bank.OpenKeyring();
        ConsentRequest request = Questioning.Request with { Asker = bank.Account, Expires = People.Tomorrow.ToUnixTimeMilliseconds() };
        return RequestLink.Of(request.Sign(keyring.Signing));
    }

    private sealed class Site(string contactFile) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            Task.FromResult(new HttpResponseMessage { Content = new StringContent(contactFile) });
    }
}
