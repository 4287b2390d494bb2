using Custodian.EndToEnd.Tests.Harness;

namespace Custodian.Cli.Tests.Files;

/// <summary>Gives <c>custody</c> more than it may read, in each kind of file and as the output of a command.</summary>
public sealed class FileLimitTests : IDisposable
{
    private const long MiB = 1024 * 1024;

    private readonly CustodyAtHome _home = new();

    public void Dispose() => _home.Dispose();

    /// <summary>LARGE is a file just past the limit, SET a good set file, and NEW a name that is free.</summary>
    [Theory]
    [InlineData(1, "status --set LARGE --tokens NEW")]
    [InlineData(1, "set check LARGE")]
    [InlineData(1, "set make LARGE")]
    [InlineData(1, "set make --from LARGE")]
    [InlineData(1, "deployment make LARGE --out NEW")]
    [InlineData(1, "history --set SET --tokens NEW --keys LARGE")]
    [InlineData(1, "vault list --vault LARGE --root SET --tokens NEW")]
    [InlineData(1, "vault setup LARGE")]
    [InlineData(1, "setup LARGE")]
    [InlineData(4, "vault receipt verify LARGE")]
    [InlineData(16, "setup LARGE")]
    [InlineData(1, "set fingerprint LARGE")]
    [InlineData(64, "history verify LARGE --keys NEW")]
    public async Task Command_FilePastItsLimit_IsRefusedByName(int limit, string command)
    {
        string large = Sparse("large", (limit * MiB) + 1);

        await AssertRefusedAsync($"custody: {large} is larger than {limit} MiB", Words(command, large));
    }

    [Theory]
    [InlineData(1, "status --set LARGE --tokens NEW")]
    [InlineData(16, "setup LARGE")]
    public async Task Command_PipeThatHasNoLength_IsRefusedAtTheLimit(int limit, string command)
    {
        string pipe = _home.Folder["pipe"];
        await ChildProcess.RunAsync("mkfifo", [pipe]);
        await using ChildProcess writer = ChildProcess.Start("sh", ["-c", $"exec head -c {2 * limit * MiB} /dev/zero >'{pipe}'"]);

        await AssertRefusedAsync($"custody: {pipe} is larger than {limit} MiB", Words(command, pipe));
    }

    [Fact]
    public async Task SetFile_JustAtTheLimit_IsRead()
    {
        await File.WriteAllTextAsync(_home.SetFile, CustodyAtHome.SetJson().PadRight((int)MiB));

        Assert.Equal(ExitCode.Done, (await _home.RunAsync(["set", "make", "--from", _home.SetFile])).Status);
    }

    [Theory]
    [InlineData("root.pem", "set check SET")]
    [InlineData("root.pem", "setup SET")]
    [InlineData("login.json", "setup SET")]
    public async Task Command_FileBesideTheSetPastItsLimit_IsRefusedByName(string name, string command)
    {
        await File.WriteAllTextAsync(_home.SetFile, CustodyAtHome.SetJson(nodes => nodes[0]!["ca_file"] = "root.pem"));
        string large = Sparse(name, MiB + 1);

        await AssertRefusedAsync($"{large} is larger than 1 MiB", Words(command, large));
    }

    [Theory]
    [InlineData("status")]
    [InlineData("history")]
    [InlineData("notices")]
    [InlineData("sheet list")]
    public async Task Tokens_FilesPastTheLimit_AreRefusedByName(string command)
    {
        string[] files = [.. Enumerable.Range(1, 5).Select(i => Sparse($"node-{i}.jwt", MiB + 1))];

        await AssertRefusedAsync(
            $"custody: {files[0]} is larger than 1 MiB",
            [.. command.Split(' '), "--set", _home.SetFile, "--tokens", _home.Folder.Path]
        );
    }

    [Fact]
    public async Task Tokens_FileOfTheVaultPastTheLimit_IsRefusedByName()
    {
        string vault = _home.Folder.Write("vault.json", """{ "vault_id": "vault", "address": "https://127.0.0.1:9" }""");
        await File.WriteAllBytesAsync(_home.Folder["root"], RandomNumberGenerator.GetBytes(32));
        string token = Sparse("vault.jwt", MiB + 1);

        await AssertRefusedAsync(
            $"custody: {token} is larger than 1 MiB",
            ["vault", "list", "--vault", vault, "--root", _home.Folder["root"], "--tokens", _home.Folder.Path]
        );
    }

    [Theory]
    [InlineData("head -c 2000000 /dev/zero", "output")]
    [InlineData("head -c 2000000 /dev/zero >&2; echo token", "error output")]
    [InlineData("exec >&-; head -c 2000000 /dev/zero >&2; exit 0", "error output")]
    public Task TokensCommand_PrintsPastTheLimit_IsRefused(string command, string output) =>
        AssertRefusedAsync(
            $"custody: the {output} of the token command is larger than 1 MiB",
            ["status", "--set", _home.SetFile, "--tokens-command", command]
        );

    private string Sparse(string name, long length)
    {
        using FileStream file = File.Create(_home.Folder[name]);
        file.SetLength(length);
        return file.Name;
    }

    private string[] Words(string command, string large)
    {
        Dictionary<string, string> files = new()
        {
            ["LARGE"] = large,
            ["SET"] = _home.SetFile,
            ["NEW"] = _home.Folder["new"],
        };
        return [.. command.Split(' ').Select(word => files.GetValueOrDefault(word, word))];
    }

    private async Task AssertRefusedAsync(string message, string[] command)
    {
        (int status, _, string messages) = await _home.RunAsync(command);

        Assert.Contains(message, messages, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Usage, status);
    }
}
