namespace Custodian.Cli.Tests.Commands.Enrolment;

/// <summary><c>custody delete</c> with custodians that are missing, and with several copies of the key.</summary>
[Trait("Stage", "client")]
public sealed class DeleteCommandTests : DeviceWithVaultTests
{
    private static readonly string[] s_delete = ["delete", "--yes"];

    private ScriptedSet Nodes => Device.Custodians.Set;

    private string Key => Device.Key("private");

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Delete_AgainWhenTheMissingCustodianIsBack_FinishesWithoutTheSecret(bool isOnANewDevice)
    {
        await using DeviceWithVault other = await Device.AnotherAsync();
        await (isOnANewDevice ? other : Device).DoAsync("secret\n", "enroll", Key);
        await DeleteWithoutTheLastNodeAsync();
        AssertSays(ExitCode.NoRecord, "run custody delete on the device", await Device.ScriptAsync("", "status"));
        AssertSays(ExitCode.TooFewNodes, "run custody delete again", await Device.ScriptAsync("secret\n", "enroll", Key));

        AssertSays(ExitCode.Done, "\"complete\":true", await Device.ScriptAsync("", [.. s_delete, "--json"]));

        Assert.Empty(Device.State("*.owner-key"));
        await Device.DoAsync("secret\n", "enroll", Key);
    }

    [Fact]
    public async Task DeleteForgotten_AfterAnUnfinishedDeletion_FinishesItAlthoughTheVaultIsSilent()
    {
        await Device.BeginVaultAsync();
        await DeleteWithoutTheLastNodeAsync("--without-vault");
        Device.Vault.Script.Accepts = _ => false;

        AssertSays(ExitCode.Done, "deleted at 5", await Device.PersonAsync(["delete", "--forgotten"], ("to go on: ", "delete")));
    }

    /// <summary>The two nodes that show the record are too few, but the silent ones may have it too.</summary>
    [Fact]
    public async Task Delete_TheKeyMayStillBeRecoverable_DoesNotUseTheStoredOwnerKey()
    {
        await Device.DoAsync("secret\n", "enroll", Key);
        Nodes.Nodes.Skip(2).ToList().ForEach(Silence);

        Assert.Equal(ExitCode.TooFewNodes, (await Device.ScriptAsync("wrong\n", s_delete)).Status);
        Nodes.Heal();
        Assert.Equal(ExitCode.WrongSecret, (await Device.ScriptAsync("wrong\n", s_delete)).Status);
        Assert.All(Nodes.Nodes, node => Assert.Equal(0, node.Script.Count("Delete")));
    }

    [Fact]
    public async Task Delete_OperatorsRestoreTheKeyDuringTheQuestion_DeletesNothing()
    {
        await Device.DoAsync("secret\n", "enroll", Key);
        Nodes.Nodes.Skip(1).ToList().ForEach(node => node.Script.Describe = answer => answer.Records.Clear());
        using PseudoTerminal terminal = new();
        var deletion = Device.RunAsync(["delete"], terminal.Path, "");
        await terminal.SeeAsync("to go on: ");

        Nodes.Nodes.ToList().ForEach(node => node.Script.Describe = _ => { });
        terminal.Type("delete\n");

        Assert.NotEqual(ExitCode.Done, (await deletion.WaitAsync(Patience.Limit)).Status);
        Assert.All(Nodes.Nodes, node => Assert.Equal(0, node.Script.Count("Delete")));
    }

    [Fact]
    public async Task Delete_ACustodianIsSilent_NamesItToAPersonWhoMayGoOn()
    {
        await Device.DoAsync("secret\n", "enroll", Key);
        Silence(Nodes[4]);

        var deleted = await Device.PersonAsync(["delete"], ("to go on: ", "delete"), ("secret: ", "secret"));

        AssertSays(ExitCode.Partial, $"do not answer, so their parts stay: {Nodes[4].Id}", deleted);
    }

