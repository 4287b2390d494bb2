using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Custodian.Cli.Tests.Commands.Theft;
using Custodian.Vault;

namespace Custodian.Cli.Tests.Guarding;

/// <summary>A script that reads no warning loses nothing, and an ordinary one needs no waiver.</summary>
public sealed class ScriptDefaultsTests : DeviceWithVaultTests
{
    private const string Good = $"{DeviceWithVault.GoodSecret}\n";

    private string[] WithSet => ["--set", Device.Custodians.Folder["set.json"]];

    private string Owner => Device.Folder["owner.key"];

    [Fact]
    public async Task ChangeSecret_WithASetToAnotherKey_SavesTheFormerKey()
    {
        await Device.DoAsync("secret\n", ["enroll", Device.Key("private"), .. WithSet]);

        await Device.DoAsync("secret\nanother\n", ["change-secret", "--key", Device.Key("other"), .. WithSet]);

        Assert.Equal(SampleKey.Of("private"), await File.ReadAllTextAsync(Device.Folder["other.pem.2"]));
    }

    [Fact]
    public async Task ChangeSecret_WithASetAndAnOwnerKey_TakesOnlyTheSameKey()
    {
        await Device.DoAsync("secret\n", ["enroll", Device.Key("private"), "--owner-key", Owner, .. WithSet]);
        string[] change = ["change-secret", "--owner-key", Owner, .. WithSet, "--key"];

        AssertSays(
            ExitCode.Conflict,
            "is not the key that your custodians keep",
            await Device.ScriptAsync(Good, [.. change, Device.Key("other")])
        );
        await Device.DoAsync(Good, [.. change, Device.Key("private")]);
    }

    [Fact]
    public async Task ChangeSecret_WithAnOwnerKeyOnANewDevice_LearnsFromTheVaultThatTheKeyIsTheSame()
    {
        string key = Device.Folder["private.pem"];
        await Device.DoAsync("", "vault", "setup", Device.VaultFile);
        await Device.DoAsync("secret\n", "enroll", "--new-key", key, "--owner-key", Owner);
        await Device.DoAsync("", "vault", "contact");
        await using DeviceWithVault laptop = await Device.AnotherAsync();
        string[] change = ["change-secret", "--owner-key", Owner, "--key", key];

        AssertSays(ExitCode.Conflict, "custody start-over", await laptop.ScriptAsync(Good, change));
        await laptop.DoAsync("", "vault", "setup", laptop.VaultFile);
        await laptop.DoAsync(Good, change);
    }

    [Theory]
    [InlineData("the same device")]
    [InlineData("a device that has never opened the vault")]
    [InlineData("a device that has only named the vault")]
    public async Task Delete_WithASet_ProtectsTheVaultThatTheDeviceKnows(string where)
    {
        string key = await Device.BeginVaultAsync();
        await using DeviceWithVault laptop = await Device.AnotherAsync();
        bool isNamed = where.Contains("named", StringComparison.Ordinal);
        await laptop.DoAsync(
            "",
            isNamed ? ["vault", "list", "--vault", laptop.VaultFile, "--root", key] : ["vault", "setup", laptop.VaultFile]
        );

        var refused = await (where == "the same device" ? Device : laptop).ScriptAsync("secret\n", ["delete", "--yes", .. WithSet]);

        AssertSays(ExitCode.Conflict, "your vault test-vault needs this key", refused);
        await Device.DoAsync("secret\n", "check");
    }

    [Fact]
    public async Task Commands_WithTheSetOfAnotherApp_DoNotAskThisDevicesVault()
    {
        await Device.BeginVaultAsync();
        await using CustodyAtNodes app = await CustodyAtNodes.StartAsync();
        string setup = Device.State("setup.json").Single();
        await File.WriteAllTextAsync(
            setup,
            (await File.ReadAllTextAsync(setup)).Replace(ScriptedSet.Id.Value, "another-app", StringComparison.Ordinal)
        );
        app.Set.Subject = Device.Custodians.Set.Subject;
        Device.HasVaultToken = false;

        await Device.DoAsync("secret\n", "enroll", "--new-key", Device.Folder["app.pem"], "--set", app.Folder["set.json"]);
        await Device.DoAsync("secret\n", "delete", "--yes", "--set", app.Folder["set.json"]);
    }

