using System.Text.Json;
using Custodian.Cli.Reporting;
using Custodian.Client;
using Custodian.Client.Testing;
using Custodian.Client.Tests.Cli;
using Custodian.Vault.Tests.Client;

namespace Custodian.Vault.Tests.Story;

/// <summary><c>custody vault</c> on a device without custodians: a service keeps the root, or the person alone.</summary>
public sealed class LevelCommandTests : RequestedUserTests
{
    private const string Honest = "the service, and anybody who logs in as you, can open your vault";

    private static readonly byte[] Root = People.RootOf("ben");

    [Fact]
    public async Task Commands_AtTheService_NeedNoSecretAndAnswerAsTheService()
    {
        await using TestCustodians nodes = await StartServiceAsync();
        (await VaultClient.OpenAsync(Root, _vault.OptionsFor("ben"))).Dispose();
        CustodyWithVault ben = BenAt(nodes);

        await ben.DoAsync("put", "--name", "Name", "--text", "Ben Miller");
        (int status, string output, string messages) = await ben.SayAsync(["get", "Name", "--quiet"]);

        Assert.Equal((ExitCode.Done, "Ben Miller\n"), (status, output));
        Assert.Equal($"custody: warning: a service keeps your key: {Honest}", messages.ReplaceLineEndings(" ").Trim());
        Assert.Contains(Honest, (await ben.DoAsync("history")).GetProperty("warnings").ToString(), StringComparison.Ordinal);
        Assert.Equal(StatedLevel.Service, await AnswerAsync(ben));
        await AssertFailsAsync(ben, "key_of_service", "in the app", "change-root", ben.Folder["root.key"]);
    }

    [Fact]
    public async Task List_AtAServiceWithTwoKeys_TakesTheOneThatOpensTheVault()
    {
        await using TestCustodians nodes = await StartServiceAsync();
        await People.PutAsync(Keep(await VaultClient.OpenAsync(Root, _vault.OptionsFor("ben"))), "Passport", "P123");
        await AddKeyAsync(nodes, AppRoots.OfService);

        Assert.Single((await BenAt(nodes).DoAsync("list")).GetProperty("items").EnumerateArray());
    }

    [Fact]
    public async Task List_AtAServiceWithoutAKeyThatOpens_BeginsNoVaultAndSaysWhatToUse()
    {
        await using TestCustodians nodes = await StartServiceAsync();
        CustodyWithVault ben = BenAt(nodes);
        await AssertFailsAsync(ben, "not_found", "make it in the app", "list");

        (await VaultClient.OpenAsync(AppRoots.OfOwner, _vault.OptionsFor("ben"))).Dispose();
        await AssertFailsAsync(ben, "wrong_root", "you may have moved up", "list");

        await using ServiceCustody service = new(nodes.Set, TestCustodians.OptionsFor("ben"));
        await service.DeleteAsync();
        await AssertFailsAsync(ben, "no_record", "you may have moved up", "list");
        await AssertFailsAsync(ben, "usage", "goes with none of", "list", "--root", ben.Folder["root.key"]);
    }

    [Theory]
    [InlineData(false, "\n")]
    [InlineData(true, "\r\n")]
    public async Task Open_WithAKeyFileOfTheApp_AnswersAsItsFirstLineSays(bool isOfService, string lineEnd)
    {
        byte[] root = isOfService ? AppRoots.OfService : AppRoots.OfOwner;
        (await VaultClient.OpenAsync(root, _vault.OptionsFor("ben"))).Dispose();
        CustodyWithVault ben = Keep(new CustodyWithVault(_vault.OptionsFor("ben"), "ben") { Web = _bank.NewHandler });
        ben.Folder.Write("root.key", Encoding.ASCII.GetString(root).ReplaceLineEndings(lineEnd));

        (int status, _, string messages) = await ben.SayAsync(["put", "--name", "Name", "--text", "Ben Miller"]);

        Assert.Equal((ExitCode.Done, isOfService), (status, messages.Contains("warning", StringComparison.Ordinal)));
        Assert.Equal(isOfService ? StatedLevel.Service : StatedLevel.User, await AnswerAsync(ben));
    }

    private static async Task<TestCustodians> StartServiceAsync()
    {
        TestCustodians nodes = await TestCustodians.StartAsync(nodes: 2, threshold: 2);
        await using ServiceCustody service = new(nodes.Set, TestCustodians.OptionsFor("ben"));
        (await service.EnrollAsync(Root)).Dispose();
        return nodes;
    }

    /// <summary>Leaves what an interrupted change of the app leaves.</summary>
    private static async Task AddKeyAsync(TestCustodians nodes, byte[] key)
    {
        const string PublicSecret = "custodian/v1 the service keeps this key";
        await using CustodianClient app = nodes.NewClientOfService("ben");
        using RecoverResult former = await app.RecoverAsync(PublicSecret);
        (await app.ReplaceAsync(former, key, PublicSecret, new EnrollOptions { KeepFormerRecord = true })).Dispose();
    }

    private static async Task AssertFailsAsync(CustodyWithVault device, string error, string phrase, params string[] arguments)
    {
        (int status, string output, _) = await device.SayAsync([.. arguments, "--json"]);
        Assert.NotEqual(ExitCode.Done, status);
        Assert.Equal(error, JsonElement.Parse(output).GetProperty("error").GetString());
        Assert.Contains(phrase, output, StringComparison.Ordinal);
    }

    private CustodyWithVault BenAt(TestCustodians service) =>
        Keep(
            new CustodyWithVault(_vault.OptionsFor("ben"), "ben")
            {
                Web = _bank.NewHandler,
                Service = (service.Set, node => TestTokens.For(node, "ben")),
            }
        );

    /// <summary>Answers a request of the bank, and returns the level that the bank sees.</summary>
    private async Task<StatedLevel> AnswerAsync(CustodyWithVault device)
    {
        string[] answering = ["open", await _bank.LinkAsync(), "--text", "2=1985-01-02", "--text", "3=P123"];
        (_, string output, _) = await device.SayAsync([.. answering, "--json"]);
        await device.DoAsync([.. answering, "--agree", JsonElement.Parse(output).GetProperty("agree").GetString()!]);
        return Assert.Single(await _bank.TakeAnswersAsync()).Level;
    }
}
