using Custodian.Cli.Tests.Commands.Theft;

namespace Custodian.Cli.Tests.Commands.Sheets;

/// <summary>Tests how the owner sees, stops and deletes sheets, and what other commands say of them.</summary>
public sealed class SheetOwnerTests : DeviceWithSheetsTests
{
    private const string Claimed = "somebody has claimed your recovery sheet 1";

    [Fact]
    [Trait("Stage", "client")]
    public async Task Status_ASheetIsClaimed_SaysSoFirstAndExitsWithTenUntilItIsStopped()
    {
        await BeginAsync();
        string page = await MakeAsync();
        AssertSays(ExitCode.Done, "\"state\":\"idle\"", await StatusAsync());
        await WaitOutAsync(page, days: 0);
        await Assert.ThrowsAsync<WrongSecretException>(() => Nodes.NewClient().RecoverAsync("wrong"));

        var status = await Device.ScriptAsync("", "status", "--check");

        Assert.Equal(ExitCode.NeedsYou, status.Status);
        Assert.StartsWith($" {Claimed}", status.Messages.Split("custody: warning:")[1], StringComparison.Ordinal);
        Assert.Contains("came from another device", status.Messages, StringComparison.Ordinal);
        AssertSays(ExitCode.Done, Claimed, await Device.ScriptAsync("secret\n", "check"));
        AssertSays(ExitCode.NeedsYou, "\"state\":\"waiting\"", await StatusAsync());
        AssertSays(ExitCode.Done, Claimed, await Device.ScriptAsync("secret\n", "recover", Device.Folder["again.pem"]));
        await Device.DoAsync("", "sheet", "stop", "1");
        AssertSays(ExitCode.Done, "\"state\":\"stopped\"", await StatusAsync());
        AssertSays(ExitCode.Conflict, "the owner has stopped this sheet", await HolderAsync(page, "claim", Recovered));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Status_ACustodianHasMissedTheDeletionOfAClaimedSheet_WarnsOfNothing()
    {
        await BeginAsync();
        await WaitOutAsync(await MakeAsync(), days: 0);
        Nodes[3].Script.Refuse(RefusedCall.Because(RefusalReason.InvalidRequest), "Delete");
        await Device.ScriptAsync("", "sheet", "delete", "1", "--yes");

        var status = await StatusAsync();

        AssertSays(ExitCode.Done, "\"usable\":false", status);
        Assert.DoesNotContain(Claimed, status.Messages, StringComparison.Ordinal);
        AssertSays(ExitCode.Done, $"unless a custodian cheats: still at {Nodes[3].Id}", await Device.ScriptAsync("", "sheet", "list"));
    }

    [Fact]
    public async Task Recover_ACustodianNeverShowsTheSheets_DoesNotWaitForIt()
    {
        await BeginAsync();
        Nodes[2].Script.Hang("Sheets");

        AssertSays(ExitCode.Done, "recovered the key", await Device.ScriptAsync("secret\n", "recover", Device.Folder["again.pem"]));
        AssertSays(ExitCode.Done, "the secret is right", await Device.ScriptAsync("secret\n", "check"));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Stop_ACustodianFails_NamesItAndCanBeRepeated()
    {
        await BeginAsync();
        await MakeAsync();
        Nodes[3].Script.Refuse(RefusedCall.Because(RefusalReason.InvalidRequest), "Stop");

        var partly = await Device.ScriptAsync("", "sheet", "stop", "1");
        AssertSays(ExitCode.TooFewNodes, $"is stopped, unless a custodian cheats: it is not stopped at {Nodes[3].Id}\n", partly);
        AssertSays(ExitCode.Done, "stopped only at", await Device.ScriptAsync("", "sheet", "list"));
        Nodes.Heal();

        AssertSays(ExitCode.Done, "is stopped at all custodians", await Device.ScriptAsync("", "sheet", "stop", "1"));
        AssertSays(ExitCode.NoRecord, "you have no recovery sheet 2", await Device.ScriptAsync("", "sheet", "stop", "2"));
        AssertSays(ExitCode.Usage, "NUMBER must be 1 to 9", await Device.ScriptAsync("", "sheet", "stop", "10"));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task MakeLike_ARetiredCustodianIsDead_KeepsKindAndWaitAndTheFormerSheetUntilItIsDeleted()
    {
        await BeginAsync();
        string page = await MakeAsync("--trusted", "--wait", "14d", "--label", " For  Erik");
        AssertSays(ExitCode.Done, "it can lose 2 more custodians", await HolderAsync(page, "check"));
        string file = Device.Custodians.Folder["set.json"];
        var set = System.Text.Json.Nodes.JsonNode.Parse(await File.ReadAllTextAsync(file))!;
        set["nodes"]![4]!["retired"] = true;
        await File.WriteAllTextAsync(file, set.ToJsonString());
        await Device.DoAsync("", "setup", file, "--fingerprint", CustodianSet.Fingerprint(CustodianSet.Load(file), null));
        Nodes[4].Script.Refuse(RefusedCall.Because(RefusalReason.InvalidRequest), "Sheets", "Delete", "GetNotices");
        AssertSays(ExitCode.Done, "custody sheet make sheet.html --like 1", await Device.ScriptAsync("", "sheet", "list"));

        var made = Json(await Device.ScriptAsync("", "sheet", "make", PageFile, "--force", "--like", "1", "--json"));

        Assert.Equal((2, "trusted", 14 * 86_400), ((int)made["number"]!, (string?)made["kind"], (int)made["wait_seconds"]!));
        Assert.Equal("For Erik", (string?)made["label"]);
        AssertSays(ExitCode.Done, "sheet 2 is newer", await Device.ScriptAsync("", "sheet", "list"));
        AssertSays(ExitCode.Done, "it works", await HolderAsync(page, "check"));
        AssertSays(ExitCode.Done, $"but {Nodes[4].Id}, which is enough", await Device.ScriptAsync("", "sheet", "delete", "1", "--yes"));
        AssertSays(ExitCode.NoRecord, "this sheet was deleted", await HolderAsync(page, "check"));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Resume_OnADeviceWithoutTheKey_OpensTheVaultAgainAfterACheck()
    {
        await BeginAsync();
        string page = await MakeAsync("--wait", "1d");
        await Device.DoAsync("", "sheet", "stop", "1");
        await using DeviceWithVault other = await Device.AnotherAsync();
        await other.DoAsync("", "vault", "setup", other.VaultFile);

        AssertSays(ExitCode.Partial, "may not open your vault yet", await other.ScriptAsync("", "sheet", "resume", "1"));
        Device.Vault.Script.Failures["PutSlot"] = RefusedCall.Because(RefusalReason.InvalidRequest);
        var listed = await Device.ScriptAsync("", "sheet", "list");
        AssertSays(ExitCode.Done, "your recovery sheet 1 would give your key, but not open your vault: the vault failed", listed);
        AssertSays(ExitCode.Done, "hint: run custody sheet list again later", listed);
        Device.Vault.Script.Failures.Clear();
        await WaitOutAsync(page, days: 1);
        AssertSays(ExitCode.Done, "does not open with this sheet", await HolderAsync(page, "claim", Recovered));
        AssertSays(ExitCode.Done, "somebody opened your recovery sheet 1", await other.ScriptAsync("secret\n", "check"));

        AssertSays(ExitCode.Done, "all that is in the vault is in", await HolderAsync(page, "claim", Recovered));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Check_ThePassCannotBeAdded_WarnsAndSucceeds()
    {
        await BeginAsync();
        await MakeAsync();
        await Device.DoAsync("", "sheet", "stop", "1");
        Device.Vault.Script.Failures["PutSlot"] = RefusedCall.Because(RefusalReason.InvalidRequest);
        AssertSays(ExitCode.Partial, "is resumed", await Device.ScriptAsync("", "sheet", "resume", "1"));

        AssertSays(ExitCode.Done, "sheet 1 would give your key, but not open your vault", await Device.ScriptAsync("secret\n", "check"));
        Device.Vault.Script.Accepts = _ => false;
        AssertSays(ExitCode.Done, "your vault may not know which sheets can read it", await Device.ScriptAsync("secret\n", "check"));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Delete_ASheet_NeedsItsKeyAndMakesThePageVoid()
    {
        await BeginAsync();
        string page = await MakeAsync();

        AssertSays(ExitCode.Usage, "add --yes", await Device.ScriptAsync("", "sheet", "delete", "1"));
        AssertSays(
            ExitCode.Conflict,
            "holds another key",
            await Device.ScriptAsync("", "sheet", "delete", "1", "--yes", "--key", Device.Key("other"))
        );
        AssertSays(ExitCode.Done, "is deleted", await Device.PersonAsync(["sheet", "delete", "1"], ("to go on: ", "delete")));

        AssertSays(ExitCode.NoRecord, "this sheet was deleted", await HolderAsync(page, "check"));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Stolen_WithASheet_SaysFirstThatItGoesAndDeletesIt()
    {
        await BeginAsync();
        await MakeAsync();

        var stolen = await TheftStory.RunAsync(Device);

        AssertSays(ExitCode.Done, "this deletes your recovery sheet 1", stolen);
        Assert.Equal("", await StatesAsync());
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task DeleteKey_WithTheSecret_DeletesItsSheetsOnlyWithTheLastCopy()
    {
        await BeginAsync();
        await MakeAsync();
        await MakeAsync();
        await Device.DoAsync("second\n", "start-over", KeyFile);

        var first = await Device.ScriptAsync("secret\n", "delete", "--yes", "--started-over", "0");
        AssertSays(ExitCode.Done, "recovery sheets 1 and 2 may still give the key back", first);
        Assert.Equal("1 idle, 2 idle", await StatesAsync());
        var last = await Device.ScriptAsync("second\n", "delete", "--yes", "--without-vault");

        AssertSays(ExitCode.Done, "each one that holds this key is deleted too", last);
        Assert.Equal("", await StatesAsync());
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task CommandsThatLeaveAKeyBehind_WithASheet_NameItBeforeTheyChangeAnything()
    {
        await BeginAsync();
        await MakeAsync();

        AssertSays(ExitCode.Usage, "you have recovery sheet 1, which can bring", await Device.ScriptAsync("", "vault", "reset"));
        AssertSays(ExitCode.Usage, "this does not delete your recovery sheet 1", await Device.ScriptAsync("", "vault", "delete"));
        AssertSays(
            ExitCode.Done,
            "recovery sheet 1 cannot open your vault",
            await Device.ScriptAsync("", "vault", "change-root", Device.Key("new"))
        );
        string owner = Device.Folder["owner.key"];
        await Device.DoAsync("secret\n", "recover", Device.Folder["again.pem"], "--owner-key", owner);
        AssertSays(
            ExitCode.Done,
            "can still give the key back",
            await Device.ScriptAsync("", "delete", "--yes", "--without-vault", "--owner-key", owner)
        );
        AssertSays(
            ExitCode.Conflict,
            "you have recovery sheet 1",
            await Device.ScriptAsync("secret\n", "enroll", "--new-key", Device.Folder["next.pem"])
        );
    }
}
