using System.Buffers.Text;

namespace Custodian.Cli.Tests.Reporting.Errors;

/// <summary>A failure names its cause and the next step.</summary>
public sealed class VaultCausesTests : CustodyVaultTests
{
    [Fact]
    public async Task AnyCommand_TokenHasExpired_SaysWhenAndToLogIn()
    {
        string claims = Base64Url.EncodeToString("""{"iss":"https://login.test","sub":"anna","aud":"test-vault","exp":86400}"""u8);
        using CustodyWithVault device = new(_vault.OptionsFor("anna") with { Token = _ => new($"e30.{claims}.none") }, "anna");
        _vault.Script.Accepts = _ => false;

        await AssertFailsAsync(device, ["list"], 6, "expired on 1970-01-02", "custody login");
    }

    /// <summary>A proxy that ends TLS shows a certificate of its own.</summary>
    [Fact]
    public async Task AnyCommand_AnotherServerAnswers_NamesAProxyAsACause()
    {
        await using TestVault proxy = await TestVault.StartAsync();
        _anna.Locate(proxy.OptionsFor("anna").Address);

        await AssertFailsAsync(_anna, ["list"], 1, "not trusted", "proxy");
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Put_FolderForUploadsCannotBeMade_NamesIt()
    {
        await _anna.DoAsync("contact");
        string uploads = _anna.Folder.Write("state/custody/vaults/test-vault.uploads", "a file in its place");

        await AssertFailsAsync(_anna, ["put", _anna.Folder.Write("scan.pdf", "a page")], 1, $"cannot be kept in {uploads}", "hint: ");
    }

    private static async Task AssertFailsAsync(CustodyWithVault device, string[] command, int expected, string cause, string next)
    {
        (int status, _, string messages) = await device.SayAsync(command);

        Assert.Equal(expected, status);
        Assert.Contains(cause, messages, StringComparison.Ordinal);
        Assert.Contains(next, messages, StringComparison.Ordinal);
    }
}