    [Fact]
    public async Task Delete_AnUnusedCopy_LeavesTheDeviceAtTheCopyInUseAndNamesTheOthers()
    {
        await Device.BeginVaultAsync();
        await Device.DoAsync("second\n", "start-over", Key);
        await Device.DoAsync("third\n", "start-over", Key);

        var unused = await Device.PersonAsync(["delete", "--started-over", "1"], ("to go on: ", "delete"), ("secret: ", "second"));
        await Device.DoAsync("third\n", "check");
        var first = await Device.ScriptAsync("secret\n", [.. s_delete, "--started-over", "0"]);
        var last = await Device.ScriptAsync("third\n", [.. s_delete, "--without-vault"]);

        AssertSays(ExitCode.Done, "this removes copy 1 of your key from all 5 custodians of test-set, for good", unused);
        AssertSays(ExitCode.Done, "; this copy of the key cannot be recovered any more", first);
        AssertSays(ExitCode.Done, "custody delete --started-over 0", unused);
        Assert.DoesNotContain("--started-over 2", unused.Messages + first.Messages, StringComparison.Ordinal);
        AssertSays(ExitCode.Done, "; the key cannot be recovered any more", last);
        Assert.DoesNotContain("--started-over", last.Messages, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("deleted")]
    [InlineData("locked")]
    [InlineData("changed")]
    public async Task Delete_TheOtherCopyIsNoLongerAsThisDeviceKnowsIt_IsRefused(string how)
    {
        await Device.BeginVaultAsync();
        await Device.DoAsync("second\n", "start-over", Key, "--max-attempts", "1");
        await using DeviceWithVault phone = await Device.AnotherAsync();
        await (
            how switch
            {
                "deleted" => phone.ScriptAsync("second\n", [.. s_delete, "--started-over", "1", "--allow", "only_copy"]),
                "locked" => phone.ScriptAsync("wrong\n", "check", "--started-over", "1"),
                _ => phone.ScriptAsync("second\nthird\n", "change-secret", "--key", phone.Key("other"), "--started-over", "1"),
            }
        );

        AssertSays(
            ExitCode.Conflict,
            "test-vault needs this key",
            await Device.ScriptAsync("secret\n", [.. s_delete, "--started-over", "0"])
        );
    }

    /// <summary>The person has made the fresh start because they forgot the first copy's secret.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Delete_TheCopyInUseWhileTheFirstOpensTheVault_AsksEvenWithYesAndLeavesTheSheets(bool hasKeyFile)
    {
        Nodes.Subject = "anna";
        await Device.BeginVaultAsync();
        await Device.DoAsync("", "sheet", "make", Device.Folder["sheet.html"], "--key", Key, "--random-key", "--allow", "silent_sheet");
        await Device.DoAsync("second\n", "start-over", Key);
        (string, string)[] answers = [("to go on: ", "no")];
        if (!hasKeyFile)
        {
            File.Delete(Key);
            answers = [("secret: ", "second"), .. answers];
        }

        AssertSays(ExitCode.Conflict, "depends on another copy", await Device.PersonAsync(s_delete, answers));
        AssertSays(
            ExitCode.Done,
            "recovery sheet 1 may still give the key back",
            await Device.ScriptAsync("second\n", [.. s_delete, "--allow", "other_copy"])
        );
        await Device.DoAsync("secret\n", "check");
    }

    [Fact]
    public async Task Delete_AnotherDeviceDeletesTheOtherCopyDuringTheQuestion_IsRefused()
    {
        await Device.BeginVaultAsync();
        await Device.DoAsync("second\n", "start-over", Key, "--owner-key", Device.Folder["owner.key"]);
        await using DeviceWithVault phone = await Device.AnotherAsync();
        using PseudoTerminal terminal = new();
        var deletion = Device.RunAsync([.. s_delete, "--owner-key", Device.Folder["owner.key"]], terminal.Path, "");
        await terminal.SeeAsync("to go on: ");

        await phone.DoAsync("secret\n", s_delete);
        terminal.Type("anyway\n");

        AssertSays(ExitCode.Conflict, "test-vault needs this key", await deletion.WaitAsync(Patience.Limit));
    }

    [Fact]
    public async Task Delete_TheCopyInUseWasRenewedElsewhere_AdvisesARecoveryThatLetsTheFirstGo()
    {
        await Device.BeginVaultAsync();
        await Device.DoAsync("second\n", "start-over", Key);
        await using DeviceWithVault phone = await Device.AnotherAsync();
        await phone.DoAsync("second\n", "renew", "--started-over", "1");
        string[] first = [.. s_delete, "--started-over", "0"];

        AssertSays(ExitCode.Conflict, "run custody recover FILE, and this command again", await Device.ScriptAsync("secret\n", first));
        await Device.DoAsync("second\n", "recover", Device.Folder["back.pem"]);
        await Device.DoAsync("secret\n", first);
    }

    [Fact]
    public async Task Delete_WithoutAVaultTheCopyInUseHoldsAnotherKey_AsksAgainAfterTheSecret()
    {
        await Device.DoAsync("secret\n", "enroll", Key);
        await using DeviceWithVault phone = await Device.AnotherAsync();
        await phone.DoAsync("secret\nsecret\n", "change-secret", "--key", phone.Key("present"));
        AssertSays(ExitCode.Done, "cannot check whether this is the key", await Device.ScriptAsync("second\n", "start-over", Key));

        var declined = await Device.PersonAsync(
            ["delete", "--started-over", "0"],
            ("to go on: ", "delete"),
            ("secret: ", "secret"),
            ("to go on: ", "no")
        );

        AssertSays(ExitCode.Conflict, "no other copy is known to hold this key", declined);
        await phone.DoAsync("secret\n", "check");
    }

    private static void Silence(ScriptedNode node) =>
        node.Script.Before = (_, _) => throw new Grpc.Core.RpcException(new(Grpc.Core.StatusCode.Unavailable, "silent"));

    private async Task DeleteWithoutTheLastNodeAsync(params string[] options)
    {
        Silence(Nodes[4]);
        AssertSays(ExitCode.Partial, "again on this device", await Device.ScriptAsync("secret\n", [.. s_delete, .. options]));
        Nodes.Heal();
    }
}
