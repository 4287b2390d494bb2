using Custodian.Vault.NewKeys;

namespace Custodian.Cli.Tests.Commands.Theft;

/// <summary>Tests <c>custody stolen</c> with its options, and with records and devices that it has not prepared itself.</summary>
[Trait("Stage", "client")]
public sealed class StolenOddStateTests : DeviceWithVaultTests
{
    private string NewFile => Device.Folder["new.pem"];

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Stolen_FindsATagUnderTheFormerSecret_ReplacesKeyAndSecret(bool isScript)
    {
        await Device.DoAsync("secret\n", "enroll", Device.Key("private"));
        CustodianClient thief = Device.Custodians.Set.NewClient();
        using (RecoverResult first = await thief.RecoverAsync("secret"))
        {
            await first.Settlement;
            ReplacementTag mark = new(first.Record.Id, HasVault: false, WasMade: false);
            EnrollOptions marked = new() { ContentType = mark.ContentType, KeepFormerRecord = true };
            (await thief.ReplaceAsync(first, Encoding.UTF8.GetBytes(SampleKey.Of("thief")), "secret", marked)).Dispose();
        }

        var ran = isScript
            ? await TheftStory.RunAsync(Device)
            : await Device.PersonAsync(["stolen", "--new-key", NewFile], [("secret: ", "secret"), ("yes or no: ", "no"), .. NewSecret]);

        AssertSays(ExitCode.Done, "no vault of yours was found", ran);
        Assert.NotEqual(SampleKey.Of("thief"), await File.ReadAllTextAsync(NewFile));
        Assert.Equal(SampleKey.Of("private"), await File.ReadAllTextAsync(Device.Folder["former-key"]));
        await AssertKeptAloneAsync(NewFile);
    }

    [Fact]
    public async Task Put_BeginsAVaultAfterAnotherDeviceHasReplacedTheKey_DoesNotUseTheStolenOne()
    {
        string[] put = ["vault", "put", "--name", "Born", "--text", TheftStory.Birth];
        await Device.DoAsync("", "vault", "setup", Device.VaultFile);
        await Device.DoAsync("secret\n", "enroll", "--new-key", Device.Folder["private.pem"]);
        await using DeviceWithVault other = await Device.AnotherAsync();
        AssertSays(ExitCode.Done, "have a new key", await TheftStory.RunAsync(other));

        AssertSays(ExitCode.Conflict, "no vault was begun", await Device.ScriptAsync("", put));
        AssertSays(ExitCode.Conflict, "no vault was begun", await Device.PersonAsync(put, ("your key: ", DeviceWithVault.GoodSecret)));

        Assert.Equal(0, Device.Vault.Script.AppliedChanges);
        await Device.DoAsync($"{DeviceWithVault.GoodSecret}\n", "recover", NewFile);
        await Device.DoAsync("", put);
    }

    [Fact]
    public async Task Stolen_WithoutTheVaultAndTheFormerKey_LeavesTheVaultAsItIs()
    {
        await Device.BeginVaultAsync();
        long changes = Device.Vault.Script.AppliedChanges;

        AssertSays(ExitCode.Done, "your vault was left out", await TheftStory.RunAsync(Device, "--without-vault", "--discard-former-key"));

        Assert.Equal(changes, Device.Vault.Script.AppliedChanges);
        Assert.Empty(Directory.GetFiles(Device.Folder[""], "former-key*"));
        await Device.DoAsync("", "vault", "list");
        await AssertKeptAloneAsync(NewFile);
    }

    [Fact]
    public async Task Stolen_WithItsFilesOnTheCommandLine_RemovesTheRecordOfAForgottenRun()
    {
        using TheftStory theft = await TheftStory.CommitAsync(Device);
        await using DeviceWithVault first = await theft.NewDeviceAsync();
        await using DeviceWithVault next = await Device.AnotherAsync();
        const string Forgotten = "secret\na forgotten secret\n";
        await theft.BreakOffAsync(first, "Recovered", Forgotten);
        string[] files = ["--set", Device.Custodians.Folder["set.json"], "--vault", next.VaultFile];

        AssertSays(ExitCode.Conflict, "--remove-others", await TheftStory.RunAsync(next, files));
        AssertSays(
            ExitCode.Done,
            "your vault have a new key",
            await TheftStory.RunAsync(next, [.. files, "--remove-others", "--restored"])
        );

        await next.DoAsync("", "vault", "setup", next.VaultFile, "--root", next.Folder["new.pem"]);
        await theft.AssertOverAsync(next);
    }

    private async Task AssertKeptAloneAsync(string file)
    {
        await Device.DoAsync($"{DeviceWithVault.GoodSecret}\n", "recover", Device.Folder["back.pem"]);
        Assert.Equal(await File.ReadAllTextAsync(file), await File.ReadAllTextAsync(Device.Folder["back.pem"]));
        Assert.All((await Device.Custodians.Set.NewClient().DescribeAsync()).AtNodes.Values, records => Assert.Single(records));
    }
}
