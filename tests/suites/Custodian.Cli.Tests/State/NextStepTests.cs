namespace Custodian.Cli.Tests.State;

/// <summary>Tests the next steps that <c>custody</c> names when it is typed alone.</summary>
public sealed class NextStepTests : IAsyncLifetime
{
    private readonly CustodyAtHome _home = new();
    private CustodyAtNodes _custody = null!;

    public async ValueTask InitializeAsync() => _custody = await CustodyAtNodes.StartAsync();

    public async ValueTask DisposeAsync()
    {
        await _custody.DisposeAsync();
        _home.Dispose();
    }

    /// <summary>The custodians may have a login server, but this person has token files.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Custody_AfterAnEnrolmentWithTokens_NamesCommandsThatFit(bool hasLoginServer)
    {
        if (hasLoginServer)
        {
            await using TestLoginServer server = await TestLoginServer.StartAsync(_custody.Set.Subject);
            _custody.Folder.Write(CustodianLogin.FileName, server.LoginFile(_custody.Set.Nodes.Select(node => node.Id.Value)));
        }

        await DoAsync("", "setup", _custody.Folder["set.json"], "--quiet", "--fingerprint", Fingerprint());
        string before = await DoAsync("");
        await DoAsync("secret\n", "enroll", _custody.Folder["key.pem"], "--tokens-env", "TOKENS", "--secret-stdin");

        string after = await DoAsync("");

        Assert.Contains(
            hasLoginServer ? "next: custody login\n" : "custody enroll FILE --tokens PATTERN",
            before,
            StringComparison.Ordinal
        );
        Assert.Contains("custody status --tokens PATTERN", after, StringComparison.Ordinal);
        Assert.DoesNotContain("custody enroll", after, StringComparison.Ordinal);
        Assert.Equal(hasLoginServer, after.Contains("custody login", StringComparison.Ordinal));
    }

    private string Fingerprint()
    {
        var set = CustodianSet.Load(_custody.Folder["set.json"]);
        string login = _custody.Folder[CustodianLogin.FileName];
        return CustodianSet.Fingerprint(set, File.Exists(login) ? CustodianLogin.Load(login, set) : null);
    }

    private async Task<string> DoAsync(string input, params string[] arguments)
    {
        var (status, output, messages) = await _home.RunAsync(arguments, input: input, variables: ("TOKENS", _custody.Tokens()));
        Assert.True(status == ExitCode.Done, messages);
        return output;
    }
}
