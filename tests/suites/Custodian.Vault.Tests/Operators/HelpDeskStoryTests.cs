using System.Text.Json;
using Custodian.Client.Tests.Cli;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Operators;

/// <summary>What <c>custody</c> tells a person of the operator's acts.</summary>
[Trait("Stage", "vault")]
public sealed class HelpDeskStoryTests
{
    [Fact]
    public async Task Custody_ThroughASuspensionAndAnErasure_SaysWhatTheOperatorDid()
    {
        using VaultFolder folder = new();
        await using ServedVault vault = await ServedVault.StartAsync(folder);
        using var anna = new CustodyWithVault(vault.OptionsFor("anna"), "anna");
        using var newDevice = new CustodyWithVault(vault.OptionsFor("anna"), "anna");
        Assert.Equal(0, (await anna.SayAsync(["put", "-", "--name", "Passport"], "P123")).Status);

        Assert.Equal((0, 0), (await folder.AccountAsync("show"), await folder.AccountAsync("suspend")));
        foreach (CustodyWithVault device in new[] { anna, newDevice })
        {
            Assert.Equal((1, "account_suspended", "the vault's operator has suspended this account"), await FailureAsync(device));
        }

        Assert.Equal(0, await folder.AccountAsync("resume"));
        Assert.Equal("P123", (await anna.SayAsync(["get", "Passport", "--out", "-"])).Output);

        Assert.Equal(0, await folder.AccountAsync("destroy --yes"));
        Assert.Equal("account_gone", (await FailureAsync(anna)).Error);
        Assert.Equal(0, (await anna.SayAsync(["put", "-", "--name", "Note", "--restored"], "new")).Status);

        await vault.WaitForCheckpointAsync();
        IEnumerable<JsonElement> events = (await anna.DoAsync("history")).GetProperty("events").EnumerateArray();
        Assert.Equal(
            ["destroyed", "resumed", "suspended", "shown"],
            events.Select(each => each.GetProperty("operator_act").GetString()).OfType<string>()
        );
        Assert.Contains("the vault's operator erased your account", (await anna.SayAsync(["history"])).Output, StringComparison.Ordinal);
    }

    private static async Task<(int Status, string? Error, string? Message)> FailureAsync(CustodyWithVault device)
    {
        (int status, string output, _) = await device.SayAsync(["list", "--json"]);
        JsonElement failure = JsonElement.Parse(output);
        return (status, failure.GetProperty("error").GetString(), failure.GetProperty("message").GetString());
    }
}
