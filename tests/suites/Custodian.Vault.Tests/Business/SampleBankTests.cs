using System.Net;
using Custodian.Client;
using Custodian.Client.Testing;
using Custodian.Vault.Tests.Service;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Vault.Tests.Business;

/// <summary>The site in client-sdk/samples/Bank.</summary>
public sealed class SampleBankTests
{
    private const string Scan = "%PDF-1.7 a scan";
    private const string Address = "1 Mill Lane\r\nLeeds\n";
    private const string Drawing = """<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>""";

    [PythonFact]
    [Trait("Stage", "vault")]
    public async Task Story_AStrangerAnswersWithdrawsAndDeletes_TheBankReadsSeesItAndKeepsAReceiptThatPythonVerifies()
    {
        using VaultFolder folder = new();
        await using ServedVault vault = await ServedVault.StartAsync(folder);
        await using SampleBank bank = await SampleBank.StartAsync(vault.OptionsFor("bank"), SampleBank.LogKeysOf(vault));
        using Customer anna = await Customer.BeginAsync(vault.OptionsFor("anna"), contactFile: null);
        using Browser visitor = new(bank.Address),
            staff = new(bank.Address);

        GivenAnswer given = await anna.AnswerAsync(await visitor.BeginAsync(), "Anna", "1990-04-17", Scan, Address);
        Assert.Contains(
            "Your account is open",
            await visitor.SubmitAsync(given.ReturnAddress!.AbsolutePath, "code", given.Code),
            StringComparison.Ordinal
        );
        await staff.SubmitAsync("/login", "password", SampleBank.StaffPassword);
        Assert.Contains("1990-04-17", await staff.ReadAsync("/staff/1"), StringComparison.Ordinal);
        Assert.Equal(Scan, await staff.ReadAsync("/staff/1?item=2&handler=file"));

        await bank.WhileStoppedAsync(async () =>
        {
            await anna.App.WithdrawAsync(given.Shares.Single(share => share.Question!.Kind == "passport").Id);
            await anna.App.DeleteAccountAsync();
        });

        string receipt = "";
        await Eventually.HoldsAsync(async () =>
            VaultReceipt.ReadUnconfirmed(receipt = await staff.ReadAsync("/staff/1?item=2&handler=receipt")).HasWithdrawal
        );
        await Eventually.HoldsAsync(async () =>
            (await staff.ReadAsync("/staff")).Contains("Name: Vault deleted", StringComparison.Ordinal)
        );
        Assert.Contains("Passport: Withdrawn", await staff.ReadAsync("/staff"), StringComparison.Ordinal);
        Assert.DoesNotContain("1990-04-17", await staff.ReadAsync("/staff/1"), StringComparison.Ordinal);
        Assert.NotNull(VaultReceipt.Verify(receipt, CustodianLogKeys.Load(bank.Folder["keys.json"])).Confirmation?.Withdrawn);
        PythonScript.Run("verify_receipt.py", bank.Folder.Write("receipt.json", receipt), bank.Folder["keys.json"]);
    }

    [Fact]
    public async Task Apply_ForwardedLink_OpensNoAccountInAnyBrowser()
    {
        await using TestVault vault = await TestVault.StartAsync();
        await using SampleBank bank = await StartAsync(vault);
        using Customer anna = await Customer.BeginAsync(vault.OptionsFor("anna"), contactFile: null);
        using Browser mallorys = new(bank.Address),
            annas = new(bank.Address);

        GivenAnswer given = await anna.AnswerAsync(await mallorys.BeginAsync(), "Anna", "1990-04-17", Scan, Address);

        Assert.Contains("give the code to nobody", await annas.ReadAsync("/apply"), StringComparison.Ordinal);
        await annas.BeginAsync();
        Assert.Contains(
            "fits no answer",
            await annas.SubmitAsync($"/apply?reference={given.Reference}", "code", given.Code),
            StringComparison.Ordinal
        );
        Assert.Contains("fits no answer", await mallorys.SubmitAsync("/apply", "code", "AAAAAAAAAAAAAAAA"), StringComparison.Ordinal);
        Assert.Empty(bank.Site.Services.GetRequiredService<ExampleBank.Ledger>().ListAccounts(long.MaxValue, 1));
    }

