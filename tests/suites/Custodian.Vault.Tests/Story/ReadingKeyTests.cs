using System.Text.Json;
using Custodian.Client.Testing;
using Custodian.Client.Tests.Cli;

namespace Custodian.Vault.Tests.Story;

/// <summary>The key that <c>custody</c> makes for a new account, and with which others encrypt for it.</summary>
[Trait("Stage", "vault")]
public sealed class ReadingKeyTests
{
    [Fact]
    public async Task Share_WithABusinessThatCustodyMadeAnAccountFor_EncryptsForItsRsaKeyOf3072Bits()
    {
        await using TestVault vault = await TestVault.StartAsync();
        using CustodyWithVault anna = new(vault.OptionsFor("anna"), "anna");
        using CustodyWithVault bank = new(vault.OptionsFor("bank"), "bank") { IsAtFullCost = true };
        Assert.Equal(0, (await anna.SayAsync(["put", "-", "--name", "Address"], "1 New Road")).Status);
        await anna.MeetAsync(bank);
        await bank.DoAsync("hybrid-key", "--remove");
        await bank.DoAsync("ask", "anna", "address", "--for", "to write to you", "--by", "Example Bank, 1 High Street");

        string[] share = ["share", "Address", "--ask", "1", "--until", "30d", "--json"];
        string code = JsonElement.Parse((await anna.SayAsync(share)).Output).GetProperty("agree").GetString()!;
        Assert.Equal(0, (await anna.SayAsync([.. share, "--agree", code])).Status);

        Assert.Equal("1 New Road\n", (await bank.SayAsync(["get", "--from", "anna"])).Output);
        VaultAccount account = new(VaultId.Parse("test-vault"), "https://login.test", "bank");
        using AsymmetricAlgorithm key = Assert.Single(vault.Memory.Account(account).Keys!.Reading).OpenForEncryption();
        Assert.Equal(3072, Assert.IsAssignableFrom<RSA>(key).KeySize);
    }
}
