using System.Text.Json;
using static Custodian.Protocol.Wire.RecordState;

namespace Custodian.Cli.Tests.Reporting.Warnings;

/// <summary>A change of the secret from "old" to "new" was interrupted. Tests the messages of <c>custody</c> after that.</summary>
[Trait("Stage", "client")]
public sealed class InterruptedChangeCommandsTests : CustodyTests
{
    [Fact]
    public async Task Recover_NewSecretHasNoAttemptLeft_GivesTheKeyWithTheOldOne()
    {
        await Set.EnrolAndDieInAChangeAsync("Retire", 0);
        ExhaustTheActive();

        var recovered = await RecoverAsync("old");

        Assert.Equal((ExitCode.Done, true), (recovered.Status, recovered.Result.GetProperty("older_record").GetBoolean()));
        Assert.Equal(ScriptedSet.Key, await File.ReadAllBytesAsync(Folder["back.pem"]));
    }

    [Theory]
    [InlineData("new\n", "check")]
    [InlineData("new\n", "delete", "--yes", "--allow", "other_records")]
    [InlineData("new\nnewest\n", "change-secret")]
    public async Task Command_NewSecretIsDelayed_SaysWhenEachSecretCanBeTried(string input, string command, params string[] arguments)
    {
        await Set.EnrolAndDieInAChangeAsync("Retire", 0);
        Delay(Active, TimeSpan.FromSeconds(30));

        (int status, JsonElement result) = await RunAsync(input, command, arguments);

        Assert.Equal((ExitCode.Locked, 30), (status, result.GetProperty("retry_after_seconds").GetInt32()));
        Assert.Matches(
            "^a change of your key or secret was interrupted: the new version has 7 attempts left, "
                + @"the next in 30 s \(at [0-9: -]+\); the old version has 9 attempts left$",
            result.GetProperty("hint").GetString()
        );
    }

    [Fact]
    public async Task Check_NewSecretHasNoAttemptLeft_DoesNotCallItWrong()
    {
        await Set.EnrolAndDieInAChangeAsync("Retire", 0);
        ExhaustTheActive();

        (int status, JsonElement result) = await RunAsync("new\n", "check");

        Assert.Equal(ExitCode.WrongSecret, status);
        Assert.Equal("wrong secret, or one that is locked: 9 attempts left", result.GetProperty("message").GetString());
        Assert.Equal(
            "a change of your key or secret was interrupted: the new version has no attempt left; the old version has 9 attempts left",
            result.GetProperty("hint").GetString()
        );
    }

    [Fact]
    public async Task Recover_BothSecretsAreDelayed_SaysWhenEachCanBeTriedAndAsksForNone()
    {
        await Set.EnrolAndDieInAChangeAsync("Retire", 0);
        Delay(Active, TimeSpan.FromHours(1));
        Delay(Superseded, TimeSpan.FromSeconds(30));

        var locked = await RecoverAsync("");

        Assert.Equal(ExitCode.Locked, locked.Status);
        Assert.InRange(locked.Result.GetProperty("retry_after_seconds").GetInt32(), 1, 30);
        Assert.Contains("the new version has 7 attempts left, the next in 1 h", locked.Result.ToString(), StringComparison.Ordinal);
    }

    /// <summary>The change never took effect, and this recovery completes it. So the new secret is the right one.</summary>
    [Fact]
    public async Task Recover_NewSecretOfAChangeWhoseActivatesWereLost_IsNotReportedAsTheOldOne()
    {
        Set.ExpectedWarnings.Add("Attempts at record");
        await Set.EnrolAndDieInAChangeAsync("Activate", 0);

        var recovered = await RecoverAsync("new");

        Assert.Equal((ExitCode.Done, false), (recovered.Status, recovered.Result.GetProperty("older_record").GetBoolean()));
        Assert.DoesNotContain("the old one", recovered.Result.ToString(), StringComparison.Ordinal);
        Assert.Equal(["new"], await Set.WorkingSecretsAsync("old", "new"));
    }