    [Fact]
    public async Task Pages_CodeBeforeTheEventAndMarkupInEachItem_OpenTheAccountAndShowOnlyTextToStaffAlone()
    {
        await using TestVault vault = await TestVault.StartAsync();
        await using SampleBank bank = await StartAsync(vault);
        await bank.Site.Services.GetRequiredService<ExampleBank.Inbox>().StopAsync(CancellationToken.None);
        using Customer mallory = await Customer.BeginAsync(vault.OptionsFor("<img src=x>"), contactFile: null);
        using Browser browser = new(bank.Address);
        GivenAnswer given = await mallory.AnswerAsync(
            await browser.BeginAsync(),
            "<img src=x>\u202E",
            "1990-04-17",
            Scan + Drawing,
            "<img src=x>"
        );

        using var forged = new FormUrlEncodedContent([new("code", given.Code)]);
        Assert.Equal(HttpStatusCode.BadRequest, (await browser.Http.PostAsync("/apply", forged)).StatusCode);
        string welcome = await browser.SubmitAsync("/apply", "code", given.Code);
        Assert.Contains("is wrong", await browser.SubmitAsync("/login", "password", "a guess"), StringComparison.Ordinal);
        foreach (string path in new[] { "/staff", "/staff/1", "/staff/1?item=0&handler=receipt", "/staff/1?item=2&handler=file" })
        {
            Assert.Equal("/login", (await browser.Http.GetAsync(path)).RequestMessage!.RequestUri!.AbsolutePath);
        }

        string list = await browser.SubmitAsync("/login", "password", SampleBank.StaffPassword);
        foreach (string page in new[] { welcome, list, await browser.ReadAsync("/staff/1") })
        {
            Assert.Contains("<bdi>&lt;img src=x&gt;</bdi>", page, StringComparison.Ordinal);
            Assert.DoesNotMatch("<img src=x|<svg|202E", page);
        }

        using HttpResponseMessage file = await browser.Http.GetAsync("/staff/1?item=2&handler=file");
        Assert.Equal("application/octet-stream", file.Content.Headers.ContentType?.MediaType);
        Assert.Equal(
            ("attachment", "account-1-passport.pdf"),
            (file.Content.Headers.ContentDisposition?.DispositionType, file.Content.Headers.ContentDisposition?.FileName)
        );
        Assert.StartsWith("default-src 'none'", file.Headers.GetValues("Content-Security-Policy").Single(), StringComparison.Ordinal);
        using HttpResponseMessage contact = await browser.Http.GetAsync(BusinessSite.ContactFilePath);
        Assert.Equal("*", contact.Headers.GetValues("Access-Control-Allow-Origin").Single());
    }

    [Fact]
    [Trait("Stage", "vault")]
    public async Task Apply_AnswersThatTheStaffCannotRead_SaysWhyAndAcceptsTheCorrectedOne()
    {
        await using TestVault vault = await TestVault.StartAsync();
        await using SampleBank bank = await StartAsync(vault);
        using Customer anna = await Customer.BeginAsync(vault.OptionsFor("anna"), contactFile: null);
        using Browser browser = new(bank.Address);
        string link = await browser.BeginAsync();
        async Task<string> ApplyAsync(params string[] texts) =>
            await browser.SubmitAsync("/apply", "code", (await anna.AnswerAsync(link, texts)).Code);

        Assert.Matches(
            "(?s)Date of birth: This is no date.*Passport: This is too large. We accept up to 20 MB",
            await ApplyAsync("Anna", "soon", Scan + new string('x', 22_000_000), Address)
        );
        Assert.Matches(
            "(?s)Date of birth: This date is in the future.*Passport: This is no JPEG.*Address: This is no text",
            await ApplyAsync("Anna", "2099-01-01", Drawing, Scan)
        );
        GivenAnswer ended = await anna.AnswerAsync(link, "Anna", "1990-04-17", Scan, Address);
        await anna.App.WithdrawAsync(ended.Shares.Single(share => share.Question!.Kind == "address").Id);
        Assert.Matches("Address: The bank may no longer read this", await browser.SubmitAsync("/apply", "code", ended.Code));
        Assert.Empty(bank.Site.Services.GetRequiredService<ExampleBank.Ledger>().ListAccounts(long.MaxValue, 1));

        Assert.Matches("Your account is open", await ApplyAsync("Anna", "1990-04-17", "RIFF1234WEBPVP8 ", Address));
        await browser.SubmitAsync("/login", "password", SampleBank.StaffPassword);
        Assert.Matches("(?s)<h2>Address</h2>.*<bdi>1 Mill Lane, Leeds</bdi>", await browser.ReadAsync("/staff/1"));
        using HttpResponseMessage file = await browser.Http.GetAsync("/staff/1?item=2&handler=file");
        Assert.Equal("account-1-passport.webp", file.Content.Headers.ContentDisposition?.FileName);
    }

    [Fact]
    public async Task Build_TokenFileIsAFolderOrMissing_NamesTheSetting()
    {
        await using TestVault vault = await TestVault.StartAsync();
        await using SampleBank bank = await StartAsync(vault);

        string Refusal(string name) => Assert.Throws<FormatException>(() => bank.Build($"--Bank:TokenFile={bank.Folder[name]}")).Message;

        Assert.Matches("Bank:TokenFile .* is a folder", Refusal("data"));
        Assert.Matches("Bank:TokenFile .* does not exist", Refusal("none.jwt"));
    }

    private static Task<SampleBank> StartAsync(TestVault vault) =>
        SampleBank.StartAsync(vault.OptionsFor("bank"), $$"""{ "{{vault.Memory.Id}}": ["{{vault.Memory.LogKey}}"] }""");
}
