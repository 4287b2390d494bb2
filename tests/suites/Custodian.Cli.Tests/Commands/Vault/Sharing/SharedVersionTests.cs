using System.Text.Json;
using Custodian.Vault;
using Custodian.Vault.Accounts;
using Custodian.Vault.Flows;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Tests.Commands.Vault.Sharing;

/// <summary>A share is for one version, with the names that were stored with it.</summary>
public sealed class SharedVersionTests : CustodyVaultTests
{
    [Fact]
    public async Task Put_OfANewVersion_NamesWhoKeepsTheOldOneAndTheCommandThatSharesTheNewOne()
    {
        await _anna.MeetAsync(_bank);
        await _anna.SayAsync(["put", "-", "--name", "restic"], "OLD");
        await ShareAsync(["share", "restic", "--with", "bank", "--for", "emergency", "--until", "2099-01-31"]);
        const string Command = "custody vault share restic --with bank --for emergency --until 2099-01-31";

        (_, _, string messages) = await _anna.SayAsync(["put", "-", "--name", "restic"], "NEW");
        string list = (await _anna.SayAsync(["list"])).Output;

        Assert.Contains("bank keeps version 1 of restic", messages, StringComparison.Ordinal);
        Assert.Contains(Command, messages, StringComparison.Ordinal);
        Assert.Contains("bank can read version 1, not the newest", list, StringComparison.Ordinal);
        Assert.Contains(Command, list, StringComparison.Ordinal);
        await ShareAsync(Command.Split(' ')[2..]);
        Assert.DoesNotContain("custody vault share", (await _anna.SayAsync(["list"])).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Share_OfAnItemWithAnotherFileName_ShowsThatNameInTheConsent()
    {
        await _anna.MeetAsync(_bank);
        using (VaultClient app = await VaultClient.OpenAsync(File.ReadAllBytes(_anna.Folder["root.key"]), _vault.OptionsFor("anna")))
        {
            // An import keeps a card as it is, as version 1.7 did for every item.
            StoringFlow storing = new(app.Session, new PendingFolder(null, TimeProvider.System));
            using MemoryStream content = new("result"u8.ToArray());
            Card card = new("Letter", "text/plain", "clinic-result.txt", content.Length, app.Session.NowMs);
            using PendingPut put = await storing.UploadAsync(AttributeId.Draw(), content, card, progress: null, default);
            await app.Session.ChangeAsync(draft => draft.Put(put.Attribute, 1, put.Key, put.Card, put.Content), default);
        }

        await _anna.DoAsync("rename", "Letter", "Mail");

        string consent = await ShareAsync(["share", "Mail", "--with", "bank", "--for", "a test", "--until", "30d"]);

        Assert.Contains("what         Letter (", consent, StringComparison.Ordinal);
        Assert.Contains("file name    clinic-result.txt\n", consent, StringComparison.Ordinal);
    }

    /// <returns>The consent.</returns>
    private async Task<string> ShareAsync(string[] words)
    {
        JsonElement asked = JsonElement.Parse((await _anna.SayAsync([.. words, "--json"])).Output);
        await _anna.DoAsync([.. words, "--agree", asked.GetProperty("agree").GetString()!]);
        return asked.GetProperty("consent").GetString()!;
    }
}
