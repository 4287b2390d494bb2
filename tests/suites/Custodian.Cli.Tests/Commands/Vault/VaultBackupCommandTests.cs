using Custodian.Vault.Protocol;

namespace Custodian.Cli.Tests.Commands.Vault;

/// <summary>The secret and a backup give everything back after the vault's server is lost.</summary>
public sealed class VaultBackupCommandTests : DeviceWithVaultTests
{
    private string Backup => Device.Folder["vault.backup"];

    [Fact]
    public async Task ExportFrom_OnANewDeviceThatKnowsNoVault_NeedsOnlyTheSecret()
    {
        await BackUpAsync();
        await using DeviceWithVault laptop = await Device.AnotherAsync();
        laptop.HasVaultToken = false;
        Device.Vault.Script.Calls.Clear();

        string messages = await laptop.DoAsync("secret\n", "vault", "export", laptop.Folder["out"], "--from", Backup);

        Assert.Equal("hunter2", File.ReadAllText(Assert.Single(Directory.GetFiles(laptop.Folder["out/attributes"]))));
        Assert.Contains("this backup is from", messages, StringComparison.Ordinal);
        Assert.Empty(Device.Vault.Script.Calls);
    }

    [Fact]
    public async Task Import_IntoAServerThatLostItsData_BeginsAVault_WhichDoesNotReplaceTheBackup()
    {
        await BackUpAsync();
        await using DeviceWithVault laptop = await Device.AnotherAsync();
        await using TestVault empty = await TestVault.StartAsync();
        using CustodyWithVault place = new(empty.OptionsFor("anna"), "anna");
        await laptop.DoAsync("", "vault", "setup", place.Folder["vault.json"]);

        AssertSays(
            ExitCode.Usage,
            "under another key",
            await laptop.ScriptAsync("", "vault", "import", Backup, "--root", laptop.Key("other"))
        );
        AssertSays(ExitCode.Done, "imported 1 item", await laptop.ScriptAsync("secret\n", "vault", "import", Backup));
        AssertSays(ExitCode.Done, "hunter2", await laptop.ScriptAsync("secret\n", "vault", "get", "token"));
        AssertSays(ExitCode.Conflict, "backup of another vault", await laptop.ScriptAsync("secret\n", "vault", "backup", Backup));
    }

    [Fact]
    public async Task ChangeRoot_AsksForANewBackup_AndTheFormerOneNeedsTheFormerKey()
    {
        string former = await BackUpAsync();
        string next = Device.Key("next");
        await Device.DoAsync("", "vault", "change-root", next);

        AssertSays(
            ExitCode.Done,
            "custody vault backup",
            await Device.ScriptAsync("", "vault", "change-root", "--finish", next, "--own-root")
        );
        AssertSays(ExitCode.Usage, "--root KEY", await Device.ScriptAsync("", "vault", "export", Device.Folder["out"], "--from", Backup));
        await Device.DoAsync("", "vault", "export", Device.Folder["out"], "--from", Backup, "--root", former);
        await Device.DoAsync("", "vault", "backup", Backup);
    }

    [Fact]
    public async Task Stolen_AsksForANewBackup_AndTheFormerOneOpensWithAWarning()
    {
        await BackUpAsync();
        string next = Device.Folder["new-key.pem"];

        AssertSays(
            ExitCode.Done,
            "custody vault backup",
            await Device.ScriptAsync("secret\nfour words make sense\n", "stolen", "--new-key", next)
        );

        AssertSays(
            ExitCode.Done,
            "the thief could have forged",
            await Device.ScriptAsync("", "vault", "export", Device.Folder["out"], "--from", Backup, "--root", next)
        );
    }

    [Fact]
    public async Task Import_WhenTheFoldersCannotBeRead_BringsThemBack()
    {
        await BackUpAsync();
        await Device.DoAsync("", "vault", "move", "token", "--to", "prod");
        await Device.DoAsync("", "vault", "backup", Backup);
        Device.Vault.Memory.Account(new VaultAccount(Device.Vault.Memory.Id, TestTokens.Issuer, "anna")).Folders = "damaged";
        AssertSays(
            ExitCode.Conflict,
            "cannot be read",
            await Device.ScriptAsync("", "vault", "put", "--name", "/token", "--text", "other")
        );
        AssertSays(ExitCode.Failed, "is unchanged", await Device.ScriptAsync("", "vault", "backup", Backup));

        await Device.DoAsync("", "vault", "import", Backup);

        AssertSays(ExitCode.Done, "hunter2", await Device.ScriptAsync("", "vault", "get", "prod/token"));
    }

