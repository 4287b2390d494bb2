using Custodian.Vault.Service.Contents;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Contents;

/// <summary>Whole contents in the data folder.</summary>
public sealed class ContentFolderTests : WholeContentsContract
{
    public ContentFolderTests()
    {
        var folder = new ContentFolder(_folder["data"]);
        folder.Make();
        Whole = folder;
    }

    private protected override IWholeContents Whole { get; }

    [Fact]
    [Trait("Stage", "vault")]
    public async Task Serve_WithoutABucket_DoesNotLoadAmazonsSdk()
    {
        using var folder = new VaultFolder(isShared: false);
        Assert.Equal(0, await folder.RunAsync("init"));
        await using VaultProcess vault = await VaultProcess.StartAsync(folder);
        Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
        await anna.ReadAsync((await anna.PutAsync(_content)).Attribute);

        string loaded = await File.ReadAllTextAsync($"/proc/{vault.Id}/maps");

        Assert.Contains("Custodian.Server.dll", loaded, StringComparison.Ordinal);
        Assert.DoesNotContain("AWSSDK", loaded, StringComparison.Ordinal);
    }
}
