using static Custodian.EndToEnd.Tests.Released.Release;

namespace Custodian.EndToEnd.Tests.Released;

/// <summary>Data that the programs of commit 2869117e stored. Every later version must open it. README.md describes the data.</summary>
public sealed class FifthReleaseTests : IAsyncLifetime
{
    private const string OnTpm = "node-3.ap-south";
    private const string PassportSha256 = "5b965eb582d083ba4db4db042659ac776253e938d31644b5f81cefc2d42b064c";

    private readonly Release _release = CopyOf("2869117e", new DateTimeOffset(2026, 12, 31, 20, 0, 0, TimeSpan.Zero));

    public ValueTask InitializeAsync()
    {
        File.Copy(_release["deployment/out/3/servers.json"], _release["servers.json"]);
        _release.Update(_release["servers.json"]);
        _release.UpdateSetup("anna");
        return ValueTask.CompletedTask;
    }

    public async ValueTask DisposeAsync() => await _release.DisposeAsync();

    /// <summary>Without nodes 1 and 5, Ben's key needs the TPM and the retired node. The sheet needs the TPM and node 4.</summary>
    [FakeClockFact]
    [Trait("Stage", "endtoend-rest")]
    public async Task Servers_OfTheFifthReleaseWithTheSavedTpm_GiveBackAKeyThatWasNeverRenewedAndOpenTheSheet()
    {
        using Swtpm tpm = await _release.StartTpmAsync(OnTpm, _release[$"nodes/{OnTpm}/swtpm/tpm2-00.permall"]);
        await StartServersAsync();

        await _release.AssertRecoversAsync("ben", "harbour thistle marble fiddle", "ben.pem");
        JsonNode list = Json(await _release.AsSetUpAsync("anna", "anna", ["sheet", "list", "--json"]));
        string[] claim = ["sheet", "claim", _release["by-sheet"], "--code-file", _release["sheet.txt"], "--vault", _release["vault.json"]];
        JsonNode claimed = Json(await _release.CustodyAsync("holder", "anna", [.. claim, "--json"]));
        string address = Expect.Success(await _release.AsSetUpAsync("anna", "anna", ["vault", "get", "Address"])).Output;

        JsonNode sheet = Assert.Single(list["sheets"]!.AsArray())!;
        Assert.Equal((1, "Für Erik", true), ((int)sheet["number"]!, (string)sheet["label"]!, (bool)sheet["holds_key"]!));
        Assert.Equal((1, true), ((int)claimed["number"]!, (bool)claimed["may_become_root"]!));
        Assert.Equal(_release.Sha256Of("reference.pem"), _release.Sha256Of("by-sheet/private.pem"));
        Assert.Equal("2 Low Road", address.TrimEnd());
        await _release.StopAsync();
    }

    /// <summary>Only nodes 3 and 4 run, so Anna's key needs the restored node. The vault's backup is older than that key.</summary>
    [FakeClockFact]
    [Trait("Stage", "endtoend-rest")]
    public async Task Backups_OfTheFifthReleaseOnAnEmptyTpm_GiveBackTheNewKeyWhichOnlyReadsTheOlderVault()
    {
        using Swtpm tpm = await _release.StartTpmAsync(OnTpm, state: null);
        Directory.Delete(_release["nodes/node-2.us-east"], recursive: true);
        await RestoreNodeAsync();
        await RestoreVaultAsync();
        await StartServersAsync("the database was restored from a copy");
        Task<ProcessOutcome> VaultAsync(params string[] command) => _release.CustodyVaultAsync("new-anna", "anna", "anna.back", command);

        await _release.AssertRecoversAsync("anna", "five other words make sense", "reference.pem");
        Expect.Success(await VaultAsync("get", "Passport", "--out", _release["passport"]));
        ProcessOutcome change = await VaultAsync("put", "--name", "New", "--text", "new", "--json");

        Assert.Equal(PassportSha256, _release.Sha256Of("passport"));
        Assert.Equal("root_is_changing", (string?)JsonNode.Parse(change.Output)!["error"]);
        await _release.StopAsync();
    }

    [FakeClockFact]
    public async Task Deployment_OfTheFifthRelease_KeepsFingerprintFormerAddressAndExtensionId()
    {
        string current = _release["deployment/out/current"];

        Assert.Equal("25M9-WH1W-DG04-4YJN-TWJS", await _release.MakeDeploymentAsync("3"));
        Assert.Contains("server_name old.example;", await File.ReadAllTextAsync($"{current}/server.conf"), StringComparison.Ordinal);
        Assert.Matches(@"""extension_id"": *""old\.example""", await File.ReadAllTextAsync($"{current}/published/app.json"));
    }

    private async Task StartServersAsync(params string[] warnings)
    {
        _release.Expected = [WitnessedNodes.Uncosigned, .. warnings];
        await Task.WhenAll(_release.StartNodesAsync(), _release.StartVaultAsync());
        await _release.UntilReadyAsync();
    }

    /// <summary>As on a new machine, the node has its settings, but no data and no PIN.</summary>
    private async Task RestoreNodeAsync()
    {
        Directory.Delete(_release[$"nodes/{OnTpm}/data"], recursive: true);
        File.Delete(_release[$"nodes/{OnTpm}/pin"]);
        _release.Reconfigure(OnTpm, Patient.ApplyToNode);
        string[] import = ["keys", "import", "--clone", _release["backups/tpm-clone-5409cf0c-2-7582aa.json"]];
        string[] accept = ["--accept", "attempts made since 2026-12-31T19:22:12Z are forgotten"];

        Expect.Success(await _release.AtNodeWithInputAsync(OnTpm, await File.ReadAllTextAsync(_release["backups/passphrase.txt"]), import));
        Expect.Success(await _release.AtNodeWithInputAsync(OnTpm, "", ["restore", "--from", _release["backups/node-3.db"], .. accept]));
    }

    /// <summary>A backup lacks the key of the log, so the operator keeps a copy.</summary>
    private async Task RestoreVaultAsync()
    {
        Directory.Move(_release["vault/data"], _release["lost"]);
        Expect.Success(await _release.AtVaultAsync("restore", "--from", _release["backups/vault"]));
        File.Copy(_release["lost/log.key"], _release["vault/data/log.key"], overwrite: true);
    }
}
