using Custodian.Cli.Tests.Commands.Theft;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Tests.Commands.Vault.Opening;

/// <summary><c>custody</c> with the keys that the web app makes, on a device that knows custodians.</summary>
public sealed class AppKeyTests : DeviceWithVaultTests
{
    private const string Unfinished = "a move to this root has not finished";

    [Fact]
    public async Task List_WithTheAppsKeyAtCustodians_OpensTheVaultWithoutAWarning()
    {
        using VaultClient app = await BeginAsync(AppRoots.OfCustodians);
        await EnrolAsync(AppRoots.OfCustodians);

        var listed = await Device.ScriptAsync("secret\n", "vault", "list");

        AssertSays(ExitCode.Done, "Passport", listed);
        Assert.DoesNotContain("warning", listed.Messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task List_AfterTheAppMovedFromCustodiansToAKeyFile_DoesNotSpeakOfCustodians()
    {
        using VaultClient app = await BeginAsync(AppRoots.OfCustodians);
        await EnrolAsync(AppRoots.OfCustodians);
        await Device.DoAsync("secret\n", "vault", "list");
        string file = Write(await MoveAsync(app, AppRoots.OfOwner, isSettled: true));
        await app.ReplaceKeysAsync();

        string messages =
            await Device.DoAsync("", "vault", "list", "--root", file)
            + await Device.DoAsync("", "vault", "setup", "--root", file)
            + await Device.DoAsync("", "vault", "put", "--name", "Born", "--text", "1990");

        Assert.DoesNotContain("custodians", messages, StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Stage", "client")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task ChangeRoot_InTheMiddleOfAMove_TakesNoFurtherRootAndFinishReplacesTheKeys(bool isSettled)
    {
        using VaultClient app = await BeginAsync(AppRoots.OfService);
        string former = app.Invitation;
        byte[] root = await MoveAsync(app, AppRoots.OfOwner, isSettled);
        string file = Write(root);
        await Device.DoAsync("", "vault", "setup", "--root", file);
        string[] put = ["vault", "put", "--name", "Born", "--text", "1990"];

        AssertSays(ExitCode.Conflict, "finish the move there", await Device.ScriptAsync("", put));
        AssertSays(ExitCode.Conflict, Unfinished, await Device.ScriptAsync("", "vault", "change-root", Device.Key("further")));
        await Device.DoAsync("", "vault", "change-root", "--finish", file, "--own-root");

        await Device.DoAsync("", put);
        using VaultClient moved = await VaultClient.OpenAsync(root, Device.Vault.OptionsFor("anna"));
        Assert.NotEqual(former, moved.Invitation);
    }

    /// <summary>The new key names no former keys. So no keyring under it may ever have them.</summary>
    [Theory]
    [Trait("Stage", "client")]
    [LongData(false)]
    [InlineData(true)]
    public async Task Stolen_InTheMiddleOfAMove_ReplacesTheKeysBeforeItAddsARoot(bool isSettled)
    {
        using VaultClient app = await BeginAsync(AppRoots.OfService);
        string former = app.Invitation;
        byte[] root = await MoveAsync(app, AppRoots.OfCustodians, isSettled);
        await EnrolAsync(root);
        Device.Custodians.Set.Refuse(RefusedCall.Because(RefusalReason.InvalidRequest), "Deposit");

        Assert.NotEqual(ExitCode.Done, (await TheftStory.RunAsync(Device)).Status);

        using VaultClient halfway = await VaultClient.OpenAsync(root, Device.Vault.OptionsFor("anna"));
        Assert.True(halfway.IsRootChanging);
        Assert.NotEqual(former, halfway.Invitation);
        Device.Custodians.Set.Heal();
        AssertSays(ExitCode.Done, "your vault have a new key", await TheftStory.RunAsync(Device));
        AssertSays(ExitCode.Done, "Passport", await Device.ScriptAsync("", "vault", "list"));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task StolenAndChangeRoot_WithAKeyThatAServiceKnows_LeaveItToTheApp()
    {
        using VaultClient app = await BeginAsync(AppRoots.OfService);
        await EnrolAsync(AppRoots.OfService);
        string[] changeRoot = ["vault", "change-root", Device.Key("new"), "--root", Write(AppRoots.OfService)];

        AssertSays(ExitCode.Conflict, "do it in the app", await TheftStory.RunAsync(Device));
        AssertSays(ExitCode.Conflict, "do it in the app", await Device.ScriptAsync("", changeRoot));

        // The one further Change has locked the thief out.
        await app.RefreshAsync();
        Assert.Equal((3, false), (Device.Vault.Script.AppliedChanges, app.IsRootChanging));
    }

    [Fact]
    public async Task List_WithTheCustodiansAsTheService_SpendsNoAttempt()
    {
        await EnrolAsync(AppRoots.OfCustodians);
        await Device.DoAsync("", "vault", "setup", Device.VaultFile);
        CustodianNode elsewhere = Device.Custodians.Set.Custodians().Nodes[1] with { Id = Device.Custodians.Set[0].Id };
        string namesake = Device.Folder.Write("service.json", AppRoots.SetFile("test-service", [elsewhere]));

        var same = await Device.ScriptAsync("", "vault", "list", "--service", Device.Custodians.Folder["set.json"]);
        var other = await Device.ScriptAsync("", "vault", "list", "--service", namesake);

        AssertSays(ExitCode.Usage, "is the set of your custodians", same);
        AssertSays(ExitCode.Usage, "another server would get the access tokens", other);
        Assert.All(Device.Custodians.Set.Nodes, node => Assert.Equal(0, node.Script.Count("Evaluate")));
    }

    [Fact]
    public async Task ChangeRoot_FinishWithTheFileOfAnAbandonedMove_LeavesTheVaultToTheCustodiansKey()
    {
        using VaultClient app = await BeginAsync(AppRoots.OfCustodians);
        await EnrolAsync(AppRoots.OfCustodians);
        using var none = CarriedKeys.Of([]);
        byte[] present = Keyring.DeriveKey(AppRoots.OfCustodians, Device.Vault.OptionsFor("anna").Vault);
        string file = Write(none.PassOn(AppRoots.OfOwner, present, null));

        var finish = await Device.ScriptAsync("", "vault", "change-root", "--finish", file, "--own-root", "--root", file);

        AssertSays(ExitCode.Conflict, "a move that you did not finish", finish);
        AssertSays(ExitCode.Conflict, "keep this file", finish);
        AssertSays(ExitCode.Done, "Passport", await Device.ScriptAsync("secret\n", "vault", "list"));
    }

    /// <summary>Does what the app does in a move, up to the step before it replaces the keys. Returns the new root.</summary>
    private static async Task<byte[]> MoveAsync(VaultClient app, byte[] unmarked, bool isSettled)
    {
        byte[] root = AppRoots.Replacing(unmarked, app);
        await app.ChangeRootAsync(root);
        await (isSettled ? app.SettleRootAsync(root) : Task.CompletedTask);
        return root;
    }

    private async Task<VaultClient> BeginAsync(byte[] root)
    {
        await Device.DoAsync("", "vault", "setup", Device.VaultFile);
        VaultClient app = await VaultClient.OpenAsync(root, Device.Vault.OptionsFor("anna"));
        await app.PutAsync(new MemoryStream("P123"u8.ToArray()), new VaultCard("Passport", "text/plain"));
        return app;
    }

    private async Task EnrolAsync(byte[] root) => (await Device.Custodians.Set.NewClient().EnrollAsync(root, "secret")).Dispose();

    private string Write(byte[] root) => Device.Folder.Write("vault-key.txt", Encoding.ASCII.GetString(root));
}
