namespace Custodian.Cli.Tests.State.Keys;

/// <summary>A change without the old secret destroys the key if the person names a wrong file. The key's MAC prevents that.</summary>
public sealed class KeyMacTests : DeviceWithVaultTests
{
    private static readonly (string, string)[] s_forgotten = [("to go on: ", "forgotten"), .. NewSecret];

    [Fact]
    public async Task Forgotten_AnotherKey_NeedsReplaceKey()
    {
        string key = Device.Key("private");
        await Device.DoAsync("secret\n", "enroll", key);
        string[] change = ["change-secret", "--forgotten", "--key"];

        AssertSays(ExitCode.Conflict, "add --replace-key", await Device.PersonAsync([.. change, Device.Key("other")]));
        await Device.DoAsync("secret\n", "check");
        AssertSays(ExitCode.Done, "is the key that your custodians keep", await Device.PersonAsync([.. change, key], s_forgotten));
        AssertSays(
            ExitCode.Done,
            "will destroy the key",
            await Device.PersonAsync([.. change, Device.Key("other"), "--replace-key"], s_forgotten)
        );
    }

    [Fact]
    public async Task OwnerKey_AnotherKey_StopsAPersonAndAScript()
    {
        await Device.DoAsync("secret\n", "enroll", Device.Key("private"), "--owner-key", Device.Folder["owner"]);
        string[] change = ["change-secret", "--owner-key", Device.Folder["owner"], "--key", Device.Key("other")];

        AssertSays(ExitCode.Conflict, "add --replace-key", await Device.PersonAsync(change));
        AssertSays(ExitCode.Conflict, "is not the key that your custodians keep", await Device.ScriptAsync("another\n", change));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("0123abcd")]
    public async Task Forgotten_KeyMacIsMissingOrDamaged_SaysThatTheKeyCannotBeChecked(string? mark)
    {
        await Device.DoAsync("secret\n", "enroll", Device.Key("private"));
        string file = Assert.Single(Device.State("*.key-mark"));
        File.Delete(file);
        if (mark is not null)
        {
            await File.WriteAllTextAsync(file, mark);
        }

        var refused = await Device.PersonAsync(["change-secret", "--forgotten", "--key", Device.Key("private")]);

        AssertSays(ExitCode.Conflict, "cannot check whether", refused);
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task KeyMac_AfterEachCommandThatHasTheKey_IsTheMacUnderTheOnlyOwnerKey()
    {
        string key = Device.Key("private");
        foreach (
            string[] command in (string[][])
                [
                    ["enroll", key],
                    ["renew"],
                    ["change-secret"],
                    ["recover", key, "--force"],
                    ["check"],
                ]
        )
        {
            await Device.DoAsync(command[0] == "change-secret" ? "secret\nsecret\n" : "secret\n", command);

            string ownerKeyFile = Assert.Single(Device.State("*.owner-key"));
            byte[] ownerKey = Convert.FromBase64String((await File.ReadAllTextAsync(ownerKeyFile)).Split(' ')[1]);
            byte[] message =
            [
                .. Convert.FromHexString(Path.GetFileNameWithoutExtension(ownerKeyFile)),
                .. await File.ReadAllBytesAsync(key),
            ];
            string mark = await File.ReadAllTextAsync(Assert.Single(Device.State("*.key-mark")));
            Assert.Equal(Convert.ToHexStringLower(HMACSHA256.HashData(ownerKey, message)), mark.TrimEnd());
        }
    }

    /// <summary>The process may be killed at any time after the first Activate.</summary>
    [Fact]
    public async Task KeyMac_BeforeTheRecordTakesEffect_IsKeptAlready()
    {
        int marks = 0;
        Device.Custodians.Set[0].Script.Before = (method, _) =>
        {
            marks = method == "Activate" ? Device.State("*.key-mark").Length : marks;
            return Task.CompletedTask;
        };

        await Device.DoAsync("secret\n", "enroll", Device.Key("private"));

        Assert.Equal(1, marks);
    }

    /// <summary>Whoever copies the state folder could test guesses against a MAC.</summary>
    [Theory]
    [InlineData("0123456789abcdef0123456789abcde")]
    [InlineData("my dog is called rex and is seven\n")]
    public async Task KeyMac_KeyIsShortOrWords_IsNotKept(string key)
    {
        await Device.DoAsync("secret\n", "enroll", Device.Folder.Write("key", key));
        await Device.DoAsync("secret\n", "check");

        Assert.Empty(Device.State("*.key-mark"));
    }

    /// <summary>An owner key could delete the key, and the person only wanted to try the secret.</summary>
    [Fact]
    public async Task Check_OnAnotherDevice_LearnsTheKeyAndKeepsNoOwnerKey()
    {
        await Device.DoAsync("secret\n", "enroll", Device.Key("private"));
        await using DeviceWithVault tablet = await Device.AnotherAsync();

        await tablet.DoAsync("secret\n", "check");

        Assert.Empty(tablet.State("*.owner-key"));
        string[] setup = ["vault", "setup", tablet.VaultFile, "--root"];
        Assert.Equal(ExitCode.Conflict, (await tablet.PersonAsync([.. setup, tablet.Key("other")])).Status);
        Assert.Equal(ExitCode.Done, (await tablet.PersonAsync([.. setup, tablet.Key("private")])).Status);
    }

    [Fact]
    public async Task Recover_ForceAtATerminalWithASet_KeepsTheOtherKey()
    {
        await Device.DoAsync("secret\n", "enroll", Device.Key("private"));
        string file = Device.Key("other");

        await Device.PersonAsync(["recover", file, "--force", "--set", Device.Custodians.Folder["set.json"]], ("secret: ", "secret"));

        Assert.Equal(SampleKey.Of("other"), await File.ReadAllTextAsync($"{file}.2"));
    }
}
