using System.Text.Json.Nodes;
using Custodian.Node.Host;

namespace Custodian.Node.Tests.Host;

/// <summary>The settings and files of a node with a SoftHSM token, and its <c>custodian</c> commands.</summary>
internal sealed class NodeOnDisk : IDisposable
{
    private readonly SettingsFolder _settings = new();
    private readonly bool _isShared;

    /// <param name="isShared">Whether the database is PostgreSQL in every pass.</param>
    internal NodeOnDisk(bool isShared = false)
    {
        _isShared = isShared || TestDatabase.IsPostgres;
        File.WriteAllText(this["pin"], "user-pin-1234");
        File.SetUnixFileMode(this["pin"], UnixFileMode.UserRead | UnixFileMode.UserWrite);
        JsonNode settings = JsonNode.Parse(File.ReadAllText(this["node.json"]))!;
        settings["hsm"] = new JsonObject
        {
            ["module"] = SoftHsmDirectory.ModulePath,
            ["token"] = SoftHsmToken.Label,
            ["pin_file"] = "pin",
            ["sessions"] = 2,
        };
        File.WriteAllText(this["node.json"], settings.ToJsonString());
    }

    internal SoftHsmToken Token { get; } = new();

    internal DatabaseOptions Database => _isShared ? InFile.OnPostgres() : InFile;

    private DatabaseOptions InFile => Patient.Store(this["data/custodian.db"]);

    private string[] DatabaseSettings => _isShared ? TestDatabase.Settings(this["data"]) : [];

    /// <summary>The path of a file in the settings folder.</summary>
    internal string this[string name] => Path.Combine(_settings.Path, name);

    internal Task<(int Status, string Said)> RunAsync(params string[] command) =>
        CommandRun.RunAsync([.. command, "--config", this["node.json"], .. DatabaseSettings.SelectMany(s => (string[])["--override", s])]);

    /// <summary>The settings as a command reads them.</summary>
    internal NodeConfiguration Load(params string[] overrides) => _settings.Load([.. DatabaseSettings, .. overrides]);

    public void Dispose()
    {
        _settings.Dispose();
        Token.Dispose();
    }
}
