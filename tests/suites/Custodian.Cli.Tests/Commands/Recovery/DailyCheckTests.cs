using Custodian.Vault;

namespace Custodian.Cli.Tests.Commands.Recovery;

/// <summary>The manual's daily check discards standard output, so its exit status and its warnings must tell everything.</summary>
public sealed class DailyCheckTests : DeviceWithSheetsTests
{
    private string[] WithSet => ["--set", Device.Custodians.Folder["set.json"]];

    [Fact]
    public async Task Check_AccountWithAVaultAndASheetIsInOrder_IsSilent()
    {
        await BeginAsync();
        await MakeAsync();

        await AssertSilentAsync();
        await AssertSilentAsync(WithSet);
        Device.HasVaultToken = false;
        await AssertSilentAsync();
    }

    [Fact]
    public async Task Check_KeyWasLockedOnThisDevice_Fails()
    {
        await Device.DoAsync("secret\n", "enroll", Device.Key("private"), "--max-attempts", "1");
        await Device.ScriptAsync("wrong\n", "check");

        await AssertFailsAsync("your key is locked");
    }

    [Fact]
    public async Task Check_AnotherDeviceHasAskedForAReset_FailsUntilItIsUndone()
    {
        await BeginAsync();
        await VaultClient.ResetAsync(Device.Vault.OptionsFor("anna"));

        await AssertFailsAsync("had your vault reset");
        await AssertFailsAsync("had your vault reset", WithSet);
        await using DeviceWithVault job = await Device.AnotherAsync();
        job.PublishVaultFile();
        AssertSays(ExitCode.NeedsYou, "had your vault reset", await job.ScriptAsync("", ["status", "--check", .. WithSet]));
        await Device.DoAsync("", "vault", "undo-reset");
        await AssertSilentAsync();
    }

    [Fact]
    public async Task Check_ServerHasLostTheVault_FailsUntilTheOwnerAcceptsThat()
    {
        await BeginAsync();
        await Device.DoAsync("", "vault", "put", "--name", "Note", "--text", "kept");
        await using DeviceWithVault next = await Device.AnotherAsync();
        await next.DoAsync("", "vault", "setup", next.VaultFile);
        await next.DoAsync("secret\n", "recover", next.Folder["private.pem"]);
        await next.DoAsync("", "vault", "delete", "--yes");

        await AssertFailsAsync("the account was deleted");
        await AssertFailsAsync("the account was deleted", WithSet);
        AssertSays(ExitCode.Done, "the account was deleted", await Device.ScriptAsync("secret\n", "check"));
        AssertSays(ExitCode.NoRecord, "custody vault import FILE", await Device.ScriptAsync("", "vault", "list"));
        var listed = await next.ScriptAsync("", "vault", "list");
        AssertSays(ExitCode.NoRecord, "has no vault on the server", listed);
        AssertSays(ExitCode.NoRecord, "ask its operator to restore it, or run custody vault import FILE", listed);
        Assert.DoesNotContain("warning", await next.DoAsync("secret\n", "check"), StringComparison.Ordinal);

        await Device.DoAsync("", "vault", "put", "--name", "Note", "--text", "again", "--restored");
        await AssertSilentAsync();
    }

    [Fact]
    public async Task Check_AnotherDeviceHasBegunTheLostVaultAgain_Fails()
    {
        await BeginAsync();
        await Device.DoAsync("", "vault", "put", "--name", "Note", "--text", "kept");
        byte[] root = await File.ReadAllBytesAsync(KeyFile);
        using (VaultClient former = await VaultClient.OpenAsync(root, Device.Vault.OptionsFor("anna")))
        {
            await former.DeleteAccountAsync();
        }

        (await VaultClient.OpenAsync(root, Device.Vault.OptionsFor("anna"))).Dispose();

        await AssertFailsAsync("run custody vault list");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Check_AnotherProgramMadeTheVaultUnderAnotherRoot_Fails(bool wasOpenedHere)
    {
        await Device.DoAsync("", "vault", "setup", Device.VaultFile);
        await Device.DoAsync("secret\n", "enroll", Device.Key("private"));
        (await VaultClient.OpenAsync(await File.ReadAllBytesAsync(Device.Key("other")), Device.Vault.OptionsFor("anna"))).Dispose();
        if (wasOpenedHere)
        {
            await Device.DoAsync("", "vault", "list", "--root", Device.Key("other"));
            Device.HasVaultToken = false;
        }

        await AssertFailsAsync("does not open your vault");
        File.Delete(Device.Key("private"));
        await AssertFailsAsync("does not open your vault", WithSet);
    }

    [Fact]
    public async Task Check_TooFewCustodiansHaveASheet_FailsUntilTheOwnerHasDealtWithIt()
    {
        await BeginAsync();
        await MakeAsync();
        AccountId sheet = AccountId.Derive(SetId.Parse($"{ScriptedSet.Id}.sheet-1"), TestTokens.Issuer, "anna");
        Nodes.Nodes.Take(3).ToList().ForEach(node => node.Store.Change(sheet, _ => Account.Empty));

        await AssertFailsAsync("your recovery sheet 1 does not work");
        await Device.DoAsync("", "sheet", "stop", "1");
        await AssertSilentAsync();
    }

    [Fact]
    public async Task Check_SheetHoldsTheKeyFromBeforeAChange_FailsUntilItIsDeleted()
    {
        await BeginAsync();
        await MakeAsync();
        await Device.DoAsync("", "vault", "change-root", Device.Key("new"));
        await Device.DoAsync("secret\nsecret\n", "change-secret", "--key", Device.Key("new"));
        await Device.DoAsync("secret\n", "recover", Device.Folder["recovered.pem"]);
        await Device.DoAsync("", "vault", "change-root", "--finish", Device.Folder["recovered.pem"]);

        await AssertFailsAsync("your recovery sheet 1 holds another key");
        await Device.DoAsync("", "sheet", "delete", "1", "--yes", "--key", KeyFile);
        await AssertSilentAsync();
    }

    [Fact]
    public async Task Check_SheetOfAUserWithoutAVaultHoldsAFormerKey_Fails()
    {
        await Device.DoAsync("secret\n", "enroll", "--new-key", KeyFile);
        await MakeAsync("--key", KeyFile, "--allow", "silent_sheet");
        await Device.DoAsync("secret\nsecret\n", "change-secret", "--key", Device.Key("new"));

        await AssertFailsAsync("your recovery sheet 1 holds another key");
    }

    [Fact]
    public async Task Check_NobodyHasConfirmedTheSet_Fails()
    {
        await Device.DoAsync("secret\n", "enroll", Device.Key("private"));
        await Device.DoAsync("", "setup", Device.PublishSetWithNewPin());

        await AssertFailsAsync("nobody has confirmed");
    }

    private async Task AssertSilentAsync(params string[] options) =>
        Assert.Equal("", await Device.DoAsync("", ["status", "--check", "--quiet", .. options]));

    private async Task AssertFailsAsync(string warning, params string[] options) =>
        AssertSays(
            ExitCode.NeedsYou,
            warning,
            await Device.ScriptAsync("", ["status", "--check", "--quiet", .. options]) with
            {
                Output = "",
            }
        );
}
