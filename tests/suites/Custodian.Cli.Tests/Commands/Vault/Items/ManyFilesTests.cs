using System.Net.Sockets;
using System.Text.Json;

namespace Custodian.Cli.Tests.Commands.Vault.Items;

/// <summary><c>custody vault put</c> with several files or a folder, and <c>get</c> with a folder.</summary>
public sealed class ManyFilesTests : CustodyVaultTests
{
    private static readonly string s_large = new('x', 300_000);

    private string Certs => _anna.Folder["certs"];

    [Fact]
    public async Task PutAndGet_AFolder_GiveTheSameFiles()
    {
        Write("certs/ca.pem", "ca");
        Write("certs/web/key", s_large);
        await _anna.DoAsync("put", "--name", "production/other", "--text", "outside");

        JsonElement stored = await _anna.DoAsync("put", Certs + "/", Write("note.txt", "note"), "--folder", "prod");
        await _anna.DoAsync("get", "prod", "--out", _anna.Folder["out"]);
        await _anna.DoAsync("get", "/", "--out", _anna.Folder["all"]);

        Assert.Equal(3, stored.GetProperty("items").GetArrayLength());
        Assert.Equal(["certs/ca.pem=ca", $"certs/web/key={s_large}", "note.txt=note"], Read("out"));
        Assert.Equal([.. Read("out").Select(file => $"prod/{file}"), "production/other.txt=outside"], Read("all"));
        Assert.Equal(ExitCode.Output, (await _anna.SayAsync(["get", "prod", "--out", _anna.Folder["out"], "--force"])).Status);
    }

    [Fact]
    public async Task Put_TheSameFolderAgain_MakesVersionsOnlyWithTheWaiver()
    {
        Write("certs/ca.pem", "old");
        await _anna.DoAsync("put", Certs);
        Write("certs/ca.pem", "new");
        Write("certs/added.pem", "added");

        await AssertRefusedAsync(ExitCode.Conflict, "certs/ca.pem is in your vault already", "put", Certs);

        Assert.Equal(
            "certs/added.pem is in your vault (5 bytes)\ncerts/ca.pem is in your vault (3 bytes, version 2)\n",
            (await _anna.SayAsync(["put", Certs, "--allow", "name_taken"])).Output
        );
    }

    [Fact]
    public async Task Put_OneFileOrNameIsWrong_StoresNone()
    {
        await _anna.DoAsync("put", "--name", "prod/TAKEN", "--text", "a");
        string good = Write("good", "good");

        await AssertRefusedAsync(ExitCode.Usage, "there is no such file", "put", good, _anna.Folder["absent"]);
        await AssertRefusedAsync(ExitCode.Usage, "is empty", "put", good, Write("empty", ""));
        await AssertRefusedAsync(ExitCode.Usage, "would have one name", "put", good, Write("other/GOOD", "other"));
        await AssertRefusedAsync(ExitCode.Conflict, "is spelled prod/TAKEN", "put", good, Write("taken", "b"), "--folder", "prod");
        await AssertRefusedAsync(ExitCode.Usage, "no ordinary file", "put", Directory.CreateDirectory(Certs).FullName);
        await AssertRefusedAsync(ExitCode.Usage, "--name is for one file", "put", Certs, "--name", "certs");
        await AssertRefusedAsync(ExitCode.Usage, "- is standard input", "put", good, "-");
        await AssertRefusedAsync(ExitCode.Usage, "prod is a folder", "get", "prod", "--out", "-");
        await AssertRefusedAsync(ExitCode.Usage, "prod is a folder", "get", "prod");
    }

    [Fact]
    public async Task Put_LinksAndASocketInAFolder_AreSkippedAndNamed()
    {
        File.CreateSymbolicLink(Path.Combine(Certs, "link"), Write("certs/ca.pem", "ca"));
        Directory.CreateSymbolicLink(Path.Combine(Certs, "loop"), Certs);
        using Socket socket = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        socket.Bind(new UnixDomainSocketEndPoint(Path.Combine(Certs, "s")));

        (int status, string output, _) = await _anna.SayAsync(["put", Certs, Write("note", "a note"), "--json"]);

        Assert.Equal(ExitCode.Partial, status);
        Assert.Equal(["link", "loop", "s"], Missing(output));
        Assert.Equal(2, JsonElement.Parse(output).GetProperty("items").GetArrayLength());
    }

    [Fact]
    public async Task Put_FailsAfterSomeFiles_NamesTheOthers()
    {
        Write("certs/small", "small");
        Write("certs/large", s_large);
        _vault.Script.Quota = new() { AccountBytes = 10_000_000, VersionBytes = 100_000 };

        (int status, string output, _) = await _anna.SayAsync(["put", Certs, "--json"]);

        Assert.Equal(ExitCode.Partial, status);
        Assert.Equal(["large"], Missing(output));
        Assert.Equal("small\n", (await _anna.SayAsync(["get", "certs/small"])).Output);
    }

    /// <summary>The trial vault of 1.7 tells none.</summary>
    [Fact]
    public async Task Put_VaultTellsNoQuota_StoresTheFiles()
    {
        Write("certs/small", "small");
        Write("certs/large", s_large);
        _vault.Script.Quota = null;

        await _anna.DoAsync(["put", Certs]);

        Assert.Equal("small\n", (await _anna.SayAsync(["get", "certs/small"])).Output);
    }

    /// <summary>A Change for each file would make the time grow with the square of their number.</summary>
    [Fact]
    public async Task Put_SmallFiles_ShareOneChange()
    {
        await PutBirthAsync();
        string[] files = [.. Enumerable.Range(0, 5).Select(number => Write($"certs/{number}", "a"))];
        int before = _vault.Script.AppliedChanges;

        await _anna.DoAsync(["put", .. files]);

        Assert.Equal(before + 1, _vault.Script.AppliedChanges);
    }

    [Fact]
    public async Task Get_AFolderWithADamagedItem_WritesTheRestAndSaysSo()
    {
        await _anna.DoAsync("put", Write("small", "small"), Write("large", s_large), "--folder", "prod");
        _vault.Script.Read = (_, content) => content.Length > s_large.Length ? new byte[content.Length] : content;

        Assert.Equal(ExitCode.Partial, (await _anna.SayAsync(["get", "prod/", "--out", _anna.Folder["out"]])).Status);

        Assert.Equal(["MISSING.txt", "small"], Read("out").Select(file => file.Split('=')[0]));
    }

    private static IEnumerable<string?> Missing(string output) =>
        JsonElement.Parse(output).GetProperty("missing").EnumerateArray().Select(path => Path.GetFileName(path.GetString()));

    private string Write(string name, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(_anna.Folder[name])!);
        return _anna.Folder.Write(name, text);
    }

    private string[] Read(string folder) =>
        [
            .. Directory
                .GetFiles(_anna.Folder[folder], "*", SearchOption.AllDirectories)
                .Select(file => $"{Path.GetRelativePath(_anna.Folder[folder], file)}={File.ReadAllText(file)}")
                .Order(StringComparer.Ordinal),
        ];

    private async Task AssertRefusedAsync(int expected, string cause, params string[] arguments)
    {
        long uploaded = _vault.Script.Uploaded;
        (int status, _, string messages) = await _anna.SayAsync(arguments);
        Assert.Contains(cause, messages, StringComparison.Ordinal);
        Assert.Equal((expected, uploaded), (status, _vault.Script.Uploaded));
    }
}
