using System.Text.Json.Nodes;
using Custodian.Node.Host;
using Custodian.Server.Settings;

namespace Custodian.Node.Tests.Host;

/// <summary>The settings of a node with the files that they name. They can be loaded.</summary>
internal sealed class SettingsFolder : IDisposable
{
    private const string Jwks =
        """{"keys":[{"kty":"EC","crv":"P-256","kid":"a","x":"axfR8uEsQkf4vOblY6RA8ncDfYEt6zOg9KE5RdiYwpY","y":"T-NC4v4af5uO5-tKfA-eFivOM1drMV7Oy7ZAaDe_UfU"}]}""";

    internal string Path { get; } = Directory.CreateTempSubdirectory("custodian-settings-").FullName;

    internal SettingsFolder()
    {
        foreach (string name in (string[])["tls.pem", "tls.key", "module.so"])
        {
            File.WriteAllText(System.IO.Path.Combine(Path, name), "");
        }

        File.WriteAllText(System.IO.Path.Combine(Path, "jwks.json"), Jwks);
        var json = new JsonObject
        {
            ["node_id"] = "node-1",
            ["sets"] = new JsonArray("acme"),
            ["listen"] = "127.0.0.1:0",
            ["data"] = "data",
            ["tls"] = new JsonObject { ["certificate"] = "tls.pem", ["key"] = "tls.key" },
            ["hsm"] = new JsonObject { ["module"] = "module.so", ["token"] = "custodian" },
            ["issuers"] = new JsonArray(new JsonObject { ["issuer"] = "https://login.example", ["jwks_file"] = "jwks.json" }),
        };
        File.WriteAllText(System.IO.Path.Combine(Path, "node.json"), json.ToJsonString());
    }

    /// <summary>Writes a file beside the settings that only its owner can read.</summary>
    internal void WriteSecret(string name, string text)
    {
        File.WriteAllText(System.IO.Path.Combine(Path, name), text);
        File.SetUnixFileMode(System.IO.Path.Combine(Path, name), UnixFileMode.UserRead | UnixFileMode.UserWrite);
    }

    internal NodeConfiguration Load(params string[] overrides)
    {
        LoadedConfiguration<NodeConfiguration> loaded = Read(overrides);
        Assert.Empty(loaded.Mistakes);
        return loaded.Configuration!;
    }

    /// <summary>The mistakes because of which these settings cannot be used.</summary>
    internal IReadOnlyList<SettingMistake> Mistakes(params string[] overrides)
    {
        LoadedConfiguration<NodeConfiguration> loaded = Read(overrides);
        Assert.Null(loaded.Configuration);
        return loaded.Mistakes;
    }

    /// <summary>The warnings about settings that can be used.</summary>
    internal IReadOnlyList<SettingMistake> Warnings(params string[] overrides)
    {
        LoadedConfiguration<NodeConfiguration> loaded = Read(overrides);
        Assert.Empty(loaded.Mistakes);
        return loaded.Warnings;
    }

    public void Dispose() => Directory.Delete(Path, recursive: true);

    private LoadedConfiguration<NodeConfiguration> Read(string[] overrides) =>
        ConfigurationLoader.Load(System.IO.Path.Combine(Path, "node.json"), overrides, NodeConfiguration.Read);
}
