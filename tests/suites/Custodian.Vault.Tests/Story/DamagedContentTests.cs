using System.Text.Json;
using Custodian.Client.Tests.Cli;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Story;

/// <summary>The disk of the real service has damaged a content.</summary>
public sealed class DamagedContentTests
{
    [Fact]
    public async Task Export_WithContentsThatAreChangedAndCut_WritesTheRestAndNamesThem()
    {
        using VaultFolder folder = new();
        await using ServedVault vault = await ServedVault.StartAsync(folder);
        using CustodyWithVault anna = new(vault.OptionsFor("anna"), "anna");
        await File.WriteAllBytesAsync(await PutAsync("Changed", 10_000), new byte[Content.SizeOf(10_000)]);
        await File.WriteAllBytesAsync(await PutAsync("Cut", 20_000), new byte[100]);
        await PutAsync("Whole", 30_000);

        (int status, string output, _) = await anna.SayAsync(["export", anna.Folder["export"], "--json"]);

        JsonElement failure = JsonElement.Parse(output);
        Assert.NotEqual(0, status);
        Assert.True(failure.GetProperty("rest_is_written").GetBoolean());
        Assert.Matches("Changed, version 1 .*; Cut, version 1 ", failure.GetProperty("message").GetString());
        (string changed, string cut) = ((await anna.SayAsync(["get", "Changed"])).Messages, (await anna.SayAsync(["get", "Cut"])).Messages);
        Assert.Contains("this item is damaged in the vault", changed, StringComparison.Ordinal);
        Assert.DoesNotMatch("reset|--restored", output + changed + cut);
        Assert.Equal(30_000, new FileInfo(Assert.Single(Directory.GetFiles(anna.Folder["export/attributes"]))).Length);
        vault.TakeErrors();

        async Task<string> PutAsync(string name, int length)
        {
            await anna.DoAsync("put", anna.Folder.Write(name, new string('x', length)));
            return Directory
                .GetFiles(folder.Data, "*", SearchOption.AllDirectories)
                .Single(file => new FileInfo(file).Length == Content.SizeOf(length));
        }
    }
}
