using static Custodian.Protocol.Wire.RecordState;

namespace Custodian.Cli.Tests.Commands.Recovery;

/// <summary>A change of the key, and of the secret from "secret" to "new", was cut off. The former record stays.</summary>
[Trait("Stage", "client")]
public sealed class LeftoverCommandsTests : DeviceWithVaultTests
{
    private const string Danger = "can replace or delete your key";
    private const string KeepOrRemove = "press Enter to keep it: ";

    private ScriptedSet Set => Device.Custodians.Set;

    [Fact]
    public async Task Script_AnyNumberOfChecks_LeavesTheFormerKeyAndWarnsOfIt()
    {
        await CutOffAsync();

        AssertSays(ExitCode.Done, Danger, await Device.ScriptAsync("new\n", "check"));
        AssertSays(ExitCode.Done, "\"reason\":\"other_secret\"", await Device.ScriptAsync("new\n", "check", "--json"));

        AssertSays(ExitCode.NeedsYou, Danger, await StatusAsync());
        await Device.DoAsync("secret\n", "recover", Device.Folder["former.pem"]);
        Assert.Equal(ScriptedSet.Key, await File.ReadAllBytesAsync(Device.Folder["former.pem"]));
    }

    [Theory]
    [InlineData("check", "", ExitCode.NeedsYou)]
    [InlineData("check", "remove", ExitCode.Done)]
    [InlineData("recover", "remove", ExitCode.Done)]
    public async Task Person_WithTheNewSecret_IsOfferedToRemoveIt(string command, string answer, int status)
    {
        await CutOffAsync();
        string[] arguments = command == "check" ? [command] : [command, Device.Folder["back.pem"]];

        var ran = await Device.PersonAsync(arguments, ("secret: ", "new"), (KeepOrRemove, answer));

        AssertSays(ExitCode.Done, "it may hold another key", ran);
        Assert.Equal(status, (await StatusAsync()).Status);
    }

    [Fact]
    public async Task StatusCheck_AtATerminal_RemovesItForSomebodyWhoKnowsTheNewSecret()
    {
        await CutOffAsync();
        string[] status = ["status", "--check"];

        var declined = await Device.PersonAsync(status, ("Enter for no: ", ""));
        var removed = await Device.PersonAsync(status, ("Enter for no: ", "yes"), ("secret: ", "new"), (KeepOrRemove, "remove"));

        Assert.Equal((ExitCode.NeedsYou, ExitCode.Done), (declined.Status, removed.Status));
        Assert.Equal(ExitCode.WrongSecret, (await Device.ScriptAsync("secret\n", "check")).Status);
        await Device.DoAsync("new\n", "check");
    }

    [Fact]
    public async Task ChangeSecret_NamesNoKey_IsRefusedUntilItDoesAndThePersonAgrees()
    {
        await CutOffAsync();
        string key = Device.Folder["back.pem"];
        await Device.DoAsync("new\n", "recover", key);
        string[] change = ["change-secret", "--key", key];
        (string, string)[] secrets = [("old secret: ", "new"), .. NewSecret];

        AssertSays(ExitCode.Conflict, "custody change-secret --key FILE", await Device.ScriptAsync("new\nnewest\n", "change-secret"));
        AssertSays(ExitCode.Conflict, "would also destroy", await Device.PersonAsync(change, [.. secrets, ("to go on: ", "no")]));
        Assert.Equal(ExitCode.NeedsYou, (await StatusAsync()).Status);
        AssertSays(ExitCode.Conflict, "also destroy an older version", await Device.ScriptAsync("new\nnewest\n", change));
        await Device.DoAsync("new\nnewest\n", [.. change, "--allow", "other_records"]);
        Assert.Equal(ExitCode.Done, (await StatusAsync()).Status);
    }

    [Fact]
    public async Task Recover_OlderRecordHasFewAttempts_TriesItOnlyOnRequest()
    {
        await Set.EnrolAndDieInAKeyChangeAsync("Retire", 0);
        for (int node = 0; node < Set.Nodes.Count; node++)
        {
            Set.UseAttempts(node, Set.At(node).In(Superseded)!, 6);
        }

        string[] recover = ["recover", Device.Folder["back.pem"], "--force"];

        AssertSays(ExitCode.Done, "--try-older", await Device.ScriptAsync("secret\n", recover));
        Assert.False(File.Exists(Device.Folder["back.pem.2"]));
        await Device.DoAsync("secret\n", [.. recover, "--try-older"]);
        Assert.Equal(ScriptedSet.Key, await File.ReadAllBytesAsync(Device.Folder["back.pem.2"]));
    }

    /// <summary>The former record has the only copy of the vault's root that is not on this device.</summary>
    [Fact]
    public async Task Removal_VaultOpensOnlyWithTheFormerKey_IsNeitherOfferedNorDoneByAChange()
    {
        await Device.BeginVaultAsync();
        using (CustodianClient app = Set.NewClient())
        {
            using RecoverResult recovered = await app.RecoverAsync("secret");
            byte[] next = await File.ReadAllBytesAsync(Device.Key("new"));
            (await app.ReplaceAsync(recovered, next, "new", new EnrollOptions { KeepFormerRecord = true })).Dispose();
        }

        AssertSays(ExitCode.Done, "no longer opens your vault", await Device.PersonAsync(["check"], ("secret: ", "new")));
        var refused = await Device.ScriptAsync("new\nnew\n", "change-secret", "--key", Device.Key("new"));

        AssertSays(ExitCode.Conflict, "your vault test-vault may need the present key", refused);
    }

    [Fact]
    public async Task NewVault_UnderTheKeyOfTheFormerSecret_StopsAPerson()
    {
        await CutOffAsync();
        await Device.DoAsync("", "vault", "setup", Device.VaultFile);

        var refused = await Device.PersonAsync(["vault", "contact"], ("secret of your key: ", "secret"));

        AssertSays(ExitCode.Conflict, "use your latest secret", refused);
    }

    private Task CutOffAsync() => Set.EnrolAndDieInAKeyChangeAsync("Retire", 0, newSecret: "new");
}
