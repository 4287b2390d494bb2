using Custodian.Cli.Files;

namespace Custodian.Cli.Tests.State.Keys;

/// <summary>Tests the owner keys that <c>custody</c> saves in its state folder after <c>custody setup</c>.</summary>
[Trait("Stage", "client")]
public sealed class SavedOwnerKeysTests : IAsyncLifetime
{
    private readonly CustodyAtHome _home = new();
    private CustodyAtNodes _custody = null!;

    private string Accounts => _home.Folder["state/custody/accounts"];

    public async ValueTask InitializeAsync()
    {
        _custody = await CustodyAtNodes.StartAsync();
        _custody.Folder.Write("key.pem", SampleKey.Of("private"));
        await SetUpAsync(_home);
    }

    public async ValueTask DisposeAsync()
    {
        await _custody.DisposeAsync();
        _home.Dispose();
    }

    [Fact]
    public async Task ChangeSecret_OldRecordGoneOrNot_KeepsTheOwnerKeysThatStillFit()
    {
        await DoneAsync("secret\n", "enroll", _custody.Folder["key.pem"]);
        string first = Assert.Single(OwnerKeys());
        await DoneAsync("secret\nsecond\n", "change-secret");
        string second = Assert.Single(OwnerKeys());

        // This node is down, so it keeps the old record.
        await _custody.Set.Nodes[4].StopAsync();
        await DoneAsync("second\nthird\n", "change-secret", "--allow-missing");

        Assert.NotEqual(first, second);
        Assert.Equal(2, OwnerKeys().Length);
        Assert.Contains(second, OwnerKeys());
    }

    [Fact]
    public async Task Renew_AfterAWrongSecretOnThisDevice_ReplacesTheOwnerKeyAndBlamesNobody()
    {
        await DoneAsync("secret\n", "enroll", _custody.Folder["key.pem"]);
        string first = Assert.Single(OwnerKeys());
        Assert.Equal(ExitCode.WrongSecret, (await RunAsync("not it\n", ["check", "--secret-stdin"])).Status);

        string messages = await DoneAsync("secret\n", "renew");

        Assert.NotEqual(first, Assert.Single(OwnerKeys()));
        Assert.DoesNotContain("another device", messages, StringComparison.Ordinal);
    }

    /// <summary>A person who is asked in vain for a new secret may believe that it is valid.</summary>
    [Theory]
    [InlineData(10, "a key is enrolled already")]
    [InlineData(100_000, "bytes too large")]
    public async Task Enroll_CannotSucceed_SaysSoBeforeItAsksForASecret(int size, string why)
    {
        await DoneAsync("secret\n", "enroll", _custody.Folder["key.pem"]);
        string key = _custody.Folder.Write("second.key", new string('k', size));
        using PseudoTerminal terminal = new();

        var (_, _, messages) = await RunAsync("", ["enroll", key], terminal.Path);

        Assert.Contains(why, messages, StringComparison.Ordinal);
    }

    /// <summary>One custodian alone can make a record up.</summary>
    [Fact]
    public async Task EnrollReplacePending_OneCustodianShowsAnotherKeyInEffect_GoesOn()
    {
        string key = _custody.Folder["key.pem"];
        _custody.Set.Refuse(RefusedCall.Because(RefusalReason.HsmUnavailable), "Activate");
        Assert.Equal(ExitCode.Partial, (await RunAsync("lost\n", ["enroll", key, "--secret-stdin"])).Status);
        _custody.Set.Heal();
        _custody.Set.OutwaitPending();
        _custody.Set[0].Script.Describe = answer =>
            answer.Records.Add(SampleRecord.Create(2, account: _custody.Set.Account).Status(Protocol.Wire.RecordState.Active));
        using PseudoTerminal terminal = new();

        var enrolling = RunAsync("", ["enroll", key, "--replace-pending", "--allow-missing"], terminal.Path);
        foreach (string question in (string[])["new secret: ", "once more: ", "or type no: ", "or type no: "])
        {
            await terminal.SeeAsync(question);
            terminal.Type(question.StartsWith("or", StringComparison.Ordinal) ? "no\n" : "four words make sense\n");
        }

        var (status, _, messages) = await enrolling;
        Assert.True(status == ExitCode.Done, messages);
    }