    [Fact]
    public async Task Put_WithASetUnderAnotherRootThanItsKey_BeginsNoVault()
    {
        File.Delete(Device.State("setup.json").Single());
        await Device.DoAsync("secret\n", ["enroll", Device.Key("private"), .. WithSet]);
        string[] put = ["vault", "put", "--name", "Born", "--text", "1990-04-17", "--vault", Device.VaultFile, .. WithSet, "--root"];

        AssertSays(
            ExitCode.Conflict,
            "is not the key that your custodians keep",
            await Device.ScriptAsync("", [.. put, Device.Key("other")])
        );
        await Device.DoAsync("", [.. put, Device.Key("private")]);
    }

    [Fact]
    public async Task Put_AfterAChangeOfTheKeyWithASet_BeginsTheVaultOnlyUnderTheNewKey()
    {
        await Device.DoAsync("secret\n", "enroll", Device.Key("private"));
        await Device.DoAsync("secret\nsecret\n", ["change-secret", "--key", Device.Key("new"), .. WithSet]);
        string[] put = ["vault", "put", "--name", "Born", "--text", "1990-04-17", "--vault", Device.VaultFile, "--root"];

        AssertSays(
            ExitCode.Conflict,
            "is not the key that your custodians keep",
            await Device.ScriptAsync("", [.. put, Device.Key("private")])
        );
        await Device.DoAsync("", [.. put, Device.Key("new")]);
    }

    [Fact]
    public async Task Stolen_WithASet_ChangesTheSavedVaultAndKeepsItOpenOnThisDevice()
    {
        await Device.DoAsync("", "vault", "setup", Device.VaultFile);
        using TheftStory theft = await TheftStory.CommitAsync(Device);

        AssertSays(ExitCode.Done, "your vault have a new key", await TheftStory.RunAsync(Device, WithSet));

        await theft.AssertOverAsync(Device);
    }

    [Fact]
    public async Task Stolen_WithoutATokenForTheVaultBesideTheSet_EndsTheLoginsAndKeepsTheKey()
    {
        await Device.BeginVaultAsync();
        await using DeviceWithVault job = await Device.AnotherAsync();
        job.PublishVaultFile();
        job.HasVaultToken = false;

        AssertSays(
            ExitCode.TokenRefused,
            "no access token for the vault",
            await job.ScriptAsync($"secret\n{Good}", ["stolen", "--new-key", job.Folder["new.pem"], .. WithSet])
        );

        Assert.All(Device.Custodians.Set.Nodes, node => Assert.NotEqual(0, node.Script.Count("EndLogins")));
        await job.DoAsync("secret\n", "check");
    }

    [Fact]
    public async Task Check_CustodiansDoNotLetAChangeFinish_EndsAsPartlyDone()
    {
        await Device.DoAsync("secret\n", "enroll", Device.Key("private"));
        Device.Custodians.Set.Refuse(RefusedCall.Because(RefusalReason.InvalidRequest), "Retire", "Delete");

        AssertSays(ExitCode.Partial, "old secret may still work", await Device.ScriptAsync($"secret\n{Good}", "change-secret"));
        AssertSays(ExitCode.Partial, "a change is not finished", await Device.ScriptAsync(Good, "check"));
        Device.Custodians.Set.Heal();
        await Device.DoAsync(Good, "check");
    }

