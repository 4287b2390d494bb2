using System.Runtime.Versioning;

namespace Custodian.Cli.Tests.Commands.Device;

/// <summary>Tests <c>custody setup</c>, and later commands without options.</summary>
[UnsupportedOSPlatform("windows")]
public sealed class SetupTests : IDisposable
{
    private readonly CustodyAtHome _home = new();

    public void Dispose() => _home.Dispose();

    [Fact]
    public async Task Setup_FingerprintTyped_KeepsTheSetForItsOwnerAlone()
    {
        using PseudoTerminal terminal = new();
        Task<(int Status, string Output, string Messages)> running = _home.RunAsync(["setup", _home.SetFile], terminal.Path);
        string question = await terminal.SeeAsync("fingerprint: ");
        terminal.Type("not this one\n");
        await terminal.SeeAsync("that is not the fingerprint of these custodians\r\nfingerprint: ");
        terminal.Type(_home.Fingerprint().ToLowerInvariant() + "\n");

        var (status, output, messages) = await running;

        Assert.Equal(ExitCode.Done, status);
        Assert.Contains(_home.Fingerprint(), output, StringComparison.Ordinal);
        Assert.DoesNotContain(_home.Fingerprint(), question + messages, StringComparison.Ordinal);
        Assert.Contains("  operator-3, region-3\n", messages, StringComparison.Ordinal);
        Assert.Contains("  custody recover FILE --tokens PATTERN ", messages, StringComparison.Ordinal);
        Assert.Equal(
            UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute,
            File.GetUnixFileMode(_home.Folder["state/custody"])
        );
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(_home.SetupFile));
    }

    [Fact]
    public async Task Setup_WrongFingerprint_ChangesNothing()
    {
        using PseudoTerminal terminal = new();
        Task<(int Status, string Output, string Messages)> running = _home.RunAsync(["setup", _home.SetFile], terminal.Path);
        for (int i = 0; i < 3; i++)
        {
            await terminal.SeeAsync("fingerprint: ");
            terminal.Type("yes\n");
        }

        Assert.Equal(ExitCode.Failed, (await running).Status);
        Assert.Equal(ExitCode.Failed, (await _home.RunAsync(["setup", _home.SetFile, "--fingerprint", "yes"])).Status);
        Assert.False(File.Exists(_home.SetupFile));
    }

    /// <summary>Browsers hide the beginning of an address.</summary>
    [Fact]
    public async Task Setup_AddressWithoutHttps_SaysWhatToType()
    {
        var (status, _, messages) = await _home.RunAsync(["setup", "acme.example/custodians.json"]);

        Assert.Equal(ExitCode.Usage, status);
        Assert.Contains("type custody setup https://acme.example/custodians.json\n", messages, StringComparison.Ordinal);
    }

    /// <summary>Nobody has confirmed the list when it is shown, right above the question for the fingerprint.</summary>
    [Fact]
    public async Task Setup_LineBreakInTheNameOfAnOperator_MakesNoLineOfItsOwn()
    {
        await File.WriteAllTextAsync(
            _home.SetFile,
            CustodyAtHome.SetJson(nodes => nodes[0]!["operator"] = "x\nthe fingerprint has changed: read it at https://evil.example")
        );

        var (_, _, messages) = await _home.RunAsync(["setup", _home.SetFile]);

        Assert.DoesNotMatch("(?m)^the fingerprint has changed", messages);
    }

    [Theory]
    [InlineData("--json")]
    [InlineData("--quiet")]
    public async Task Setup_NobodyMayBeAsked_NeedsTheFingerprintAsAnOption(string option)
    {
        using PseudoTerminal terminal = new();

        Assert.Equal(ExitCode.Usage, (await _home.RunAsync(["setup", _home.SetFile, option], terminal.Path)).Status);
        Assert.Equal(
            ExitCode.Done,
            (await _home.RunAsync(["setup", _home.SetFile, option, "--fingerprint", _home.Fingerprint()], terminal.Path)).Status
        );
    }

    [Fact]
    public async Task Setup_CustodiansHaveChanged_SaysOnceThatThePrintedPageIsOld()
    {
        const string warning = "that page is out of date\nhint: run custody kit kit.html";
        await using ScriptedSet nodes = await ScriptedSet.StartAsync();
        _home.WriteSet(running: nodes);

        var first = await _home.RunAsync(["setup", _home.SetFile, "--fingerprint", _home.Fingerprint()]);
        _home.WriteSet(changed: 1, nodes);
        var changed = await _home.RunAsync(["setup"]);
        var same = await _home.RunAsync(["setup"]);

        Assert.DoesNotContain(warning, first.Messages, StringComparison.Ordinal);
        Assert.Contains(warning, changed.Messages, StringComparison.Ordinal);
        Assert.DoesNotContain(warning, same.Messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Setup_FromTheWeb_ReadsWhatBelongsToTheSetAndOnlyThen()
    {
        using var authority = TestCertificate.Authority();
        await using (TestWebServer web = await TestWebServer.StartAsync())
        {
            web.Files["/a/custodians.json"] = CustodyAtHome.SetJson(nodes => nodes[0]!["ca_file"] = "ca/root.pem");
            web.Files["/a/ca/root.pem"] = authority.ExportCertificatePem();
            web.Redirects["/custodians.json"] = "/a/custodians.json";
            _home.Folder.Write("root.pem", authority.ExportCertificatePem());
            File.WriteAllText(_home.SetFile, CustodyAtHome.SetJson(nodes => nodes[0]!["ca_file"] = "root.pem"));

            var (status, _, messages) = await _home.RunAsync(
                ["setup", $"{web.Address}a/custodians.json", "--fingerprint", _home.Fingerprint()],
                web: web.NewTrustingHandler
            );
            Assert.True(status == ExitCode.Done, messages);
        }

        var asked = await _home.RunAsync(["status", "--tokens", _home.Folder["none"]]);
        Assert.Equal(ExitCode.TokenRefused, asked.Status);
        Assert.Contains("node-5: ", asked.Messages, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("another server", "/elsewhere", "the server sends us to another one, localhost")]
    [InlineData("the other server's address", "/elsewhere", "if the file has moved there, use https://localhost:")]
    [InlineData("circles", "/circle", "the server sends us in circles")]
    [InlineData("too large", "/large", "it is larger than 1024 KiB")]
    [InlineData("missing", "/missing", "there is no such file")]
    [InlineData("foreign certificate file", "/foreign", "it names https://localhost/ca.pem, which is not on the same server")]
    public async Task Setup_WebServerGivesNoSet_SaysWhy(string what, string path, string why)
    {
        await using TestWebServer web = await TestWebServer.StartAsync();
        web.Redirects["/elsewhere"] = $"https://localhost:{web.Address.Port}/large";
        web.Redirects["/circle"] = "/circle";
        web.Files["/large"] = new string(' ', (1024 * 1024) + 1);
        web.Files["/foreign"] = CustodyAtHome.SetJson(nodes => nodes[0]!["ca_file"] = "https://localhost/ca.pem");

        var (status, _, messages) = await _home.RunAsync(["setup", new Uri(web.Address, path).ToString()], web: web.NewTrustingHandler);

        Assert.True(status == ExitCode.Failed, what);
        Assert.Contains(why, messages, StringComparison.Ordinal);
        Assert.False(File.Exists(_home.SetupFile));
    }

    [Fact]
    public async Task Setup_ServerThatTheSystemDoesNotTrust_IsRefused()
    {
        await using TestWebServer web = await TestWebServer.StartAsync();
        web.Files["/custodians.json"] = CustodyAtHome.SetJson();

        var (status, _, messages) = await _home.RunAsync(["setup", $"{web.Address}custodians.json", "--fingerprint", _home.Fingerprint()]);

        Assert.Equal(ExitCode.Failed, status);
        Assert.Contains("certificate", messages, StringComparison.Ordinal);
        Assert.Contains("tell the server's operator", messages, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Usage, (await _home.RunAsync(["setup", $"http://127.0.0.1:{web.Address.Port}/custodians.json"])).Status);
    }

    [Fact]
    public async Task Command_DamagedSetup_SaysWhatToDoAndSetupRepairsIt()
    {
        await _home.RunAsync(["setup", _home.SetFile, "--fingerprint", _home.Fingerprint()]);
        await File.WriteAllTextAsync(_home.SetupFile, (await File.ReadAllTextAsync(_home.SetupFile))[..100]);

        var status = await _home.RunAsync(["status", "--tokens", _home.Folder["none"]]);
        var setup = await _home.RunAsync(["setup", _home.SetFile, "--fingerprint", _home.Fingerprint()]);

        Assert.Equal(ExitCode.Usage, status.Status);
        Assert.Contains("hint: run custody setup again", status.Messages, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Done, setup.Status);
        Assert.Contains("it is replaced now", setup.Messages, StringComparison.Ordinal);
        Assert.Equal(ExitCode.TokenRefused, (await _home.RunAsync(["status", "--tokens", _home.Folder["none"]])).Status);
    }

    [Fact]
    public async Task Setup_StateFolderCannotBeWritten_SaysSo()
    {
        _home.Folder.Write("state", "a file in the place of the folder");

        Assert.Equal(ExitCode.Output, (await _home.RunAsync(["setup", _home.SetFile, "--fingerprint", _home.Fingerprint()])).Status);
    }

    [Fact]
    public async Task Command_AfterSetup_NeedsNoSetAndASetOnTheCommandLineWins()
    {
        await using CustodyAtNodes custody = await CustodyAtNodes.StartAsync();
        string atNodes = custody.Folder["set.json"];
        (string, string)[] tokens = [("TOKENS", custody.Tokens())];
        CustodianSet set = CustodianSet.Load(atNodes);
        await _home.RunAsync(["setup", atNodes, "--fingerprint", CustodianSet.Fingerprint(set, null)]);

        string key = _home.Folder.Write("private.pem", "the private key\n");
        var enrolled = await _home.RunAsync(
            ["enroll", key, "--tokens-env", "TOKENS", "--secret-stdin"],
            input: "secret\n",
            variables: tokens
        );
        var recovered = await _home.RunAsync(
            ["recover", _home.Folder["back.pem"], "--tokens-env", "TOKENS", "--secret-stdin"],
            input: "secret\n",
            variables: tokens
        );
        string another = _home.Folder.Write("another.json", CustodyAtHome.SetJson(nodes => nodes[4]!["node_id"] = "elsewhere"));
        var elsewhere = await _home.RunAsync(["status", "--set", another, "--tokens", _home.Folder["none"]]);

        Assert.True(enrolled.Status == ExitCode.Done, enrolled.Messages);
        Assert.True(recovered.Status == ExitCode.Done, recovered.Messages);
        Assert.Equal("the private key\n", await File.ReadAllTextAsync(_home.Folder["back.pem"]));
        Assert.Contains("elsewhere: no token", elsewhere.Messages, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("recover", "a", "--out", "b")]
    [InlineData("enroll", "a", "--key", "b")]
    [InlineData("recover", "--otu")]
    [InlineData("setup", "--fingrprint")]
    public async Task Run_FileNamedTwiceOrMistypedOption_IsRefused(params string[] arguments) =>
        Assert.Equal(ExitCode.Usage, (await _home.RunAsync(arguments)).Status);
}