    [Fact]
    public async Task Enroll_StateFolderCannotBeWritten_WarnsAndGoesOn()
    {
        await File.WriteAllTextAsync(Accounts, "a file in the place of the folder");

        string messages = await DoneAsync("secret\n", "enroll", _custody.Folder["key.pem"]);

        Assert.Contains("warning: this device does not keep the owner key", messages, StringComparison.Ordinal);
        await DoneAsync("secret\n", "recover", _home.Folder["back.pem"]);
        Assert.Equal(SampleKey.Of("private"), await File.ReadAllTextAsync(_home.Folder["back.pem"]));
    }

    /// <summary>A script may enrol the keys of many people, and an owner key could delete each of them.</summary>
    [Fact]
    public async Task Enroll_WithSet_SavesNoOwnerKey()
    {
        await DoneAsync("secret\n", "enroll", "--set", _custody.Folder["set.json"], "--key", _custody.Folder["key.pem"]);

        Assert.Empty(OwnerKeys());
    }

    /// <summary>The tokens do not say whose they are, and the device has keys of several people.</summary>
    [Fact]
    public async Task Forgotten_WithTokensAlone_FindsTheOwnerKeyAsPromised()
    {
        string key = _custody.Folder["key.pem"];
        Directory.CreateDirectory(Path.Combine(Accounts, "another"));
        await File.WriteAllTextAsync(Path.Combine(Accounts, "another", "record.owner-key"), "another person's");
        var (_, enrolled, _) = await RunAsync("secret\n", ["enroll", key, "--secret-stdin"]);

        var (status, _, messages) = await ForgetAsync(_home, key);
        var withSet = await RunAsync("", ["delete", "--forgotten", "--set", _custody.Folder["set.json"]]);

        Assert.Contains("custody change-secret --forgotten --key FILE --tokens PATTERN\n", enrolled, StringComparison.Ordinal);
        Assert.True(status == ExitCode.Done, messages);
        await DoneAsync("four words make sense\n", "check");
        Assert.Contains("--forgotten does not go together with --set", withSet.Messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Forgotten_Done_NamesTheFileThatIsKeptNow()
    {
        string key = _custody.Folder["key.pem"];
        await DoneAsync("secret\n", "enroll", key);

        var (_, output, _) = await ForgetAsync(_home, key);

        Assert.StartsWith($"your custodians now keep {key} under the new secret: ", output, StringComparison.Ordinal);
    }

    /// <summary>No word is asked for in vain.</summary>
    [Theory]
    [InlineData("", "the key is empty")]
    [InlineData("\0\0\0\0", "the key has only zeros")]
    [InlineData("ssh-ed25519 AAAA somebody@home\n", "holds a public key")]
    public async Task Forgotten_FileIsNoPrivateKey_IsRefusedBeforeTheQuestion(string content, string why)
    {
        await DoneAsync("secret\n", "enroll", _custody.Folder["key.pem"]);

        var refused = await RunAsync("", ["change-secret", "--forgotten", "--key", _custody.Folder.Write("other", content)]);

        Assert.Contains(why, refused.Messages, StringComparison.Ordinal);
    }

    /// <summary>The tokens come from elsewhere, but the device has the owner key.</summary>
    [Fact]
    public async Task Check_WrongSecretWithTokensAlone_SaysThatThisDeviceCanSetANewOne()
    {
        await DoneAsync("secret\n", "enroll", _custody.Folder["key.pem"]);

        var (_, _, messages) = await RunAsync("not it\n", ["check", "--secret-stdin"]);

        Assert.Matches("capitals; the right one was in use on 20.*; forgotten it\\? this device can set a new secret", messages);
    }

    /// <summary>The secret may have been changed on another device. A person would type the former one again, with more care.</summary>
    [Fact]
    public async Task Check_FormerSecret_RemindsOfTheChange()
    {
        await DoneAsync("secret\n", "enroll", _custody.Folder["key.pem"]);
        var (_, _, before) = await RunAsync("not it\n", ["check", "--secret-stdin"]);
        await DoneAsync("secret\nsecond\n", "change-secret");

        var (_, _, after) = await RunAsync("secret\n", ["check", "--secret-stdin"]);

        Assert.DoesNotContain("if you changed the secret", before, StringComparison.Ordinal);
        Assert.Matches("in use on 20[^;]*: if you changed the secret on that day, type the new one", after);
    }

    /// <summary>The list of custodians does not say where to log in, so all commands have tokens.</summary>
    [Fact]
    public async Task Recover_WithTokensOnANewDevice_LetsItSetANewSecretOneDay()
    {
        await DoneAsync("secret\n", "enroll", _custody.Folder["key.pem"]);
        using CustodyAtHome device = new();
        await SetUpAsync(device);
        string key = device.Folder["back.pem"];
        await RunAsync(device, "secret\n", ["recover", key, "--secret-stdin"]);

        var (status, _, messages) = await ForgetAsync(device, key);

        Assert.True(status == ExitCode.Done, messages);
    }

    [Fact]
    public async Task StartOver_WithTokens_IsRememberedAndOnThePrintedPage()
    {
        await DoneAsync("secret\n", "enroll", _custody.Folder["key.pem"]);
        await DoneAsync("another\n", "start-over", _custody.Folder["key.pem"]);

        await DoneAsync("another\n", "check");
        await _home.RunAsync(["kit", _home.Folder["kit.html"]]);

        string page = await File.ReadAllTextAsync(_home.Folder["kit.html"]);
        Assert.Contains("custody recover private.pem --started-over 1 --tokens FOLDER<", page, StringComparison.Ordinal);
    }

    /// <summary>The folder was restored by root: it can be read, and its mode cannot be changed.</summary>
    [Fact]
    public void Claim_FolderOfAnotherUser_IsAFailureThatCommandsExpect()
    {
        const string foreign = "/proc/self";

        Assert.Throws<CommandFailedException>(() => PrivateFolder.Close(foreign));
    }

    [Theory]
    [InlineData("--forgotten asks at a terminal", "change-secret", "--forgotten", "--key", "key", "--secret-stdin")]
    [InlineData("--forgotten and --yes do not go together", "delete", "--forgotten", "--yes")]
    [InlineData("--forgotten and --owner-key do not go together", "delete", "--forgotten", "--owner-key", "key")]
    [InlineData("--key must name the key to be kept", "change-secret", "--forgotten")]
    public async Task Forgotten_WhereNobodyCanBeAskedOrNoKeyIsKept_IsRefused(string why, params string[] arguments)
    {
        var (status, _, messages) = await RunAsync("secret\n", arguments);

        Assert.Equal(ExitCode.Usage, status);
        Assert.Contains(why, messages, StringComparison.Ordinal);
    }

    private string[] OwnerKeys() => Directory.GetFiles(Accounts, "*.owner-key", SearchOption.AllDirectories);

    private async Task<string> DoneAsync(string input, params string[] arguments)
    {
        var (status, _, messages) = await RunAsync(input, [.. arguments, "--secret-stdin"]);
        Assert.True(status == ExitCode.Done, messages);
        return messages;
    }

    private async Task SetUpAsync(CustodyAtHome device)
    {
        string set = _custody.Folder["set.json"];
        await device.RunAsync(["setup", set, "--fingerprint", CustodianSet.Fingerprint(CustodianSet.Load(set), null)]);
    }

    /// <summary>A person sets a new secret without the old one.</summary>
    private async Task<(int Status, string Output, string Messages)> ForgetAsync(CustodyAtHome device, string key)
    {
        using PseudoTerminal terminal = new();
        var changing = RunAsync(device, "", ["change-secret", "--forgotten", "--key", key], terminal.Path);
        foreach (string question in (string[])["type \"forgotten\" to go on: ", "new secret: ", "once more: "])
        {
            await terminal.SeeAsync(question);
            terminal.Type(question.StartsWith("type", StringComparison.Ordinal) ? "forgotten\n" : "four words make sense\n");
        }

        return await changing;
    }

    private Task<(int Status, string Output, string Messages)> RunAsync(
        string input,
        string[] arguments,
        string terminal = "/nonexistent"
    ) => RunAsync(_home, input, arguments, terminal);

    private Task<(int Status, string Output, string Messages)> RunAsync(
        CustodyAtHome device,
        string input,
        string[] arguments,
        string terminal = "/nonexistent"
    ) => device.RunAsync([.. arguments, "--tokens-env", "TOKENS"], terminal, input, variables: ("TOKENS", _custody.Tokens()));
}