    [Fact]
    public async Task Destruction_WithASetOnADeviceWithoutAVault_AsksTheVaultWhoseFileLiesBesideTheSet()
    {
        await Device.BeginVaultAsync();
        await using DeviceWithVault job = await Device.AnotherAsync();
        job.PublishVaultFile();
        string[] delete = ["delete", "--yes", .. WithSet];
        string[] change = ["change-secret", "--key", job.Key("other"), .. WithSet];

        AssertSays(ExitCode.Conflict, "needs this key", await job.ScriptAsync("secret\n", delete));
        AssertSays(ExitCode.Conflict, "needs the present key", await job.ScriptAsync("secret\nsecret\n", change));
        job.HasVaultToken = false;
        AssertSays(ExitCode.TokenRefused, "custody cannot ask it", await job.ScriptAsync("secret\n", delete));
        await job.DoAsync("secret\nsecret\n", ["change-secret", .. WithSet]);
        await job.DoAsync("secret\n", [.. delete, "--without-vault"]);
    }

    [Fact]
    public async Task Script_OfAUserWithoutAVaultWhoseSetHasAVaultFile_NeedsNoWaiver()
    {
        Device.PublishVaultFile();
        Device.HasVaultToken = false;
        await Device.DoAsync("secret\n", ["enroll", "--new-key", Device.Folder["new.pem"], .. WithSet]);
        Assert.Equal("", await Device.DoAsync("", ["status", "--check", "--quiet", .. WithSet]));

        Device.HasVaultToken = true;
        await Device.DoAsync("secret\n", ["delete", "--yes", .. WithSet]);
    }

    [Fact]
    public async Task StartOver_KeyFileHasOtherLineEndsThanTheVaultsRoot_IsRefused()
    {
        await Device.BeginVaultAsync();
        string file = Device.Folder.Write("crlf.pem", SampleKey.Of("private").ReplaceLineEndings("\r\n"));

        AssertSays(ExitCode.Conflict, "only with other line ends", await Device.ScriptAsync(Good, "start-over", file));
        Device.HasVaultToken = false;
        AssertSays(ExitCode.Conflict, "only with other line ends", await Device.ScriptAsync(Good, "start-over", file));
    }

    [Fact]
    public async Task WeakSecret_OfAnExistingKey_IsRefusedOnlyAsANewOne()
    {
        await Device.DoAsync("1234\n", "enroll", Device.Key("private"));
        Device.RefuseShortSecrets();

        await Device.DoAsync("1234\n", "renew");
        await Device.DoAsync("1234\n1234\n", "change-secret", "--key", Device.Key("other"));
        AssertSays(ExitCode.Usage, "--allow-weak-secret", await Device.ScriptAsync("1234\n4321\n", "change-secret"));
        await Device.DoAsync("1234\n", "delete", "--yes");
    }

    [Theory]
    [InlineData("unsupported_secret")]
    [InlineData("unconfirmed_set")]
    [InlineData("not_a_private_key")]
    public async Task Stolen_MeetsAnObjection_HasLockedTheThiefOutBefore(string objection)
    {
        using TheftStory theft = await TheftStory.CommitAsync(Device);
        await using DeviceWithVault laptop = await theft.NewDeviceAsync();
        laptop.RefuseShortSecrets();
        await laptop.DoAsync("", objection == "unconfirmed_set" ? ["setup", laptop.PublishSetWithNewPin()] : ["setup"]);
        string[] key = objection == "not_a_private_key" ? ["--key", laptop.VaultFile] : ["--new-key", laptop.Folder["new.pem"]];

        var refused = await laptop.ScriptAsync(
            objection == "unsupported_secret" ? "secret\n1234\n" : TheftStory.Secrets,
            ["stolen", .. key, "--json"]
        );

        Assert.Equal(objection, (string?)JsonNode.Parse(refused.Output)!["error"]);
        Assert.Contains("the lock-out is done", refused.Output, StringComparison.Ordinal);
        Assert.False(await theft.IsSharedAsync());
    }

