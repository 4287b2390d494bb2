using Custodian.Vault;

namespace Custodian.Cli.Tests.Commands.Enrolment;

/// <summary>The key that the custodians keep and the root of the vault never part in silence.</summary>
[Trait("Stage", "client")]
public sealed class VaultGuardTests : DeviceWithVaultTests
{
    private const string Kept = "\"test-vault\":\"kept\"";

    [Fact]
    public async Task StatusCheck_CustodiansGotAnotherKey_ExitsWithTenUntilTheVaultFollows()
    {
        await Device.BeginVaultAsync();
        string other = Device.Key("other");
        AssertSays(ExitCode.Done, Kept, await StatusAsync());

        await Device.DoAsync("secret\nsecret\n", "change-secret", "--key", other, "--without-vault");

        AssertSays(ExitCode.NeedsYou, "no longer opens your vault", await StatusAsync());
        AssertSays(ExitCode.Done, "no longer opens your vault", await Device.ScriptAsync("", "vault", "list"));
        await Device.DoAsync("", "vault", "change-root", other);
        await Device.DoAsync("", "vault", "change-root", "--finish", other);
        AssertSays(ExitCode.Done, Kept, await StatusAsync());
    }

    /// <summary>Without the secret, nobody can tell a new secret from a new key.</summary>
    [Theory]
    [InlineData("private", ExitCode.Done)]
    [InlineData("other", ExitCode.NeedsYou)]
    public async Task StatusCheck_ChangeOnAnotherDevice_ExitsWithTenUntilACheckHasTold(string key, int afterCheck)
    {
        await Device.BeginVaultAsync();
        await using DeviceWithVault tablet = await Device.AnotherAsync();
        await tablet.DoAsync("secret\nanother\n", "change-secret", "--key", tablet.Key(key));

        AssertSays(ExitCode.NeedsYou, "run custody check", await StatusAsync());
        await Device.DoAsync("another\n", "check");
        Assert.Equal(afterCheck, (await StatusAsync()).Status);
    }

    [Fact]
    public async Task StatusCheck_StateOfAnEarlierVersion_SaysThatItCannotTellUntilACheck()
    {
        await Device.BeginVaultAsync();
        Device.ForgetMarks();
        await Device.DoAsync("", "vault", "list");
        AssertSays(ExitCode.NeedsYou, "cannot tell whether", await StatusAsync());
        await Device.DoAsync("secret\n", "check");
        AssertSays(ExitCode.Done, Kept, await StatusAsync());
    }

    [Fact]
    public async Task OwnRoot_AfterTheKeysParted_EndsAllWarningsAndRefusals()
    {
        string root = await Device.BeginVaultAsync();
        await Device.DoAsync("secret\nsecret\n", "change-secret", "--key", Device.Key("other"), "--without-vault");

        await Device.DoAsync("", "vault", "setup", Device.VaultFile, "--root", root, "--own-root");

        AssertSays(ExitCode.Done, "\"test-vault\":\"own\"", await StatusAsync());
        string said =
            await Device.DoAsync("", "vault", "list")
            + await Device.DoAsync("secret\nsecret\n", "change-secret", "--key", Device.Key("third"))
            + await Device.DoAsync("secret\n", "delete", "--yes");
        Assert.DoesNotContain("your vault", said, StringComparison.Ordinal);
    }

    /// <summary>The vault may be there, although this device has never opened it. Only its answer shows that it is not.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task ChangeSecret_VaultIsOnlySetUpHere_RefusesAnotherKeyUntilTheVaultAnswers(bool hasRootFile)
    {
        string key = Device.Key("private");
        await Device.DoAsync("secret\n", "enroll", key);
        await Device.DoAsync("", ["vault", "setup", Device.VaultFile, .. hasRootFile ? ["--root", key] : Array.Empty<string>()]);
        Device.HasVaultToken = false;

        var refused = await Device.ScriptAsync("secret\nanother\n", "change-secret", "--key", Device.Key("other"));

        AssertSays(ExitCode.TokenRefused, "may need the key", refused);
        await Device.DoAsync("secret\nanother\n", "change-secret", "--key", key);
        Device.HasVaultToken = true;
        await Device.DoAsync("another\nthird\n", "change-secret", "--key", Device.Key("other"));
    }

