using Custodian.Vault;

namespace Custodian.Cli.Tests.Commands.Vault.Items;

/// <summary>Two devices stored an item under one name at the same time.</summary>
public sealed class VaultSameNamesTests : CustodyVaultTests
{
    [Fact]
    public async Task Put_SeveralItemsHaveTheName_NeedsTheId()
    {
        using (
            VaultClient device = await VaultClient.OpenAsync(
                await File.ReadAllBytesAsync(_anna.Folder["root.key"]),
                _vault.OptionsFor("anna")
            )
        )
        {
            foreach (string text in (string[])["one", "the other"])
            {
                await device.PutAsync(new MemoryStream(Encoding.UTF8.GetBytes(text)), new VaultCard("Contract"));
            }
        }

        (int ofScript, _, string warning) = await _anna.SayAsync(["put", "-", "--name", "contract"], "a new version");
        using PseudoTerminal terminal = new();
        _anna.TerminalPath = terminal.Path;
        (int ofPerson, _, string refusal) = await _anna.SayAsync(["put", "-", "--name", "contract"], "a new version");
        string id = (await _anna.DoAsync("list")).GetProperty("items")[0].GetProperty("id").GetString()!;
        (int byId, _, _) = await _anna.SayAsync(["put", "-", $"--name={id}"], "a new version");

        Assert.Equal((8, 8, 0), (ofScript, ofPerson, byId));
        Assert.Contains("2 items are called contract", warning, StringComparison.Ordinal);
        Assert.Contains(id, refusal, StringComparison.Ordinal);
        Assert.Equal(1, (await _anna.DoAsync("list")).GetProperty("old_versions").GetArrayLength());
    }

    /// <summary>Only the id tells two items of one name apart, and one id in 64 begins so.</summary>
    [Fact]
    public async Task Get_IdBeginsWithAHyphen_IsLookedFor() =>
        Assert.Equal(7, (await _anna.SayAsync(["get", "-xAAAAAAAAAAAAAAAAAAAA"])).Status);
}