    [Fact]
    public async Task Business_WithItsOwnRoot_NeedsNoWaiver()
    {
        Device.RefuseShortSecrets();
        await Device.DoAsync("", "vault", "setup", Device.VaultFile, "--root", Device.Key("own"), "--own-root");

        await Device.DoAsync(Good, "enroll", Device.Key("private"));
        await Device.DoAsync("", "vault", "put", "--name", "Born", "--text", "1990-04-17");
        await Device.DoAsync($"{Good}harbour thistle marble fiddle\n", "change-secret");

        Assert.Equal("", await Device.DoAsync("", "status", "--check", "--quiet"));
    }

    [Theory]
    [InlineData("list")]
    [InlineData("export", "FOLDER")]
    [InlineData("get", "Born")]
    [InlineData("history")]
    [InlineData("asks")]
    [InlineData("hybrid-key")]
    public async Task ReadingCommand_LoginHasNoVault_FailsAndCreatesNone(params string[] command)
    {
        string[] words = [.. command.Select(word => word == "FOLDER" ? Device.Folder["export"] : word)];

        var ran = await Device.ScriptAsync("", ["vault", .. words, "--vault", Device.VaultFile, "--root", Device.Key("private")]);

        AssertSays(ExitCode.NoRecord, "this login has no vault", ran);
        Assert.False((await new UserServers { Vault = Device.Vault.OptionsFor("anna") }.KeyringsAsync()).HasAccount);
    }

    [Fact]
    public async Task Import_AFileOfTheExportIsMissing_StoresTheRestAndEndsAsPartlyDone()
    {
        await Device.BeginVaultAsync();
        await Device.DoAsync("", "vault", "put", "--name", "Born", "--text", "1990-04-17");
        await Device.DoAsync("", "vault", "put", "--name", "Name", "--text", "Anna");
        await Device.DoAsync("", "vault", "export", Device.Folder["export"]);
        await Device.DoAsync("", "vault", "delete", "--yes");
        File.Delete(Directory.GetFiles(Device.Folder["export/attributes"], "*", SearchOption.AllDirectories)[0]);

        AssertSays(ExitCode.Partial, "imported 1 item", await Device.ScriptAsync("", "vault", "import", Device.Folder["export"]));
    }

    [Fact]
    public async Task Import_OfAnItemWhoseNameIsTaken_GivesItANumberAndSaysSo()
    {
        await Device.BeginVaultAsync();
        await Device.DoAsync("", "vault", "put", "--name", "Born", "--text", "1990-04-17");
        await Device.DoAsync("", "vault", "export", Device.Folder["export"]);
        await Device.DoAsync("", "vault", "remove", "Born", "--yes");
        await Device.DoAsync("", "vault", "put", "--name", "born", "--text", "in York");

        AssertSays(ExitCode.Partial, "is now Born (2)", await Device.ScriptAsync("", "vault", "import", Device.Folder["export"]));

        AssertSays(ExitCode.Done, "in York", await Device.ScriptAsync("", "vault", "get", "born"));
        AssertSays(ExitCode.Done, "1990-04-17", await Device.ScriptAsync("", "vault", "get", "Born (2)"));
    }

    [Theory]
    [InlineData("my new key.pem")]
    [InlineData("Anna's $HOME `id` \"key\" *;.pem")]
    [InlineData("schlüssel.pem")]
    public async Task PrintedCommand_PastedIntoAShell_NamesTheSameFile(string name)
    {
        await Device.BeginVaultAsync();
        string file = Device.Folder.Write(name, SampleKey.Of("new"));
        string printed = (await Device.ScriptAsync("", "vault", "change-root", file)).Output;
        string command = Regex.Match(printed, "(?<=next: ).*").Value;

        using Process shell = Process.Start(
            new ProcessStartInfo("/bin/sh", ["-c", $"custody() {{ printf '%s\\n' \"$@\"; }}; {command}"]) { RedirectStandardOutput = true }
        )!;

        Assert.Equal($"change-secret\n--key\n{file}\n", await shell.StandardOutput.ReadToEndAsync());
    }
}
