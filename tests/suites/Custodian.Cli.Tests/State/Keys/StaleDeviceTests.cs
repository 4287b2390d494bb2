using Custodian.Cli.Tests.Commands.Theft;
using Microsoft.Extensions.Time.Testing;

namespace Custodian.Cli.Tests.State.Keys;

/// <summary>The laptop has missed a change of the key on the phone. It destroys no key on the strength of its old files.</summary>
[Trait("Stage", "client")]
public sealed class StaleDeviceTests : DeviceWithVaultTests
{
    private const string NoToken = "no access token for the vault";

    private static readonly (string, string)[] s_startOver = [.. NewSecret, ("type no: ", "no"), ("type no: ", "no")];

    private string Former => Device.Key("private");

    private string Present => Device.Key("present");

    private string OwnerKey => Device.Custodians.Folder["owner.key"];

    [Fact]
    public async Task StartOver_WithTheFormerKey_StopsAPersonAndAScript()
    {
        await MissTheChangeAsync();

        AssertSays(ExitCode.Conflict, "does not open with this key", await Device.PersonAsync(["start-over", Former]));
        AssertSays(ExitCode.Conflict, "does not open with this key", await Device.ScriptAsync("second\n", "start-over", Former));
        await Device.DoAsync("second\n", "start-over", Former, "--without-vault");
        AssertSays(ExitCode.NeedsYou, "no longer opens your vault", await StatusAsync());
    }

