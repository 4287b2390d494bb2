using Custodian.Client.Tests.Logins;
using Custodian.Vault;

namespace Custodian.Cli.Tests.Commands.Theft;

/// <summary>Tests <c>custody stolen</c>.</summary>
public sealed class StolenCommandTests : DeviceWithVaultTests
{
    private static readonly string[] Points =
    [
        "Change 1",
        "Change 2",
        "Deposit 0",
        "Deposit 2",
        "Deposit 3",
        "Deposit 4",
        "Activate 0",
        "Activate 2",
        "Activate 5",
        "Recovered",
        "Change 3",
        "Change 4",
        "Retire 0",
        "Retire 2",
    ];

    public static TheoryData<string> EveryPoint => [.. Points];

    /// <summary>The new root is lost, or the new record is at only three nodes. The long run has every point.</summary>
    public static TheoryData<string> SomePoints => Effort.IsLong ? EveryPoint : ["Change 2", "Deposit 3"];

    [Fact]
    public async Task Stolen_AtATerminal_AsksForTwoSecretsAndLeavesTheThiefNothing()
    {
        using TheftStory theft = await TheftStory.CommitAsync(Device);
        await using DeviceWithVault next = await theft.NewDeviceAsync();
        Assert.True(await theft.IsSharedAsync());
        int attempts = Device.Custodians.Set[0].Script.Count("Evaluate");

        var ran = await next.PersonAsync(["stolen", "--new-key", next.Folder["new.pem"]], [("secret: ", "secret"), .. NewSecret]);

        AssertSays(ExitCode.Done, "the thief may have read every item", ran);
        AssertSays(ExitCode.Done, "confirm each contact again", ran);
        Assert.DoesNotContain("older backup", ran.Output + ran.Messages, StringComparison.Ordinal);

        // Each secret is tried at its own record alone, so the history shows no wrong one.
        Assert.Equal(attempts + 2, Device.Custodians.Set[0].Script.Count("Evaluate"));
        Assert.DoesNotContain("warning", ran.Messages, StringComparison.Ordinal);
        Assert.Equal(await File.ReadAllTextAsync(Device.Folder["private.pem"]), await File.ReadAllTextAsync(next.Folder["former-key"]));
        await theft.AssertOverAsync(next);
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Stolen_OnADeviceWithARootFileWhileACustodianIsDown_LetsThisAndOtherDevicesGoOn()
    {
        using TheftStory theft = await TheftStory.CommitAsync(Device);
        await using DeviceWithVault other = await theft.NewDeviceAsync();
        await other.DoAsync("secret\n", "recover", other.Folder["private.pem"]);
        await other.DoAsync("", "vault", "list");
        await Device.DoAsync("", "vault", "setup", Device.VaultFile, "--root", Device.Folder["private.pem"]);
        Device.Custodians.Set[4].Script.Before = (_, _) => throw RefusedCall.Because(RefusalReason.InvalidRequest);

        AssertSays(ExitCode.Partial, "may be left at node-5", await Device.ScriptAsync(TheftStory.Secrets, "stolen", "--allow-missing"));

        Assert.True(File.Exists(Device.Folder["new-key.pem"]));
        Device.Custodians.Set.Heal();
        await Device.DoAsync($"{DeviceWithVault.GoodSecret}\n", "renew");
        await theft.AssertOverAsync(Device);
        await other.DoAsync($"{DeviceWithVault.GoodSecret}\n", "recover", other.Folder["new.pem"]);
        Assert.DoesNotContain("warning", await other.DoAsync("", "vault", "list"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Stolen_TwoCustodiansAreDown_SaysWhatIsSafeAndAsksForNoSecret()
    {
        using TheftStory theft = await TheftStory.CommitAsync(Device);
        await Device.DoAsync("", "vault", "setup", Device.VaultFile, "--root", Device.Folder["private.pem"]);
        Device.Custodians.Set[0].Script.Refuse(RefusedCall.Because(RefusalReason.InvalidRequest), "EndLogins");
        Device.Custodians.Set[3].Script.Before = Device.Custodians.Set[4].Script.Before = (_, _) =>
            throw RefusedCall.Because(RefusalReason.InvalidRequest);

        var ran = await Device.PersonAsync(["stolen"]);

        AssertSays(ExitCode.TooFewNodes, "ended at your vault and node-2, node-3, and nobody can read what you shared", ran);
        AssertSays(ExitCode.TooFewNodes, "a thief's login may still work at node-1, node-4, node-5", ran);
        Assert.DoesNotContain("--allow-missing", ran.Messages, StringComparison.Ordinal);
        Assert.False(await theft.IsSharedAsync());
    }

    [Fact]
    public async Task Stolen_LoginsOnly_EndsTheLoginsAndChangesNothingElse()
    {
        await Device.BeginVaultAsync();
        int changes = Device.Vault.Script.AppliedChanges;

        AssertSays(ExitCode.Done, "have ended at your vault and all custodians", await Device.ScriptAsync("", "stolen", "--logins-only"));
        Device.Vault.Script.Failures["EndLogins"] = RefusedCall.Because(RefusalReason.InvalidRequest);
        AssertSays(ExitCode.TooFewNodes, "\"vault\":\"failed\"", await Device.ScriptAsync("", "stolen", "--logins-only", "--json"));

        Assert.Equal((changes, 2), (Device.Vault.Script.AppliedChanges, Device.Custodians.Set[0].Script.Count("EndLogins")));
    }

    [Fact]
    public async Task Vault_WithTheKeyFromTheCustodians_KeepsTheOwnerKeyInTheVault()
    {
        await Device.DoAsync("secret\n", "enroll", "--new-key", Device.Folder["private.pem"]);
        await Device.DoAsync("", "vault", "setup", Device.VaultFile);

        await Device.DoAsync("secret\n", "vault", "contact");

        using SecretBytes root = new(await File.ReadAllBytesAsync(Device.Folder["private.pem"]));
        UserServers app = new() { Custodians = Device.Custodians.Set.NewClient(), Vault = Device.Vault.OptionsFor("anna") };
        Assert.True(await app.CanChangeForgottenSecretAsync(root));
    }

    [Theory]
    [MemberData(nameof(SomePoints))]
    [Trait("Stage", "client")]
    public Task Stolen_BrokenOff_GoesOnOnAnotherDevice(string point) => BreakOffAndGoOnAsync(point, isFresh: true);

    [Theory]
    [Trait("Stage", "client")]
    [MemberData(nameof(EveryPoint))]
    public Task Stolen_BrokenOffAtEveryStep_GoesOnOnTheSameDevice(string point) => BreakOffAndGoOnAsync(point, isFresh: false);

    [Fact]
    [Trait("Stage", "client")]
    public async Task Stolen_GoesOnWithoutACopyOfThePersonsOwnKey_SavesThatKeyFirst()
    {
        using TheftStory theft = await TheftStory.CommitAsync(Device, isOwnKey: true);
        await using DeviceWithVault lost = await theft.NewDeviceAsync();
        await theft.BreakOffAsync(lost, "Change 3");
        await using DeviceWithVault next = await Device.AnotherAsync();
        string[] command = ["stolen", "--new-key", next.Folder["new.pem"]];

        AssertSays(ExitCode.Conflict, "this device finds none", await TheftStory.RunAsync(next));
        await next.DoAsync("", "vault", "setup", next.VaultFile);
        AssertSays(ExitCode.Conflict, "does not open your vault", await next.PersonAsync(command, ("secret: ", "secret")));
        AssertSays(ExitCode.Conflict, "cannot be saved", await next.ScriptAsync($"wrong\n{DeviceWithVault.GoodSecret}\n", command));
        AssertSays(ExitCode.Done, "revoke it", await TheftStory.RunAsync(next));

        Assert.Equal(SampleKey.Of("private"), await File.ReadAllTextAsync(next.Folder["former-key"]));
        await theft.AssertOverAsync(next);
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Stolen_GoesOnWhereThePersonsOwnKeyIsSaved_AsksOnlyForTheNewSecret()
    {
        using TheftStory theft = await TheftStory.CommitAsync(Device, isOwnKey: true);
        await using DeviceWithVault next = await theft.NewDeviceAsync();
        await theft.BreakOffAsync(next, "Recovered");

        var ran = await next.PersonAsync(
            ["stolen", "--new-key", next.Folder["new.pem"]],
            ("secret: ", DeviceWithVault.GoodSecret),
            ("yes or no: ", "yes")
        );

        AssertSays(ExitCode.Done, "has finished the run of", ran);
        await theft.AssertOverAsync(next);
    }

    [Theory]
    [InlineData("yes")]
    [InlineData("no")]
    [Trait("Stage", "client")]
    public async Task Stolen_GoesOnWithoutACopyOfAKeyThatCustodyMade_OffersToSaveIt(string answer)
    {
        using TheftStory theft = await TheftStory.CommitAsync(Device);
        await using DeviceWithVault lost = await theft.NewDeviceAsync();
        await using DeviceWithVault next = await theft.NewDeviceAsync();
        await theft.BreakOffAsync(lost, "Recovered");
        (string, string)[] former = answer == "yes" ? [("before the theft: ", "secret")] : [];

        var ran = await next.PersonAsync(
            ["stolen", "--new-key", next.Folder["new.pem"]],
            [("secret: ", DeviceWithVault.GoodSecret), ("since? type yes or no: ", "yes"), ("theft? type yes or no: ", answer), .. former]
        );

        AssertSays(ExitCode.Done, "has finished the run of", ran);
        Assert.Equal(answer == "yes", File.Exists(next.Folder["former-key"]));
        await theft.AssertOverAsync(next);
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Stolen_TheNewSecretOfABrokenRunIsForgotten_BeginsAgainOnlyIfThatRecordMayGo()
    {
        using TheftStory theft = await TheftStory.CommitAsync(Device);
        await using DeviceWithVault next = await theft.NewDeviceAsync();
        await theft.BreakOffAsync(next, "Recovered");
        string[] command = ["stolen", "--new-key", next.Folder["new.pem"]];

        AssertSays(ExitCode.Conflict, "--remove-others", await next.ScriptAsync("secret\na third secret\n", command));
        AssertSays(
            ExitCode.Done,
            "new.pem.2",
            await next.PersonAsync(command, [("secret: ", "secret"), ("to go on: ", "anyway"), .. NewSecret])
        );

        await theft.AssertOverAsync(next);
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Stolen_TwiceWithoutAVault_ReplacesTheKeyEachTimeAndKeepsEveryFile()
    {
        (string first, string second) = (Device.Key("first"), Device.Key("second"));
        await Device.DoAsync("secret\n", "enroll", first);

        AssertSays(ExitCode.Usage, "the key that was stolen", await Device.ScriptAsync(TheftStory.Secrets, "stolen", "--key", first));
        AssertSays(ExitCode.Usage, "same as the present one", await Device.ScriptAsync("secret\nsecret\n", "stolen", "--key", second));
        AssertSays(ExitCode.Done, "knows no vault", await Device.ScriptAsync("secret\nnext\n", "stolen", "--key", second));
        var again = await Device.ScriptAsync("next\nlast\n", "stolen", "--new-key", second, "--json");

        AssertSays(ExitCode.Done, "\"vault\":false,\"resumed\":false", again);
        string[] files = await Task.WhenAll(
            ((string[])["former-key", "former-key.2", "second.pem"]).Select(name => File.ReadAllTextAsync(Device.Folder[name]))
        );
        Assert.Equal([SampleKey.Of("first"), SampleKey.Of("second"), SampleKey.Of("second")], files);
        await Device.DoAsync("last\n", "recover", Device.Folder["back.pem"]);
        Assert.Equal(await File.ReadAllTextAsync($"{second}.2"), await File.ReadAllTextAsync(Device.Folder["back.pem"]));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Stolen_AfterANewKeyAndAFactUnderABoundLogin_NeedsNoFurtherLogin()
    {
        await using BoundDevice device = await BoundDevice.StartAsync();
        await device.DoAsync("", "vault", "setup", device.Folder["vault.json"]);
        await device.DoAsync("secret\n", "enroll", "--new-key", device.Folder["private.pem"]);
        await device.DoAsync("", "vault", "put", "--name", "Born", "--text", TheftStory.Birth);

        Assert.Contains(device.Folder["new-key.pem"], await device.DoAsync(TheftStory.Secrets, "stolen"), StringComparison.Ordinal);

        Assert.Contains(TheftStory.Birth, await device.DoAsync("", "vault", "list"), StringComparison.Ordinal);
        Assert.Equal(1, device.Logins);
    }

    private async Task BreakOffAndGoOnAsync(string point, bool isFresh)
    {
        using TheftStory theft = await TheftStory.CommitAsync(Device);
        await using DeviceWithVault first = await theft.NewDeviceAsync();
        await using DeviceWithVault second = await theft.NewDeviceAsync();
        await theft.BreakOffAsync(first, point);
        Assert.False(await theft.IsSharedAsync());

        DeviceWithVault device = isFresh ? second : first;
        if (point == "Deposit 2")
        {
            // Two shares cannot open the interrupted record, and their nodes protect it for a minute.
            AssertSays(ExitCode.Conflict, "hint: try again in", await TheftStory.RunAsync(device));
            Device.Custodians.Set.OutwaitPending();
        }

        AssertSays(ExitCode.Done, "have a new key", await TheftStory.RunAsync(device));

        Assert.Equal(await File.ReadAllTextAsync(Device.Folder["private.pem"]), await File.ReadAllTextAsync(device.Folder["former-key"]));
        await theft.AssertOverAsync(device);
    }
}
