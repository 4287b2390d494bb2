using System.Text.Json;
using Custodian.Cli.Reporting;
using Custodian.Client.Tests.Cli;

namespace Custodian.Vault.Tests.Business;

/// <summary><c>custody vault request</c>.</summary>
public sealed class VaultRequestCommandTests : BusinessTests
{
    private static readonly string[] Request = ["request", "--for", "to open an account", "--by", "Bank, 1 High Street"];

    [Fact]
    public async Task Request_WithItsPublishedFile_IsAnsweredAndReleasedUnderTheSameRoot()
    {
        using CustodyWithVault shop = new(Vault.OptionsFor("shop"), "shop");
        JsonElement made = await shop.DoAsync([
            .. Request,
            .. "name birthdate --optional passport --domain Shop.Example --read-days 2 --return https://shop.example/back".Split(' '),
            "--publish",
            shop.Folder["contact.json"],
        ]);
        using var server = new BusinessClient(File.ReadAllBytes(shop.Folder["root.key"]), Vault.OptionsFor("shop"), new("shop.example"));
        using Customer anna = await Customer.BeginAsync(Vault.OptionsFor("anna"), File.ReadAllText(shop.Folder["contact.json"]));

        GivenAnswer given = await anna.AnswerAsync(made.GetProperty("link").GetString()!, "Anna", "1990-04-17", null);

        ReleasedAnswer answer = (
            await server.ReleaseAsync(await AnswersAsync(server), made.GetProperty("reference").GetString()!, given.Code)
        )!;
        Assert.Equal(["name", "birthdate"], answer.Items.Select(item => item.Kind));
        Assert.Equal(TimeSpan.FromDays(2), given.Shares[0].Until - given.Shares[0].From);
        Assert.Equal($"https://shop.example/back#code={given.Code}", given.ReturnAddress?.AbsoluteUri);
    }

    [Fact]
    public async Task Request_AtATerminalAndIntoAFile_ShowsTheQrCodeOnlyAtTheTerminal()
    {
        using CustodyWithVault shop = new(Vault.OptionsFor("shop"), "shop");
        string[] arguments = [.. Request, "name", "--domain", "shop.example", "--app", "https://app.example/"];

        string[] shown = (await shop.SayAsync(arguments)).Output.Split('\n');
        var tooLong = await shop.SayAsync([.. arguments, "--text", new string('w', 2500)]);
        shop.IsOutputRedirected = true;
        string written = (await shop.SayAsync(arguments)).Output;

        // Two lines of light margin, then the dark top row of the pattern in the corner.
        Assert.StartsWith("████ ▄▄▄▄▄ █", shown[4], StringComparison.Ordinal);
        Assert.Contains("too long for a QR code", tooLong.Messages, StringComparison.Ordinal);
        Assert.Matches(@"\Ahttps://app\.example/#request=[\w.-]+\n\z", written);
    }

    [Theory]
    [InlineData("--domain shop.example", "name what you ask for")]
    [InlineData("name --domain https://shop.example", "domain")]
    [InlineData("name --domain localhost:8080", "--allow-localhost")]
    [InlineData("name --domain shop.example --return https://other.example/", "return")]
    [InlineData("name --domain shop.example --app app.example", "--app")]
    [InlineData("name --domain shop.example --read-days 0", "--read-days")]
    [InlineData("name --domain shop.example --optionl email", "--optionl")]
    public async Task Request_WrongOption_NamesItAndWritesNothing(string options, string named)
    {
        using CustodyWithVault shop = new(Vault.OptionsFor("shop"), "shop");

        var (status, output, messages) = await shop.SayAsync([.. Request, .. options.Split(' '), "--publish", shop.Folder["contact.json"]]);

        Assert.Equal((ExitCode.Usage, ""), (status, output));
        Assert.Contains(named, messages, StringComparison.Ordinal);
        Assert.False(File.Exists(shop.Folder["contact.json"]));
    }
}