    [Fact]
    public async Task ChangeSecret_NewKeyIsSetUpAsTheRootOfAVaultThatWasNeverOpenedHere_IsRefused()
    {
        await Device.BeginVaultAsync();
        await using DeviceWithVault laptop = await Device.AnotherAsync();
        string other = laptop.Key("other");
        await laptop.DoAsync("", "vault", "setup", laptop.VaultFile, "--root", other);

        var refused = await laptop.ScriptAsync("secret\nanother\n", "change-secret", "--key", other);

        AssertSays(ExitCode.Conflict, "test-vault needs the present key", refused);
    }

    [Fact]
    public async Task ChangeSecret_OwnerKeyAndNoMacOfTheKey_StopsAPersonAndAScriptWithOrWithoutTheVaultsAnswer()
    {
        await Device.BeginVaultAsync();
        await Device.DoAsync("secret\n", "recover", Device.Folder["back.pem"], "--owner-key", Device.Folder["owner"]);
        Device.ForgetMarks();
        string[] change = ["change-secret", "--owner-key", Device.Folder["owner"], "--key", Device.Key("other"), "--replace-key"];

        AssertSays(ExitCode.Conflict, "test-vault may need", await Device.PersonAsync(change));
        AssertSays(ExitCode.Conflict, "test-vault may need", await Device.ScriptAsync("another\n", change));
        Device.HasVaultToken = false;
        AssertSays(ExitCode.TokenRefused, "test-vault may need", await Device.PersonAsync(change));
        AssertSays(ExitCode.TokenRefused, "test-vault may need", await Device.ScriptAsync("another\n", change));
    }

    [Fact]
    public async Task Delete_KeyOpensTheVault_NeedsWithoutVault()
    {
        await Device.BeginVaultAsync();

        AssertSays(ExitCode.Conflict, "your vault test-vault needs", await Device.ScriptAsync("secret\n", "delete", "--yes"));
        await Device.DoAsync("secret\n", "delete", "--yes", "--without-vault");
    }

