using Custodian.Vault;

namespace Custodian.Client.Tests.Cli;

/// <summary>Two devices stored a thing under one name at the same time, or two contacts have one name.</summary>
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

    [Fact]
    public async Task Contact_SecondOfOneName_IsWarnedAboutAndFoundByTheLogin()
    {
        using var ben = new CustodyWithVault(_vault.OptionsFor("ben"), "ben");
        await _anna.MeetAsync(_bank);

        (int status, _, string warning) = await _anna.SayAsync([
            "contact",
            "add",
            "Bank",
            (await ben.DoAsync("contact")).GetProperty("invitation").GetString()!,
        ]);
        (_, _, string refusal) = await _anna.SayAsync(["contact", "remove", "BANK"]);
        await _anna.DoAsync("contact", "remove", "ben");

        Assert.Equal(0, status);
        Assert.Contains("another contact of yours is called Bank, too", warning, StringComparison.Ordinal);
        Assert.Contains("use the name of their login: ", refusal, StringComparison.Ordinal);
        Assert.Equal(1, (await _anna.DoAsync("contact")).GetProperty("contacts").GetArrayLength());
    }
}
