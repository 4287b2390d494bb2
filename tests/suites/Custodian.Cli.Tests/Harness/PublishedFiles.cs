using System.Text.Json.Nodes;
using Custodian.Client.Tests.Log;

namespace Custodian.Cli.Tests.Harness;

/// <summary>The vault's file and the log keys, as operators publish them beside a set file.</summary>
internal static class PublishedFiles
{
    internal const string Vault = """{ "vault_id": "vault.acme", "address": "https://127.0.0.1:9" }""";

    internal static string[] Names { get; } = ["log-keys.json", "vault.json", "vault-keys.json"];

    /// <summary>Writes all three, with new keys.</summary>
    internal static void Write(TemporaryFolder folder)
    {
        folder.Write("log-keys.json", NewKeys("node-1", "node-2", "node-3", "node-4", "node-5"));
        folder.Write("vault.json", Vault);
        folder.Write("vault-keys.json", NewKeys("vault.acme"));
    }

    /// <summary>The text of a file with new keys, one line for each log.</summary>
    internal static string NewKeys(params string[] logs) =>
        string.Concat(
            logs.Select(name =>
            {
                using SigningNode node = new(name);
                return SigningNode.KeysOf(node) + "\n";
            })
        );

    /// <summary>The fingerprint that an operator gets for a set file and the files beside it.</summary>
    internal static async Task<string> FingerprintAsync(string setFile)
    {
        using Console console = new();
        Assert.True(await console.RunAsync("set", "fingerprint", setFile, "--json") == ExitCode.Done, console.Output);
        return (string)JsonNode.Parse(console.Output)!["fingerprint"]!;
    }
}