    /// <summary>A change of the key keeps the secret. While the newer record is locked, the secret opens the older one.</summary>
    [Fact]
    public async Task Command_NewerKeyIsLocked_SaysToChangeNothingBeforeItCanBeTried()
    {
        await Set.EnrolAndDieInAKeyChangeAsync("Retire", 0);
        Delay(Active, TimeSpan.FromSeconds(30));

        var recovered = await RecoverAsync("secret");
        (int checkedStatus, JsonElement check) = await RunAsync("secret\n", "check");
        (int changedStatus, JsonElement change) = await RunAsync("secret\nnewest\n", "change-secret");

        const string told = "there may be another key under the same secret; it can be tried in 30 s (at ";
        Assert.Equal((ExitCode.Done, ExitCode.Done, ExitCode.Locked), (recovered.Status, checkedStatus, changedStatus));
        Assert.All([recovered.Result, check], result =>
            Assert.StartsWith(told, result.GetProperty("warnings")[0].GetString(), StringComparison.Ordinal)
        );
        Assert.StartsWith($"nothing was changed: {told}", change.GetProperty("message").GetString(), StringComparison.Ordinal);
        Assert.Equal(30, change.GetProperty("retry_after_seconds").GetInt32());
    }

    /// <summary>A change of key and secret was cut off, and the person types the former secret out of habit.</summary>
    [Fact]
    public async Task ChangeSecret_WithTheFormerSecretOfAnotherKey_IsRefusedAndTheNewerKeyStays()
    {
        await Set.EnrolAndDieInAKeyChangeAsync("Retire", 0, newSecret: "new");

        (int refused, JsonElement change) = await RunAsync("secret\nnewest\n", "change-secret");
        (int renewed, _) = await RunAsync("secret\n", "renew");
        (_, JsonElement check) = await RunAsync("secret\n", "check");
        var recovered = await RecoverAsync("new");

        Assert.Equal((ExitCode.Conflict, ExitCode.Conflict, ExitCode.Done), (refused, renewed, recovered.Status));
        Assert.Equal("newer_key", change.GetProperty("error").GetString());
        Assert.True(check.GetProperty("older_record").GetBoolean());
        Assert.Equal(DyingDevice.NewerKey, await File.ReadAllBytesAsync(Folder["back.pem"]));
    }

    /// <summary>A change of the key was cut off, and kept the secret.</summary>
    [Fact]
    public async Task Recover_SecretOpensTwoKeys_WritesBothAndChangeSecretKeepsTheOneThatIsNamed()
    {
        await Set.EnrolAndDieInAKeyChangeAsync("Retire", 0);
        string first = Folder["back.pem"];

        var recovered = await RecoverAsync("secret");
        (int unnamed, JsonElement refused) = await RunAsync("secret\nnewest\n", "change-secret");
        (int wrong, _) = await RunAsync("secret\nnewest\n", "change-secret", "--key", Folder["key.pem"]);
        (int ended, _) = await RunAsync("secret\nnewest\n", "change-secret", "--key", $"{first}.2");

        Assert.Equal((ExitCode.Done, ExitCode.Conflict, ExitCode.Conflict, ExitCode.Done), (recovered.Status, unnamed, wrong, ended));
        Assert.Equal(DyingDevice.NewerKey, await File.ReadAllBytesAsync(first));
        Assert.Equal(ScriptedSet.Key, await File.ReadAllBytesAsync($"{first}.2"));
        Assert.Contains(
            "your secret opens 2 different keys",
            recovered.Result.GetProperty("warnings").ToString(),
            StringComparison.Ordinal
        );
        Assert.Contains("custody recover FILE writes them all", refused.GetProperty("hint").GetString(), StringComparison.Ordinal);
        (_, JsonElement kept) = await RunAsync("newest\n", "recover", "--out", Folder["kept.pem"]);
        Assert.Equal(ScriptedSet.Key, await File.ReadAllBytesAsync(Folder["kept.pem"]));
        Assert.Equal(("test key", 0), (kept.GetProperty("label").GetString(), kept.GetProperty("other_keys").GetArrayLength()));
    }

    /// <summary>Both keys have one secret, so there is no old and no new one.</summary>
    [Fact]
    public async Task Recover_SecretOpensTwoKeys_SpeaksOfOneSecret()
    {
        await Set.EnrolAndDieInAKeyChangeAsync("Retire", 0);

        (int status, _, string messages) = await Custody.SayAsync("secret\n", "recover", ["--out", Folder["back.pem"]]);

        Assert.Equal(ExitCode.Done, status);
        Assert.Matches("the new version has [0-9]+ attempts left; the old version has [0-9]+ attempts left", messages);
        Assert.DoesNotMatch("(old|new|older) secret", messages);
    }