    [Fact]
    public async Task Delete_VaultAnswersANewDevice_GivesNoWarningBeforeItsAnswer()
    {
        await using DeviceWithVault laptop = await NewDeviceAsync();

        var refused = await laptop.ScriptAsync("secret\n", "delete", "--yes");

        AssertSays(ExitCode.Conflict, "nothing was changed: your vault test-vault needs this key", refused);
        Assert.DoesNotContain("if this key opens", refused.Messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Delete_DeviceHasNoTokenForTheVault_IsRefused()
    {
        await using DeviceWithVault laptop = await NewDeviceAsync();
        laptop.HasVaultToken = false;

        AssertSays(ExitCode.TokenRefused, "add --without-vault", await laptop.ScriptAsync("secret\n", "delete", "--yes"));
        await laptop.DoAsync("secret\n", "check");
    }

    [Theory]
    [InlineData("secret\n", "delete --yes")]
    [InlineData("", "delete --yes --owner-key OWNER")]
    [InlineData("secret\nanother\n", "change-secret --key OTHER")]
    [InlineData("another\n", "change-secret --key OTHER --owner-key OWNER")]
    public async Task Destroying_OnANewDevice_IsRefusedWhileTheVaultNeedsTheKeyOrIsSilent(string secrets, string line)
    {
        await using DeviceWithVault laptop = await NewDeviceAsync();
        await Device.DoAsync("secret\n", "recover", Device.Folder["back.pem"], "--owner-key", Device.Folder["owner"]);
        Dictionary<string, string> files = new() { ["OWNER"] = Device.Folder["owner"], ["OTHER"] = laptop.Key("other") };
        string[] command = [.. line.Split(' ').Select(word => files.GetValueOrDefault(word, word))];

        AssertSays(ExitCode.Conflict, "your vault test-vault", await laptop.ScriptAsync(secrets, command));
        Device.Vault.Script.Accepts = _ => false;
        var silent = await laptop.ScriptAsync(secrets, command);

        Assert.NotEqual(ExitCode.Done, silent.Status);
        Assert.Contains("your vault test-vault", silent.Messages, StringComparison.Ordinal);
        await Device.DoAsync("secret\n", "check");
        await laptop.DoAsync(secrets, [.. command, "--without-vault", .. command[0] == "delete" ? [] : (string[])["--replace-key"]]);
    }

    /// <summary>The first device's notes say that the custodians' key does not open the vault.</summary>
    [Theory]
    [InlineData("secret\n", "delete")]
    [InlineData("secret\nanother\n", "change-secret")]
    public async Task Destroying_AnotherDeviceHasGivenTheVaultToThisKey_IsRefused(string secrets, string command)
    {
        await Device.DoAsync("secret\n", "enroll", Device.Key("private"));
        await Device.DoAsync("", "vault", "setup", Device.VaultFile, "--root", Device.Key("own"), "--own-root");
        await Device.DoAsync("", "vault", "contact");
        using (VaultClient app = await VaultClient.OpenAsync(File.ReadAllBytes(Device.Key("own")), Device.Vault.OptionsFor("anna")))
        {
            await app.ChangeRootAsync(File.ReadAllBytes(Device.Key("private")));
            await app.SettleRootAsync(File.ReadAllBytes(Device.Key("private")));
        }

        var refused = await Device.ScriptAsync(secrets, command == "delete" ? [command, "--yes"] : [command, "--key", Device.Key("other")]);

        AssertSays(ExitCode.Conflict, "your vault test-vault needs", refused);
    }

    [Fact]
    public async Task Delete_OnANewDeviceAKeyThatDoesNotOpenTheVault_GoesOn()
    {
        await using DeviceWithVault laptop = await NewDeviceAsync();
        await Device.DoAsync("secret\nsecret\n", "change-secret", "--key", Device.Key("other"), "--without-vault");

        await laptop.DoAsync("secret\n", "delete", "--yes");
    }

    [Fact]
    public async Task Stolen_OfAVaultFromBeforeTheLastNewKey_SaysSo()
    {
        await GoBackBeforeANewKeyAsync();

        Assert.Contains("from before your last new key", await Device.DoAsync("another\nthird\n", "stolen"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Stolen_AndThenTheVaultIsUnderTheFormerKeyAgain_ReadsWithTheNewKeyAndWritesAfterFinish()
    {
        byte[] former = await GoBackBeforeANewKeyAsync();
        string key = Device.Folder["new-key.pem"];

        AssertSays(ExitCode.Done, "from before your new key", await Device.ScriptAsync("", "vault", "list"));
        AssertSays(ExitCode.Conflict, "change-root --finish", await Device.ScriptAsync("", "vault", "put", Device.VaultFile));
        Assert.Equal(ExitCode.Conflict, (await Device.ScriptAsync("another\n", "delete", "--yes")).Status);

        await Device.DoAsync("", "vault", "change-root", "--finish", key);

        Assert.DoesNotContain("before your new key", await Device.DoAsync("", "vault", "put", Device.VaultFile), StringComparison.Ordinal);
        await Assert.ThrowsAsync<VaultException>(() => VaultClient.OpenAsync(former, Device.Vault.OptionsFor("anna")));
    }

    [Fact]
    public async Task Delete_VaultIsDeletedOrAnotherCopyOpensIt_GoesOn()
    {
        string key = await Device.BeginVaultAsync();
        await Device.DoAsync("another\n", "start-over", key);

        await Device.DoAsync("secret\n", "delete", "--yes", "--started-over", "0");
        Assert.Equal(ExitCode.Conflict, (await Device.ScriptAsync("another\n", "delete", "--yes")).Status);
        await Device.DoAsync("", "vault", "delete", "--yes");
        await Device.DoAsync("another\n", "delete", "--yes");
    }

    [Theory]
    [InlineData("enroll")]
    [InlineData("start-over")]
    public async Task Enrolment_OfAKeyThatDoesNotOpenTheVault_StopsAPersonAndAScript(string command)
    {
        await Device.BeginVaultAsync();
        if (command == "enroll")
        {
            await Device.DoAsync("secret\n", "delete", "--yes", "--without-vault");
        }

        string[] enrol = [command, Device.Key("other")];

        AssertSays(ExitCode.Conflict, "does not open with this key", await Device.PersonAsync(enrol));
        AssertSays(ExitCode.Conflict, "does not open with this key", await Device.ScriptAsync("another\n", enrol));
        await Device.DoAsync("another\n", [.. enrol, "--without-vault", "--allow", "not_the_kept_key"]);
        Assert.Equal(ExitCode.NeedsYou, (await StatusAsync()).Status);
    }

    /// <summary>This device's MAC is of a record that is gone, so it must not let the former root be the only one again.</summary>
    [Fact]
    public async Task Finish_AnotherDeviceGaveTheCustodiansTheNewKey_AsksAPersonForTheSecret()
    {
        string former = await Device.BeginVaultAsync();
        await Device.DoAsync("", "vault", "change-root", Device.Key("new"));
        await using DeviceWithVault tablet = await Device.AnotherAsync();
        await tablet.DoAsync("secret\nanother\n", "change-secret", "--key", tablet.Key("new"));

        var refused = await Device.PersonAsync(["vault", "change-root", "--finish", former], ("secret of your key: ", "another"));

        AssertSays(ExitCode.Conflict, "do not keep the key", refused);
        await Device.DoAsync("", "vault", "change-root", "--finish", Device.Key("new"));
    }

    [Fact]
    public async Task Finish_ScriptWithoutAMacOfTheKey_NeedsTheSecret()
    {
        await Device.BeginVaultAsync();
        string next = Device.Key("new");
        await Device.DoAsync("", "vault", "change-root", next);
        Device.ForgetMarks();
        string[] finish = ["vault", "change-root", "--finish"];

        AssertSays(ExitCode.Conflict, "cannot check whether", await Device.ScriptAsync("", [.. finish, next]));
        AssertSays(ExitCode.Conflict, "do not keep the key", await Device.ScriptAsync("secret\n", [.. finish, next]));
    }

    [Fact]
    public async Task Finish_CustodiansDoNotAnswer_IsRefused()
    {
        await Device.BeginVaultAsync();
        await Device.DoAsync("", "vault", "change-root", Device.Key("new"));
        Device.Custodians.Set.Refuse(RefusedCall.Because(RefusalReason.TokenRejected), "Describe");

        var refused = await Device.ScriptAsync(
            "",
            "vault",
            "change-root",
            "--finish",
            Device.Folder.Write("copy.pem", SampleKey.Of("new"))
        );

        AssertSays(ExitCode.Conflict, "cannot check whether", refused);
    }

    [Fact]
    public async Task Finish_OwnRoot_DropsTheCustodiansKeyAndLeavesNoAlarm()
    {
        await Device.BeginVaultAsync();
        await Device.DoAsync("", "vault", "change-root", Device.Key("own"));

        await Device.DoAsync("", "vault", "change-root", "--finish", Device.Key("own"), "--own-root");

        AssertSays(ExitCode.Done, "\"test-vault\":\"own\"", await StatusAsync());
    }

    /// <summary>That command, too, drops every other root.</summary>
    [Fact]
    public async Task UndoReset_RecoveredKeyIsNotTheCustodians_IsRefused()
    {
        await Device.BeginVaultAsync();
        await Device.DoAsync("", "vault", "change-root", Device.Key("new"));
        await Device.DoAsync("", "vault", "reset", "--yes");

        var refused = await Device.ScriptAsync("", "vault", "undo-reset", "--recovered", "--root", Device.Key("new"));

        AssertSays(ExitCode.Conflict, "do not keep the key", refused);
    }

    [Fact]
    public async Task Reset_CustodiansKeepTheRoot_SaysThatARecoveryIsEnough()
    {
        await Device.BeginVaultAsync();

        AssertSays(ExitCode.Done, "you need no reset", await Device.ScriptAsync("", "vault", "reset", "--yes"));
    }

    /// <summary>Returns the former key, under which the vault is again.</summary>
    private async Task<byte[]> GoBackBeforeANewKeyAsync()
    {
        byte[] former = File.ReadAllBytes(await Device.BeginVaultAsync());
        await Device.DoAsync("secret\nanother\n", "stolen", "--discard-former-key");
        await Device.DoAsync("", "vault", "delete", "--yes");
        (await VaultClient.OpenAsync(former, Device.Vault.OptionsFor("anna"))).Dispose();
        return former;
    }

    /// <summary>The person has a vault under the custodians' key. This device is set up for both, and has opened neither.</summary>
    private async Task<DeviceWithVault> NewDeviceAsync()
    {
        await Device.BeginVaultAsync();
        DeviceWithVault laptop = await Device.AnotherAsync();
        await laptop.DoAsync("", "vault", "setup", laptop.VaultFile);
        return laptop;
    }
}