    [Fact]
    public async Task StartOver_WithThePresentKey_GivesNoWarningAndLetsTheFirstCopyGo()
    {
        await MissTheChangeAsync();

        var started = await Device.PersonAsync(["start-over", Present], s_startOver);

        AssertSays(ExitCode.Done, "--started-over 1", started);
        Assert.DoesNotContain("warning", started.Messages, StringComparison.Ordinal);
        AssertSays(ExitCode.Done, "\"test-vault\":\"kept\"", await StatusAsync());
        await Device.DoAsync("secret\n", "delete", "--yes", "--started-over", "0");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task StartOver_VaultCannotBeAsked_OnlyWarns(bool hasToken)
    {
        await Device.BeginVaultAsync();
        Device.HasVaultToken = hasToken;
        Device.Vault.Script.Accepts = _ => false;

        AssertSays(ExitCode.Done, "cannot check whether this key opens", await Device.PersonAsync(["start-over", Former], s_startOver));
    }

    [Fact]
    public async Task StartOver_WithANewKeyAfterAReset_GoesOn()
    {
        FakeTimeProvider time = new(TimeProvider.System.GetUtcNow());
        await using DeviceWithVault lost = await DeviceWithVault.StartAsync(time);
        await lost.BeginVaultAsync();
        await using DeviceWithVault phone = await lost.AnotherAsync();
        await phone.DoAsync("", "vault", "setup", phone.VaultFile);
        await phone.DoAsync("", "vault", "reset", "--yes");
        AssertSays(ExitCode.Conflict, "does not open with this key", await phone.PersonAsync(["start-over", phone.Key("new")]));

        time.Advance(TimeSpan.FromDays(31));

        AssertSays(ExitCode.Done, "--started-over 1", await phone.PersonAsync(["start-over", phone.Key("new")], s_startOver));
    }

    [Theory]
    [InlineData("secret\n", "delete --yes")]
    [InlineData("", "delete --yes --owner-key OWNER")]
    [InlineData("third\n", "change-secret --key FORMER --owner-key OWNER")]
    public async Task Destroying_TheFirstCopyAfterAFreshStartWithTheFormerKey_IsRefused(string secrets, string line)
    {
        await MissTheChangeAsync();
        await Device.DoAsync("second\n", "start-over", Former, "--without-vault");
        string[] command = [.. Words(line), "--started-over", "0"];

        AssertSays(ExitCode.Conflict, "your vault test-vault", await Device.ScriptAsync(secrets, command));
        Device.Vault.Script.Accepts = _ => false;
        var silent = await Device.ScriptAsync(secrets, command);

        Assert.NotEqual(ExitCode.Done, silent.Status);
        Assert.Contains("--without-vault", silent.Messages, StringComparison.Ordinal);
        await AssertPresentKeyIsKeptAsync("--started-over", "0");
        string[] waiver = line.StartsWith("delete", StringComparison.Ordinal) ? ["--allow", "only_copy"] : ["--replace-key"];
        await Device.DoAsync(secrets, [.. command, "--without-vault", .. waiver]);
    }

    [Fact]
    public async Task Delete_TheFirstCopyWithoutTheVault_AsksWhenTheSecretShowsAnotherKey()
    {
        await MissTheChangeAsync();
        await Device.DoAsync("second\n", "start-over", Former, "--without-vault");
        string[] delete = ["delete", "--yes", "--started-over", "0"];
        AssertSays(ExitCode.Conflict, "get this key with", await Device.ScriptAsync("secret\n", delete));
        var declined = await Device.PersonAsync([.. delete, "--without-vault"], ("secret: ", "secret"), ("to go on: ", "no"));

        AssertSays(ExitCode.Conflict, "no other copy is known to hold this key", declined);
        await AssertPresentKeyIsKeptAsync("--started-over", "0");
    }

    /// <summary>The laptop's files say that the present key does not open the vault. That must not clear it for deletion.</summary>
    [Fact]
    public async Task Delete_TheVaultCannotBeAskedAndOnceOpenedWithTheCustodiansKey_IsRefused()
    {
        await MissTheChangeAsync();
        Device.HasVaultToken = false;

        AssertSays(ExitCode.TokenRefused, "may need the key", await Device.ScriptAsync("secret\n", "delete", "--yes"));
    }

    [Fact]
    public async Task Delete_WithAnOwnerKeyWhileTheOwnRootIsAlsoTheCustodiansKey_IsRefused()
    {
        await Device.DoAsync("", "vault", "setup", Device.VaultFile, "--root", Former, "--own-root");
        await Device.DoAsync("", "vault", "contact");
        await Device.DoAsync("secret\n", "enroll", Former);
        await using DeviceWithVault phone = await Device.AnotherAsync();
        await phone.DoAsync("secret\n", "renew", "--new-owner-key", OwnerKey);

        AssertSays(ExitCode.Conflict, "test-vault may need", await Device.ScriptAsync("", "delete", "--yes", "--owner-key", OwnerKey));
    }

    [Fact]
    public async Task Delete_TheFreshStartWithTheFormerKey_GoesOn()
    {
        await MissTheChangeAsync();
        await Device.DoAsync("second\n", "start-over", Former, "--without-vault");

        await Device.DoAsync("second\n", "delete", "--yes");

        await AssertPresentKeyIsKeptAsync();
    }

    /// <summary>The laptop's files say that the custodians' key never opened the vault.</summary>
    [Theory]
    [InlineData("", "delete --yes --owner-key OWNER")]
    [InlineData("third\n", "change-secret --key FORMER --owner-key OWNER")]
    public async Task Destroying_WithAnOwnerKeyAfterTheVaultLeftItsOwnRoot_IsRefused(string secrets, string line)
    {
        await MissTheEndOfTheOwnRootAsync();

        AssertSays(ExitCode.Conflict, "test-vault may need", await Device.ScriptAsync(secrets, Words(line)));
        await AssertPresentKeyIsKeptAsync();
    }

    [Fact]
    public async Task Delete_WithAnOwnerKeyWhileTheVaultHasItsOwnRoot_GoesOn()
    {
        await Device.DoAsync("secret\n", "enroll", Former, "--owner-key", OwnerKey);
        await Device.DoAsync("", "vault", "setup", Device.VaultFile, "--root", Device.Key("own"), "--own-root");
        await Device.DoAsync("", "vault", "contact");

        Assert.DoesNotContain("vault", await Device.DoAsync("", "delete", "--yes", "--owner-key", OwnerKey), StringComparison.Ordinal);
    }

    [Fact]
    public async Task ChangeSecret_WithAnOwnerKeyAndThePresentKey_GivesNoWarningOfTheVault()
    {
        await MissTheChangeAsync();

        var changed = await Device.PersonAsync(["change-secret", "--owner-key", OwnerKey, "--key", Present, "--replace-key"], NewSecret);

        AssertSays(ExitCode.Done, "now keep", changed);
        Assert.DoesNotContain("vault", changed.Messages, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "delete --yes --owner-key OWNER")]
    [InlineData("third\n", "change-secret --key FORMER --owner-key OWNER")]
    public async Task Destroying_WithoutATokenForTheVault_StopsAPersonAndAScript(string secrets, string line)
    {
        await MissTheChangeAsync();
        await using DeviceWithVault tablet = await NewDeviceAsync();
        DeviceWithVault device = line.StartsWith("delete", StringComparison.Ordinal) ? tablet : Device;
        device.HasVaultToken = false;

        string[] command = device == tablet ? Words(line) : [.. Words(line), "--replace-key"];

        AssertSays(ExitCode.TokenRefused, NoToken, await device.PersonAsync(command));
        AssertSays(ExitCode.TokenRefused, NoToken, await device.ScriptAsync(secrets, command));
        await AssertPresentKeyIsKeptAsync();
    }

    [Theory]
    [InlineData("secret\n", "renew")]
    [InlineData("secret\nthird\n", "change-secret")]
    [InlineData("secret\nthird\n", "change-secret --key FORMER")]
    [InlineData("third\n", "change-secret --key FORMER --owner-key OWNER")]
    public async Task Change_ThatKeepsTheKey_NeedsNoVault(string secrets, string line)
    {
        await Device.BeginVaultAsync();
        await Device.DoAsync("secret\n", "recover", Device.Folder["back.pem"], "--owner-key", OwnerKey);
        Device.Vault.Script.Accepts = _ => false;

        Assert.DoesNotContain("vault", await Device.DoAsync(secrets, Words(line)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Forgotten_WithTheFormerKey_FindsNoOwnerKey()
    {
        await MissTheChangeAsync();

        AssertSays(
            ExitCode.Conflict,
            "not have the owner key",
            await Device.PersonAsync(["change-secret", "--forgotten", "--key", Former])
        );
        AssertSays(ExitCode.Conflict, "not have the owner key", await Device.PersonAsync(["delete", "--forgotten"]));
    }

    [Fact]
    public async Task Stolen_OnTheLaptop_NeedsTheVaultAndKeepsItOpen()
    {
        await MissTheChangeAsync();
        Device.HasVaultToken = false;
        Assert.NotEqual(ExitCode.Done, (await TheftStory.RunAsync(Device)).Status);
        await AssertPresentKeyIsKeptAsync();
        Device.HasVaultToken = true;

        AssertSays(ExitCode.Done, "new.pem", await TheftStory.RunAsync(Device));

        await Device.DoAsync($"{DeviceWithVault.GoodSecret}\n", "recover", Device.Folder["back.pem"]);
        await Device.DoAsync("", "vault", "list", "--root", Device.Folder["back.pem"]);
    }

    /// <summary>The phone began to go back to the former key. The vault still needs the record that this change has left.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Check_TheVaultNeedsTheOlderVersion_DoesNotOfferToRemoveIt(bool hadOwnRoot)
    {
        await (hadOwnRoot ? MissTheEndOfTheOwnRootAsync() : MissTheChangeAsync());
        await using DeviceWithVault phone = await Device.AnotherAsync();
        Device.Custodians.Set.Refuse(RefusedCall.Because(RefusalReason.InvalidRequest), "Retire", "Delete");
        Assert.Equal(ExitCode.Partial, (await phone.ScriptAsync("secret\nsecond\n", "change-secret", "--key", Former)).Status);
        Device.Custodians.Set.Heal();

        AssertSays(ExitCode.Done, "the secret is right", await Device.PersonAsync(["check"], ("secret: ", "second")));

        await AssertPresentKeyIsKeptAsync();
    }

    private string[] Words(string line) =>
        [
            .. line.Split(' ')
                .Select(word =>
                    word == "OWNER" ? OwnerKey
                    : word == "FORMER" ? Former
                    : word
                ),
        ];

    private async Task MissTheChangeAsync()
    {
        await Device.BeginVaultAsync();
        await ChangeOnThePhoneAsync(from: "private");
    }

    private async Task MissTheEndOfTheOwnRootAsync()
    {
        await Device.DoAsync("secret\n", "enroll", Former);
        await Device.DoAsync("", "vault", "setup", Device.VaultFile, "--root", Device.Key("own"), "--own-root");
        await Device.DoAsync("", "vault", "contact");
        await ChangeOnThePhoneAsync(from: "own");
    }

    /// <summary>Takes the manual's four steps to another key. The secret stays.</summary>
    private async Task ChangeOnThePhoneAsync(string from)
    {
        await using DeviceWithVault phone = await Device.AnotherAsync();
        await phone.DoAsync("", "vault", "setup", phone.VaultFile, "--root", phone.Key(from));
        await phone.DoAsync("", "vault", "change-root", phone.Key("present"));
        await phone.DoAsync("secret\nsecret\n", "change-secret", "--key", phone.Key("present"), "--new-owner-key", OwnerKey);
        await phone.DoAsync("secret\n", "recover", phone.Folder["recovered.pem"]);
        await phone.DoAsync("", "vault", "change-root", "--finish", phone.Folder["recovered.pem"]);
    }

    private async Task<DeviceWithVault> NewDeviceAsync()
    {
        DeviceWithVault device = await Device.AnotherAsync();
        await device.DoAsync("", "vault", "setup", device.VaultFile);
        return device;
    }

    /// <summary>A new device gets a key from the custodians that opens the vault.</summary>
    private async Task AssertPresentKeyIsKeptAsync(params string[] options)
    {
        await using DeviceWithVault device = await Device.AnotherAsync();
        await device.DoAsync("secret\n", ["recover", device.Folder["back.pem"], .. options]);
        Assert.Equal(SampleKey.Of("present"), await File.ReadAllTextAsync(device.Folder["back.pem"]));
    }
}