    /// <summary>The silent custodian may have the old version alone, so the others must keep it.</summary>
    [Fact]
    public async Task Check_NewSecretWhileACustodianIsSilent_SaysThatTheOldSecretStillWorks()
    {
        await Set.EnrolAndDieInAChangeAsync("Retire", 0);
        Set[4].Script.Refuse(RefusedCall.Because(RefusalReason.StorageUnavailable), "Describe", "Evaluate");

        // A check does not wait for all answers, so it may miss a slow custodian, and leave the old version there.
        (int early, JsonElement unfinished) = await RunAsync("new\n", "check");
        Set.Heal();
        (int late, JsonElement finished) = await RecoverAsync("new");

        Assert.Equal((ExitCode.Partial, ExitCode.Done), (early, late));
        Assert.NotEmpty(unfinished.GetProperty("still_holding_old").EnumerateArray());
        Assert.Empty(unfinished.GetProperty("retired").EnumerateArray());
        Assert.Equal(
            (0, 5),
            (finished.GetProperty("still_holding_old").GetArrayLength(), finished.GetProperty("retired").GetArrayLength())
        );
        const string told = "if you had another secret before, it still opens your key";
        Assert.Contains(told, unfinished.GetProperty("warnings").ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain(told, finished.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Recover_OtherKeyIsInAFileAlready_WritesNoFurtherCopy()
    {
        await Set.EnrolAndDieInAKeyChangeAsync("Retire", 0);
        string first = Folder["back.pem"];
        Folder.Write("back.pem.2", "something else\n");

        await RecoverAsync("secret");
        (int status, JsonElement again) = await RunAsync("secret\n", "recover", "--out", first, "--force");

        JsonElement other = Assert.Single(again.GetProperty("other_keys").EnumerateArray());
        Assert.Equal((ExitCode.Done, $"{first}.3"), (status, other.GetProperty("out").GetString()));
        Assert.Equal(ScriptedSet.Key, await File.ReadAllBytesAsync($"{first}.3"));
        Assert.False(File.Exists($"{first}.4"));
    }

    /// <summary>The owner key takes the place of the copy, so the copy must go elsewhere.</summary>
    [Fact]
    public async Task Recover_OwnerKeyReplacesTheFileOfTheOtherKey_WritesThatKeyAgain()
    {
        await Set.EnrolAndDieInAKeyChangeAsync("Retire", 0);
        string first = Folder["back.pem"];
        await RecoverAsync("secret");

        await RunAsync("secret\n", "recover", "--out", first, "--force", "--owner-key", $"{first}.2");

        Assert.Equal(ScriptedSet.Key, await File.ReadAllBytesAsync($"{first}.3"));
    }

    [Fact]
    public async Task Status_NewSecretIsDelayed_ShowsTheAttemptsOfBoth()
    {
        await Set.EnrolAndDieInAChangeAsync("Retire", 0);
        Delay(Active, TimeSpan.FromSeconds(30));

        (int status, JsonElement result) = await RunAsync("", "status");

        JsonElement other = Assert.Single(result.GetProperty("other_records").EnumerateArray());
        Assert.Equal((ExitCode.Done, 30), (status, result.GetProperty("retry_after_seconds").GetInt32()));
        Assert.Equal((1, 10, 0), (Number(other, "generation"), Number(other, "attempts_left"), Number(other, "retry_after_seconds")));
    }

    private static int Number(JsonElement members, string name) => members.GetProperty(name).GetInt32();

    private Task<(int Status, JsonElement Result)> RecoverAsync(string secret) => RunAsync(secret, "recover", "--out", Folder["back.pem"]);

    private void ExhaustTheActive()
    {
        for (int i = 0; i < Set.Nodes.Count; i++)
        {
            StoredRecord record = Set.At(i).Active!;
            Set.UseAttempts(i, record, record.Header.MaxAttempts);
        }
    }

    private void Delay(Protocol.Wire.RecordState state, TimeSpan left)
    {
        for (int i = 0; i < Set.Nodes.Count; i++)
        {
            Set.Delay(i, Set.At(i).In(state)!, left);
        }
    }
}
