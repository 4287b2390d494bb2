using System.Runtime.Versioning;
using System.Text.Json.Nodes;

namespace Custodian.Cli.Tests.Commands.Vault.Requests;

/// <summary>Tests where <c>custody vault receipt verify</c> finds the keys of the vault's log.</summary>
[UnsupportedOSPlatform("windows")]
public sealed class ReceiptKeysTests
{
    [Fact]
    public async Task Verify_AfterASetupWithTheVaultsKeys_NeedsNoOption()
    {
        using CustodyAtHome home = new();
        JsonNode vectors = JsonNode.Parse(Repository.Read("docs/spec/vectors/consent.json"))!;
        home.Folder.Write("vault.json", PublishedFiles.Vault.Replace("vault.acme", (string?)vectors["vault"], StringComparison.Ordinal));
        home.Folder.Write("vault-keys.json", vectors["log_keys"]!.ToJsonString());
        string receipt = home.Folder.Write("receipt.json", vectors["receipt"]!.ToJsonString());
        Assert.False(await IsConfirmedAsync());

        await home.RunAsync(["setup", home.SetFile, "--fingerprint", await PublishedFiles.FingerprintAsync(home.SetFile)]);
        Assert.True(await IsConfirmedAsync());

        async Task<bool> IsConfirmedAsync() =>
            (bool)JsonNode.Parse((await home.RunAsync(["vault", "receipt", "verify", receipt, "--json"])).Output)!["signature_checked"]!;
    }
}
