using System.Text.Json;
using Custodian.Vault;

namespace Custodian.Cli.Tests.Commands.Vault.Items;

/// <summary>Names that several items have or nearly have, such as after two devices stored one name at the same time.</summary>
public sealed class VaultSameNamesTests : CustodyVaultTests
{
    [Fact]
    public async Task Put_SeveralItemsHaveTheName_NeedsTheId()
    {
        await StoreAsAppAsync("Contract", "Contract");

        (int ofScript, _, string warning) = await _anna.SayAsync(["put", "-", "--name", "Contract"], "a new version");
        using PseudoTerminal terminal = new();
        _anna.TerminalPath = terminal.Path;
        (int ofPerson, _, string refusal) = await _anna.SayAsync(["put", "-", "--name", "Contract"], "a new version");
        string id = (await _anna.DoAsync("list")).GetProperty("items")[0].GetProperty("id").GetString()!;
        (int byId, _, _) = await _anna.SayAsync(["put", "-", $"--name={id}"], "a new version");

        Assert.Equal((12, 12, 0), (ofScript, ofPerson, byId));
        Assert.Contains("2 items are called Contract", warning, StringComparison.Ordinal);
        Assert.Contains(id, refusal, StringComparison.Ordinal);
        Assert.Equal(1, (await _anna.DoAsync("list")).GetProperty("old_versions").GetArrayLength());
    }

    [Theory]
    [InlineData("API_KEY", "api_key")]
    [InlineData("prod/db", "PROD/db")]
    [InlineData("my key", "my  key\u200B")]
    public async Task Put_InAnotherSpelling_IsRefusedAlsoWithTheWaiver(string first, string second)
    {
        await _anna.DoAsync("put", "--name", first, "--text", "first");

        (int status, _, string messages) = await _anna.SayAsync(["put", "-", "--name", second, "--allow", "near_match"], "second");

        Assert.Equal(ExitCode.Conflict, status);
        Assert.Contains($"is spelled {first} in your vault", messages, StringComparison.Ordinal);
        Assert.Equal("first", await ReadAsync(second));
    }

    [Theory]
    [InlineData("--name", "/password")]
    [InlineData("--name", "password", "--folder", "/")]
    [InlineData("--name", "password", "--allow", "near_match")]
    public async Task Put_ABareNameThatAFolderHas_LeavesThatItemAlone(params string[] exact)
    {
        await _anna.DoAsync("put", "--name", "prod/password", "--text", "PROD");

        Assert.Equal(ExitCode.Conflict, (await _anna.SayAsync(["put", "-", "--name", "password"], "TEST")).Status);
        await _anna.DoAsync(["put", "--text", "TEST", .. exact]);

        Assert.Equal(("PROD", "TEST"), (await ReadAsync("prod/password"), await ReadAsync("password")));
    }

    [Fact]
    public async Task Put_ThePathOfAnItemWithASlashInItsName_IsRefusedUntilThatIsRenamed()
    {
        await StoreAsAppAsync("prod/db");
        Assert.Equal("prod/db", await ReadAsync("prod/db"));
        Assert.Equal(ExitCode.Conflict, (await _anna.SayAsync(["put", "-", "--name", "prod/db"], "new")).Status);

        await _anna.DoAsync("rename", "prod/db", "prod/db");
        JsonElement stored = await _anna.DoAsync("put", "--name", "db", "--folder", "prod", "--text", "new");

        Assert.Equal((2, "prod"), (stored.GetProperty("version").GetInt32(), stored.GetProperty("folder").GetString()));
    }

    /// <summary>The first device has checked the name, and waits at its prompt while the second one stores.</summary>
    [Theory]
    [InlineData("shared")]
    [InlineData("prod/shared")]
    public async Task Put_AnotherDeviceTakesTheNameMeanwhile_GetsANumberAndSaysSo(string name)
    {
        using PseudoTerminal terminal = new();
        using CustodyWithVault laptop = new(_vault.OptionsFor("anna"), "anna");
        (_anna.TerminalPath, _anna.IsInputTyped) = (terminal.Path, true);
        Task<(int Status, string Output, string Messages)> later = _anna.SayAsync(["put", "-", "--name", name]);
        await terminal.SeeAsync("(not shown): ");

        await laptop.DoAsync("put", "--name", name, "--text", "earlier");
        terminal.Type("later\n");
        await terminal.SeeAsync("once more: ");
        terminal.Type("later\n");

        (int status, string output, string messages) = await later;
        Assert.Equal((ExitCode.Partial, $"{name} (2) is in your vault (5 bytes)\n"), (status, output));
        Assert.Contains("another item has taken the name", messages, StringComparison.Ordinal);
        Assert.Equal(("earlier", "later"), (await ReadAsync(name), await ReadAsync($"{name} (2)")));
    }

    [Fact]
    public async Task Resume_OfAnUploadForAFolder_ArrivesThereBesideANamesakeAtTheTop()
    {
        await _anna.DoAsync("put", "--name", "db", "--text", "TOP");
        _vault.Script.RefuseUploads.Enqueue(RefusalReason.InvalidRequest);
        Assert.Equal(ExitCode.Failed, (await _anna.SayAsync(["put", "-", "--name", "prod/db"], "PROD")).Status);

        await _anna.DoAsync("resume");

        Assert.Equal(("TOP", "PROD"), (await ReadAsync("db"), await ReadAsync("prod/db")));
    }

    /// <summary>Only the id tells two items of one name apart, and one id in 64 begins so.</summary>
    [Fact]
    public async Task Get_IdBeginsWithAHyphen_IsLookedFor() =>
        Assert.Equal(7, (await _anna.SayAsync(["get", "-xAAAAAAAAAAAAAAAAAAAA"])).Status);

    private async Task<string?> ReadAsync(string name) => (await _anna.DoAsync("get", name)).GetProperty("text").GetString();

    /// <summary>The SDK takes any name. Each item holds its own name.</summary>
    private async Task StoreAsAppAsync(params string[] names)
    {
        byte[] root = await File.ReadAllBytesAsync(_anna.Folder["root.key"]);
        using VaultClient app = await VaultClient.OpenAsync(root, _vault.OptionsFor("anna"));
        foreach (string name in names)
        {
            await app.PutAsync(new MemoryStream(Encoding.UTF8.GetBytes(name)), new VaultCard(name));
        }
    }
}