    [Fact]
    public async Task Import_OfAnItemWhosePathIsTaken_NumbersIt_AndDoesNotExitWithZero()
    {
        await BackUpAsync();
        await Device.DoAsync("", "vault", "move", "token", "--to", "prod");
        await Device.DoAsync("", "vault", "backup", Backup);
        await Device.DoAsync("", "vault", "remove", "token", "--yes");
        await Device.DoAsync("", "vault", "put", "--name", "prod/token", "--text", "another");

        AssertSays(ExitCode.Partial, "prod/token (2)", await Device.ScriptAsync("", "vault", "import", Backup));
        AssertSays(ExitCode.Done, "another", await Device.ScriptAsync("", "vault", "get", "token"));
    }

    [Fact]
    public async Task AnotherDevice_AfterTheVaultWasFilledAgain_IsToldOnlyWhatTheBackupLacks()
    {
        string key = await BackUpAsync();
        await Device.DoAsync("", "vault", "put", "--name", "later", "--text", "not in the backup");
        await using DeviceWithVault laptop = await Device.AnotherAsync();
        await laptop.DoAsync("", "vault", "setup", laptop.VaultFile, "--root", key);
        await laptop.DoAsync("", "vault", "delete", "--yes");
        await laptop.DoAsync("", "vault", "import", Backup);

        string messages = await Device.DoAsync("", "vault", "list", "--restored");

        Assert.Contains("no longer has later", messages, StringComparison.Ordinal);
        Assert.DoesNotContain("token", messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ExportFrom_WhenTheCustodiansGiveNoKey_PointsToTheKeyFile()
    {
        await BackUpAsync();
        await using DeviceWithVault laptop = await Device.AnotherAsync();

        AssertSays(
            ExitCode.WrongSecret,
            "--root FILE",
            await laptop.ScriptAsync("wrong\n", "vault", "export", laptop.Folder["out"], "--from", Backup)
        );
    }

    [Fact]
    public async Task ExportFrom_ACutFileOrAnotherFile_WritesNothing()
    {
        string key = await BackUpAsync();
        await File.WriteAllBytesAsync(Backup, File.ReadAllBytes(Backup)[..^1]);

        AssertSays(ExitCode.Usage, "cut short", await Device.ScriptAsync("", "vault", "export", Device.Folder["out"], "--from", Backup));
        AssertSays(ExitCode.Usage, "is no backup", await Device.ScriptAsync("", "vault", "export", Device.Folder["out"], "--from", key));
        Assert.False(Directory.Exists(Device.Folder["out"]));
    }

    [Theory]
    [InlineData("custody vault backup -", "export", "-")]
    [InlineData("read twice", "export", "out", "--from", "-")]
    [InlineData("read twice", "import", "-")]
    [InlineData("both want standard output", "backup", "-", "--json")]
    public async Task Hyphen_WhereNoStreamWorks_IsRefused(string phrase, params string[] command)
    {
        AssertSays(ExitCode.Usage, phrase, await Device.ScriptAsync("", ["vault", .. command]));

        Assert.False(Path.Exists("-") || Path.Exists("out"));
    }

    [Fact]
    public async Task Backup_ToAHyphen_WritesToAPipeButNotToTheScreen()
    {
        using CustodyWithVault device = new(Device.Vault.OptionsFor("ben"), "ben");
        await device.DoAsync("contact");

        AssertSays(ExitCode.Usage, "not for the screen", await device.SayAsync(["backup", "-"]));
        device.IsOutputRedirected = true;
        (int status, string output, _) = await device.SayAsync(["backup", "-"]);

        Assert.Equal(ExitCode.Done, status);
        Assert.StartsWith("custodian vault backup 1\n", output, StringComparison.Ordinal);
    }

    /// <returns>The key's file.</returns>
    private async Task<string> BackUpAsync()
    {
        string key = await Device.BeginVaultAsync();
        await Device.DoAsync("", "vault", "put", "--name", "token", "--text", "hunter2");
        await Device.DoAsync("", "vault", "backup", Backup);
        return key;
    }
}
