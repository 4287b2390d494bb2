using Custodian.Client.Tests.Cli;
using Custodian.Vault.Tests.Client;

namespace Custodian.Vault.Tests.Hybrid;

/// <summary>What <c>custody</c> tells a reader whose published key is not theirs.</summary>
public sealed class HybridCommandTests : RequestedUserTests
{
    [Fact]
    [Trait("Stage", "vault")]
    public async Task HybridKey_Foreign_IsReplacedAfterAWarningOfItsUnreadableShare()
    {
        CustodyWithVault ben = Keep(new CustodyWithVault(_vault.OptionsFor("ben"), "ben"));
        await ben.DoAsync("contact", "add", "Anna", _anna.Invitation);
        VaultClient thief = Keep(
            await VaultClient.OpenAsync(await File.ReadAllBytesAsync(ben.Folder["root.key"]), _vault.OptionsFor("ben"))
        );
        await ForeignKey.PublishAsync(thief);
        VaultItem passport = await People.PutAsync(_anna, "Passport", "a scan");
        await _anna.ShareAsync(passport.Id, await _anna.AddContactAsync("Ben", thief.Invitation), People.Words, People.Tomorrow);

        Assert.Contains("Anna shares something with you that", (await ben.SayAsync(["list"])).Messages, StringComparison.Ordinal);
        Assert.Contains("is not yours", (await ben.SayAsync(["get", "--from", "Anna"])).Messages, StringComparison.Ordinal);
        Assert.False((await ben.DoAsync("hybrid-key")).GetProperty("published").GetBoolean());
        Assert.True((await ben.DoAsync("hybrid-key", "--publish")).GetProperty("published").GetBoolean());
    }
}
