using Custodian.Vault;

namespace Custodian.Client.Tests.Cli;

/// <summary>Two devices stored a thing under one name at the same time.</summary>
public sealed class VaultSameNamesTests : CustodyVaultTests
{
    [Fact]
    public async Task Put_SeveralThingsHaveTheName_StoresNothingAndDescribesThem()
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

        (int status, _, string messages) = await _anna.SayAsync(["put", "-", "--name", "contract"], "a new version");

        Assert.NotEqual(0, status);
        Assert.Contains("2 things are called contract", messages, StringComparison.Ordinal);
        Assert.Contains("(3 bytes, ", messages, StringComparison.Ordinal);
        Assert.Contains("(9 bytes, ", messages, StringComparison.Ordinal);
    }
}
