namespace Custodian.Cli.Tests.Commands.Enrolment;

/// <summary>Commands that replace a private key: in a file, or at the custodians of a person who may have a vault.</summary>
public sealed class FormerKeyTests : IAsyncLifetime
{
    private const string Key = "ThePrivateKeyOf32BytesOrMore0123456789\n";

    /// <summary>The longest name that a file can have, so that none with a number can be beside it. Root, too, cannot write one.</summary>
    private static readonly string s_longestName = new('n', 255);

    private LoggedInDevice _device = null!;

    private TemporaryFolder Folder => _device.Folder;

    public async ValueTask InitializeAsync()
    {
        _device = await LoggedInDevice.StartAsync();
        await _device.DoAsync("secret\n", "enroll", Folder.Write("key.pem", Key));
    }

    public async ValueTask DisposeAsync() => await _device.DisposeAsync();

    /// <summary>It may be a new key that nobody else has yet.</summary>
    [Fact]
    public async Task Recover_ForceOverAnotherKey_KeepsThatOneBesideIt()
    {
        string file = Folder.Write("back.pem", "a new key, nowhere else\n");

        string first = await _device.DoAsync("secret\n", "recover", file, "--force");
        string again = await _device.DoAsync("secret\n", "recover", file, "--force");

        Assert.Contains("back.pem.2 now", first, StringComparison.Ordinal);
        Assert.DoesNotContain("back.pem.2", again, StringComparison.Ordinal);
        Assert.Equal(Key, await File.ReadAllTextAsync(file));
        Assert.Equal("a new key, nowhere else\n", await File.ReadAllTextAsync($"{file}.2"));
        Assert.Equal(["back.pem", "back.pem.2", "key.pem", "state"], Folder.Names());
    }

    [Fact]
    public async Task Recover_ForceAndTheWritingFails_LeavesTheFormerFile()
    {
        string file = Folder.Write("back.pem", "a new key, nowhere else\n");
        foreach (ScriptedNode node in _device.Custodians.Set.Nodes)
        {
            node.Script.Before = (_, _) =>
            {
                Array.ForEach(Directory.GetFiles(Folder.Path, "*.part"), File.Delete);
                return Task.CompletedTask;
            };
        }

        var failed = await _device.RunAsync("secret\n", ["recover", file, "--force"]);

        Assert.Equal(ExitCode.Output, failed.Status);
        Assert.Equal("a new key, nowhere else\n", await File.ReadAllTextAsync(file));
    }

    [Fact]
    public async Task Recover_OwnerKeyTakesTheNextNumber_KeepsTheFormerKeyUnderAnother()
    {
        string file = Folder.Write("back.pem", "a new key, nowhere else\n");

        await _device.DoAsync("secret\n", "recover", file, "--force", "--owner-key", $"{file}.2");

        Assert.Equal("a new key, nowhere else\n", await File.ReadAllTextAsync($"{file}.3"));
    }

    /// <summary>As after <c>sudo custody vault list</c>.</summary>
    [Fact]
    public async Task AVaultsFileCannotBeRead_WarnsOfNothingAndLetsNoOtherKeyTakeThePlaceOfItsKey()
    {
        string vaults = Directory.CreateDirectory(Folder["state/custody/vaults"]).FullName;
        using FileStream locked = new(
            Path.Combine(vaults, "acme-vault.0123456789abcdef"),
            FileMode.CreateNew,
            FileAccess.Write,
            FileShare.None
        );
        locked.Write("not to be read"u8);
        locked.Flush();

        string said = await _device.DoAsync("secret\n", "recover", Folder["back.pem"], "--owner-key", Folder["owner.key"]);
        string[] change = ["change-secret", "--owner-key", Folder["owner.key"], "--key", Folder.Write("new.pem", "the new key\n")];
        var refused = await _device.RunAsync("another\n", change);

        Assert.DoesNotContain("acme-vault", said, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Conflict, refused.Status);
        Assert.Contains("acme-vault", refused.Messages, StringComparison.Ordinal);
        await _device.DoAsync("another\n", [.. change, "--without-vault", "--replace-key"]);
    }

    [Fact]
    public async Task ChangeSecret_Fails_NamesTheFileWithTheFormerKey()
    {
        string next = Folder.Write("new.pem", "the new key\n");
        await _device.Custodians.Set.Nodes[4].StopAsync();

        var failed = await _device.RunAsync("secret\nanother\n", ["change-secret", "--key", next]);

        Assert.Equal(ExitCode.TooFewNodes, failed.Status);
        Assert.Contains($"your former key is also in {next}.2", failed.Messages, StringComparison.Ordinal);
        Assert.Equal(Key, await File.ReadAllTextAsync($"{next}.2"));
    }

    [Fact]
    public async Task ChangeSecret_NoPlaceForTheFormerKey_IsRefused()
    {
        string next = Folder.Write(s_longestName, "the new key\n");

        var refused = await _device.RunAsync("secret\nanother\n", ["change-secret", "--key", next]);

        Assert.Equal(ExitCode.Output, refused.Status);
        Assert.Contains(
            "nothing was changed: your former key cannot be kept beside the new one",
            refused.Messages,
            StringComparison.Ordinal
        );
        await _device.DoAsync("secret\n", "recover", Folder["back.pem"]);
        Assert.Equal(Key, await File.ReadAllTextAsync(Folder["back.pem"]));
    }
}
