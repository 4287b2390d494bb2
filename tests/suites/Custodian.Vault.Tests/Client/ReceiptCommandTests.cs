using System.Text.Json;
using Custodian.Client.Tests.Cli;
using Console = Custodian.Client.Tests.Cli.Console;

namespace Custodian.Vault.Tests.Client;

/// <summary><c>custody vault receipt</c>, and <c>verify</c> on a device without setup, login or vault.</summary>
public sealed class ReceiptCommandTests : IDisposable
{
    private static readonly ConsentVectors Vectors = new(ConsentVectors.Committed);

    private readonly TemporaryFolder _folder = new();

    public ReceiptCommandTests() => _folder.Write("keys.json", Vectors.Root["log_keys"]!.ToJsonString());

    private string ReceiptFile => _folder["receipt.json"];

    private string[] Keys => ["--keys", _folder["keys.json"]];

    [Fact]
    public async Task Verify_WithTheKeys_KeepsApartWhatIsSignedLoggedAndNotProven()
    {
        _folder.Write("receipt.json", Vectors.ReceiptOf("unchanged"));
        (int status, string output, string messages) = await VerifyAsync(Keys);
        Assert.Equal((0, ""), (status, messages));
        Assert.Matches(
            "(?s)key signed:.*the login anna.*2023-11-14 22:13:20 UTC.*the login bank.*to open an account.*withdrawn: .*Read – once"
                + ".*Only the log of vault.example says:.*belonged to the login.*took the withdrawal.*does not prove:"
                + ".*that the reader asked.*the domain is a claim",
            output
        );
    }

    [Fact]
    public async Task Verify_OfAReceiptWithoutAWithdrawal_SaysThatOneMayHaveFollowed()
    {
        await File.WriteAllTextAsync(ReceiptFile, Vectors.ReceiptOf("without answer and withdrawal") + "\r\n", Encoding.Unicode);
        JsonElement result = JsonElement.Parse((await VerifyAsync([.. Keys, "--json"])).Output);
        Assert.True(result.GetProperty("signature_checked").GetBoolean());
        Assert.Equal("anna", result.GetProperty("signed").GetProperty("owner").GetProperty("subject").GetString());
        Assert.Contains("that no withdrawal followed", result.GetProperty("not_proven").EnumerateArray().Select(line => line.GetString()));
    }

    [Fact]
    public async Task Verify_WithoutKeys_ConfirmsNothingAndFails()
    {
        _folder.Write("receipt.json", Vectors.ReceiptOf("checkpoint by another key"));
        (int status, string output, string messages) = await VerifyAsync();
        Assert.Equal(1, status);
        Assert.StartsWith("NOT CONFIRMED", output, StringComparison.Ordinal);
        Assert.DoesNotContain("the vault took", output, StringComparison.Ordinal);
        Assert.Contains("anybody could have made", messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Verify_OfAChangedOrMissingFile_FailsWithTheCause()
    {
        Assert.Equal(2, (await VerifyAsync(Keys)).Status);
        _folder.Write("receipt.json", Vectors.ReceiptOf("other words"));
        (int status, string output, _) = await VerifyAsync([.. Keys, "--json"]);
        JsonElement failure = JsonElement.Parse(output);
        Assert.Equal((1, "receipt_invalid"), (status, failure.GetProperty("error").GetString()));
        Assert.Contains("receipt.consent", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Receipt_OfEitherSide_IsWrittenAndShowsForeignTextAsText()
    {
        await using People people = await People.StartAsync();
        using CustodyWithVault anna = new(people.Vault.OptionsFor("anna"), "anna");
        using CustodyWithVault bank = new(people.Vault.OptionsFor("bank"), "bank");
        using VaultClient app = await people.DeviceOf("anna", root: await File.ReadAllBytesAsync(anna.Folder["root.key"]));
        await bank.DoAsync("contact", "add", "anna", app.Invitation);
        VaultContact reader = await app.AddContactAsync("bank", (await bank.DoAsync("contact")).GetProperty("invitation").GetString()!);
        VaultItem passport = await People.PutAsync(app, "Passport", "X1234567");
        Assert.Equal(7, (await anna.SayAsync(["receipt", "Passport", "--out", ReceiptFile])).Status);

        var words = new VaultConsent("loan\nforged line", "Bank\u001b[2J", "text\nforged line");
        VaultShare share = await app.ShareAsync(passport.Id, reader, words, People.Tomorrow);
        await anna.DoAsync("receipt", "passport", "--out", ReceiptFile);
        Assert.Equal(9, (await bank.SayAsync(["receipt", "--from", "anna", "--out", ReceiptFile])).Status);
        await bank.DoAsync("receipt", "--from", "anna", "--out", ReceiptFile, "--force");
        _folder.Write("keys.json", $$"""{ "{{people.Vault.OptionsFor("anna").Vault}}": ["{{people.Vault.Memory.LogKey}}"] }""");
        (int status, string output, _) = await VerifyAsync(Keys);
        Assert.Equal(0, status);
        Assert.DoesNotMatch("\nforged|\u001b", output);

        await app.ShareAsync(passport.Id, reader, People.Words, People.Tomorrow);
        (status, _, string messages) = await anna.SayAsync(["receipt", "Passport", "--with", "bank", "--out", ReceiptFile, "--force"]);
        Assert.Equal(2, status);
        Assert.Contains(share.Id.ToString(), messages, StringComparison.Ordinal);
        JsonElement written = await anna.DoAsync("receipt", "--grant", share.Id.ToString(), "--out", ReceiptFile, "--force");
        Assert.Equal(share.Id.ToString(), written.GetProperty("grant").GetString());
    }

    public void Dispose() => _folder.Dispose();

    private async Task<(int Status, string Output, string Messages)> VerifyAsync(params string[] options)
    {
        using Console console = new();
        int status = await console.RunAsync(["vault", "receipt", "verify", ReceiptFile, .. options]);
        return (status, console.Output, console.Messages);
    }
}
