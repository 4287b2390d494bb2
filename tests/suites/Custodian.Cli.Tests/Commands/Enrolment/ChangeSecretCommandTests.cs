namespace Custodian.Cli.Tests.Commands.Enrolment;

/// <summary>Tests <c>custody change-secret</c> with scripted nodes.</summary>
public sealed class ChangeSecretCommandTests : CustodyTests
{
    /// <summary>The change begins only after every custodian has confirmed the old secret.</summary>
    [Fact]
    [Trait("Stage", "client")]
    public async Task ChangeSecret_ACustodianConfirmsLate_SaysWhatIsAwaited()
    {
        await EnrolAsync();
        TaskCompletionSource said = new();
        Set[4].Script.Before = (method, cancellation) => method == "Confirm" ? said.Task.WaitAsync(cancellation) : Task.CompletedTask;
        Custody.OnMessage = line =>
        {
            if (line == "still waiting for slow custodians; this can take half a minute")
            {
                said.TrySetResult();
            }
        };

        var (status, _, messages) = await Custody.SayAsync("secret\nfour words make sense\n", "change-secret", []);

        Assert.True(status == ExitCode.Done, messages);
        Assert.True(said.Task.IsCompleted, messages);
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task ChangeSecret_ForgottenSecret_IsReplacedUnderTheOwnerKey()
    {
        await RunAsync("secret\n", "enroll", "--key", Folder["key.pem"], "--owner-key", Folder["owner.key"]);

        var changed = await RunAsync(
            "another\n",
            "change-secret",
            "--owner-key",
            Folder["owner.key"],
            "--key",
            Folder["key.pem"],
            "--new-owner-key",
            Folder["new.key"],
            "--replace-key"
        );

        Assert.Equal((ExitCode.Done, 2), (changed.Status, changed.Result.GetProperty("generation").GetInt32()));
        Assert.True(
            OperatingSystem.IsWindows() || File.GetUnixFileMode(Folder["owner.key"]) == (UnixFileMode.UserRead | UnixFileMode.UserWrite)
        );
        Assert.Equal(ExitCode.WrongSecret, (await RunAsync("secret\n", "check")).Status);
        Assert.Equal(ExitCode.Done, (await RunAsync("another\n", "check")).Status);
        Assert.Equal(ExitCode.Conflict, (await RunAsync("", "delete", "--yes", "--owner-key", Folder["owner.key"])).Status);
        Assert.Equal(ExitCode.Done, (await RunAsync("", "delete", "--yes", "--owner-key", Folder["new.key"])).Status);
    }

    [Fact]
    public async Task ChangeSecret_ACustodianIsDown_SaysThatTheOldSecretStillWorks()
    {
        await EnrolAsync();
        await Set.Nodes[4].StopAsync();

        var (status, _, messages) = await Custody.SayAsync("secret\nanother\n", "change-secret", []);

        Assert.Equal(ExitCode.TooFewNodes, status);
        Assert.Contains("your secret is not changed; the old one still works", messages, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Done, (await RunAsync("secret\n", "check")).Status);
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task ChangeSecret_NothingElseNamed_KeepsFewerAttemptsAndLabelAndStretchesByTheDefault()
    {
        Custody.IsAtFullCost = true;
        EnrollOptions beside = new() { Label = "my key" };
        (await Set.NewClient(o => o.MaxAttempts = 3).EnrollAsync("the private key\n"u8, "secret", beside)).Dispose();

        var changed = await RunAsync("secret\nanother\n", "change-secret");
        var recovered = await RunAsync("another\n", "recover", "--out", Folder["back.pem"]);

        Assert.Equal(3, changed.Result.GetProperty("max_attempts").GetInt32());
        Assert.Equal("my key", recovered.Result.GetProperty("label").GetString());
        Assert.Equal(StretchingCost.Default.MemoryKib, Assert.Single(Set.At(0).Records).Header.Kdf.MemoryKib);
    }

    [Fact]
    public async Task ChangeSecret_LabelAndAttemptsNamed_HasThem()
    {
        await EnrolAsync();

        var changed = await RunAsync("secret\nanother\n", "change-secret", "--label", "new name", "--max-attempts", "5");
        var recovered = await RunAsync("another\n", "recover", "--out", Folder["back.pem"]);

        Assert.Equal(5, changed.Result.GetProperty("max_attempts").GetInt32());
        Assert.Equal("new name", recovered.Result.GetProperty("label").GetString());
    }

    [Theory]
    [Trait("Stage", "client")]
    [InlineData("your key file is kept unchanged, but a label or content type that was kept with it is gone")]
    [InlineData("your key file is kept unchanged, but a content type that was kept with it is gone", "--label", "my key")]
    public async Task ChangeSecret_OwnerKey_WarnsOfWhatItCannotRead(string warning, params string[] label)
    {
        await RunAsync("secret\n", "enroll", "--key", Folder["key.pem"], "--owner-key", Folder["owner.key"], "--max-attempts", "3");

        var changed = await RunAsync(
            "another\n",
            "change-secret",
            ["--owner-key", Folder["owner.key"], "--key", Folder["key.pem"], "--replace-key", .. label]
        );

        Assert.Equal(3, changed.Result.GetProperty("max_attempts").GetInt32());
        string told = Assert.Single(changed.Result.GetProperty("warnings").EnumerateArray()).GetString()!;
        Assert.StartsWith(warning, told, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ChangeSecret_TheDefaultNumberOfAttemptsIsNamed_HasIt()
    {
        await RunAsync("secret\n", "enroll", "--key", Folder["key.pem"], "--max-attempts", "3");

        var changed = await RunAsync("secret\nanother\n", "change-secret", "--max-attempts", "10");

        Assert.Equal(10, changed.Result.GetProperty("max_attempts").GetInt32());
    }

    [Theory]
    [InlineData("an owner key file from before this change is useless now; custody recover FILE --owner-key FILE writes the new one\n")]
    [InlineData("an owner key file from before this change is useless now\n", "--new-owner-key", "new.key")]
    public async Task ChangeSecret_Done_SaysWhatBecomesOfTheFormerOwnerKey(string said, params string[] newOwnerKey)
    {
        await RunAsync("secret\n", "enroll", "--key", Folder["key.pem"], "--owner-key", Folder["owner.key"]);

        (int status, string output, _) = await Custody.SayAsync(
            "secret\nanother\n",
            "change-secret",
            [.. newOwnerKey.Select(a => a.StartsWith('-') ? a : Folder[a])]
        );
        var refused = await RunAsync("", "delete", "--yes", "--owner-key", Folder["owner.key"]);

        Assert.Equal((ExitCode.Done, ExitCode.Conflict), (status, refused.Status));
        Assert.EndsWith(said, output, StringComparison.Ordinal);
        Assert.Contains("on this or another device", refused.Result.GetProperty("message").GetString(), StringComparison.Ordinal);
    }

    /// <summary>The old secret has erased the count of the guess before the change is refused.</summary>
    [Fact]
    public async Task ChangeSecret_RefusedAfterSomeoneTried_StillWarns()
    {
        await EnrolAsync();
        await RunAsync("a guess\n", "check");
        await Set.Nodes[4].StopAsync();

        var refused = await RunAsync("secret\nanother\n", "change-secret");

        Assert.Equal(ExitCode.TooFewNodes, refused.Status);
        Assert.StartsWith(
            "1 attempt came from another device",
            refused.Result.GetProperty("warnings")[0].GetString(),
            StringComparison.Ordinal
        );
    }

    /// <summary>People change only their key under the same secret, too. That stops nobody who knows the secret.</summary>
    [Theory]
    [InlineData("another", true)]
    [InlineData("secret", false)]
    public async Task ChangeSecret_SomeoneTried_SaysThatTheGuessedSecretEndsOnlyIfItDoes(string next, bool ends)
    {
        await EnrolAsync();
        await RunAsync("a guess\n", "check");

        var changed = await RunAsync($"secret\n{next}\n", "change-secret");

        Assert.Equal(ExitCode.Done, changed.Status);
        string warning = Assert.Single(changed.Result.GetProperty("warnings").EnumerateArray()).GetString()!;
        Assert.Equal(ends, warning.Contains("the secret that somebody tried to guess no longer works", StringComparison.Ordinal));
        Assert.NotEqual(ends, warning.Contains("run custody change-secret", StringComparison.Ordinal));
    }

    [Fact]
    public async Task ChangeSecret_AnotherKeyNamed_KeepsThatOneWithTheFormerLabel()
    {
        await RunAsync("secret\n", "enroll", "--key", Folder["key.pem"], "--label", "my key");

        var changed = await RunAsync("secret\nanother\n", "change-secret", "--key", Folder.Write("new.pem", "the new key\n"));
        var recovered = await RunAsync("another\n", "recover", "--out", Folder["back.pem"]);

        Assert.Equal((ExitCode.Done, ExitCode.Done), (changed.Status, recovered.Status));
        Assert.Equal("the new key\n", await File.ReadAllTextAsync(Folder["back.pem"]));
        Assert.Equal("my key", recovered.Result.GetProperty("label").GetString());
    }

    /// <summary>With the owner key, nobody knows whether the vault needs the key that these custodians kept.</summary>
    [Fact]
    public async Task ChangeSecret_OwnerKeyOfAScriptWhereSomebodyHasAVault_IsRefused()
    {
        using TemporaryFolder home = new();
        Custody.Home = home.Path;
        Directory.CreateDirectory(home[".local/state/custody/vaults"]);
        home.Write(".local/state/custody/vaults/acme-vault.0123456789abcdef", "what a device knows of a vault");
        await RunAsync("secret\n", "enroll", "--key", Folder["key.pem"], "--owner-key", Folder["owner.key"]);

        var changed = await RunAsync(
            "another\n",
            "change-secret",
            ["--owner-key", Folder["owner.key"], "--key", Folder.Write("new.pem", "the new key\n")]
        );

        Assert.Equal(ExitCode.Conflict, changed.Status);
        Assert.Equal("""["key_unchecked","vault_needs_key"]""", changed.Result.GetProperty("objections").GetRawText());
    }
}
