using System.Text.Json;

namespace Custodian.Vault.Tests.Client;

/// <summary>A contact's words stay text in every file of an export.</summary>
public sealed class ForeignTextTests : VaultUserTests
{
    private const string Forged = "Withdrawn: 2020-01-01 00:00:00 UTC";

    private static readonly string[] Controls =
    [
        "\n",
        "\r",
        "\u001b[2K",
        "\u0085",
        "\u2028",
        "\u2029",
        "\u202E",
        "\u2067",
        "\u200F",
        "\u061C",
    ];

    [Fact]
    public async Task Export_WithControlsInEveryWordOfAContact_HasNoneAndKeepsTheProof()
    {
        string words = string.Concat(Controls.Select(control => $"a{control}{Forged}"));
        VaultClient bank = await _people.DeviceOf("bank");
        var consent = new VaultConsent(words, words, words) { Place = words, Withdraw = words };
        VaultItem item = await _anna.PutAsync(new MemoryStream([1]), new VaultCard(words, File: words));
        await bank.AddContactAsync(words, _anna.Invitation);
        VaultShare share = await _anna.ShareAsync(item.Id, await _anna.AddContactAsync(words, bank.Invitation), consent, People.Tomorrow);
        await bank.RefreshAsync();
        string folder = Directory.CreateTempSubdirectory("vault-export").FullName;
        try
        {
            await _anna.ExportAsync(Directory.CreateDirectory(Path.Combine(folder, "anna")).FullName);
            await bank.ExportAsync(Directory.CreateDirectory(Path.Combine(folder, "bank")).FullName);

            string[] files = Directory.GetFiles(folder, "*", SearchOption.AllDirectories);
            Assert.All(files, file => Assert.DoesNotContain(file, IsControl));
            Assert.All(files.Where(file => Path.GetExtension(file) is ".txt" or ".json").SelectMany(LinesOf), line =>
            {
                Assert.DoesNotContain(line, IsControl);
                Assert.False(line.StartsWith(Forged, StringComparison.Ordinal));
            });
            foreach (string proofs in (string[])["anna/consents", "bank/received"])
            {
                string last = LinesOf(Assert.Single(Directory.GetFiles(Path.Combine(folder, proofs))))[^1];
                Assert.Equal(Grant.ReadUnverified(share.SignedGrant).Consent, ObjectHash.Of(Convert.FromBase64String(last)));
            }

            using var list = JsonDocument.Parse(await File.ReadAllTextAsync(Path.Combine(folder, "anna", "list.json")));
            Assert.Equal(words, list.RootElement.GetProperty("items")[0].GetProperty("name").GetString());
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    [Fact]
    public async Task Failure_ThatNamesAContact_IsOneLine()
    {
        var stranger = new VaultContact($"Ben\n{Forged}\u202E", "https://login.test", "ben");
        VaultException failure = await Assert.ThrowsAsync<VaultException>(() => _anna.RemoveContactAsync(stranger));
        Assert.DoesNotContain(failure.Message, IsControl);
    }

    [Theory]
    [InlineData("Zoë Müller")]
    [InlineData("בנק לאומי")]
    [InlineData("می\u200Cخواهم")]
    [InlineData("👩\u200D👧")]
    public void Line_OfAnOrdinaryName_IsTheName(string name) => Assert.Equal(name, ForeignText.Line(name));

    private static bool IsControl(char c) => Controls.Any(control => control[0] == c);

    private static string[] LinesOf(string file) => File.ReadAllText(file).TrimEnd('\n').Split('\n');
}
