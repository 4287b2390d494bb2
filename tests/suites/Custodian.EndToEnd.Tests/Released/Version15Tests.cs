using System.Globalization;
using static Custodian.EndToEnd.Tests.Released.Release;

namespace Custodian.EndToEnd.Tests.Released;

/// <summary>Data that version 1.5 (commit c9ee7337) stored. Every later version must open it. README.md describes the data.</summary>
[Trait("Stage", "endtoend-rest")]
public sealed class Version15Tests : IAsyncLifetime
{
    private const string BackedUp = "node-1.eu-west";
    private const string Restored = "node-2.us-east";
    private const string AnnasSecret = "five other words make sense";
    private const string PassportSha256 = "f956bc246092e92aede22cbda5908709d51b9d404749071a776313ff107cb737";

    private static readonly string[] NodeBackups = ["2027-01-02T032237.517Z-bc8b28a3", "2027-01-02T032303.883Z-bc8b28a3"];
    private static readonly string[] VaultBackups = ["2027-01-02T032238.799Z-63715b34", "2027-01-02T032304.667Z-63715b34"];

    private readonly Release _release = CopyOf("c9ee7337", new DateTimeOffset(2027, 1, 2, 4, 0, 0, TimeSpan.Zero));

    public ValueTask InitializeAsync()
    {
        _release.Update(_release["next.json"]);
        _release.UpdateSetup("anna");
        File.CreateSymbolicLink(_release["backups/node-1/newest"], NodeBackups[1]);
        Directory.CreateSymbolicLink(_release["backups/vault/newest"], VaultBackups[1]);

        // A vault's backup recognises a content that it has checked by the time of its file, and Git keeps no times.
        foreach (string[] line in File.ReadLines(_release["backups/times.txt"]).Select(line => line.Split(' ')))
        {
            File.SetLastWriteTimeUtc(_release[line[1]], DateTime.UnixEpoch.AddSeconds(long.Parse(line[0], CultureInfo.InvariantCulture)));
        }

        return ValueTask.CompletedTask;
    }

    public async ValueTask DisposeAsync() => await _release.DisposeAsync();

    /// <summary>Only nodes 1 and 2 run, so each key needs the restored node.</summary>
    [FakeClockFact]
    public async Task Servers_OfVersion15WithARestoredNode_GiveBackKeysAttemptsAndAHybridShare()
    {
        await StartServersAsync();

        int[] before = await AttemptsLeftAsync();
        await _release.AssertRecoversAsync("anna", AnnasSecret, "reference.pem");
        await _release.AssertRecoversAsync("clara", "harbour thistle marble fiddle oak", "clara.key");
        int[] after = await AttemptsLeftAsync();
        ProcessOutcome shared = await _release.AsSetUpAsync("anna", "anna", ["vault", "get", "--from", "Ben"]);

        Assert.Equal(
            [
                [10, 1],
                [10, 10],
            ],
            [before, after]
        );
        Assert.Equal("3 Mill Lane", Expect.Success(shared).Output.TrimEnd());
        await _release.StopAsync();
    }

    /// <summary>The nodes have installed next.json, so the device needs no fingerprint for node 4.</summary>
    [FakeClockFact]
    public async Task Setup_OnADeviceOfVersion15_LetsItsConfirmedSetVoteForTheNextOne()
    {
        await StartServersAsync();
        File.Copy(_release["next.json"], _release["custodians.json"], overwrite: true);

        JsonNode setup = Json(await _release.OfflineAsync("anna", ["setup", "--json"]));

        Assert.Equal(3, setup["custodians"]!.AsArray().Count);
        Assert.Empty(setup["unconfirmed"]!.AsArray());
        await _release.StopAsync();
    }

    [FakeClockFact]
    public async Task Backups_OfVersion15OnNewMachines_GiveBackTheKeyAndTheItem()
    {
        _release.Reconfigure(BackedUp, Patient.ApplyToNode);
        await _release.AtNodeAsync(BackedUp, "verify", "--file", _release[$"backups/node-1/{NodeBackups[0]}"]);
        Expect.Success(await _release.AtVaultAsync("verify", "--folder", _release[$"backups/vault/{VaultBackups[0]}"]));
        Directory.Delete(_release[$"nodes/{BackedUp}/data"], recursive: true);
        Directory.Move(_release["vault/data"], _release["lost"]);

        string[] accept = ["--accept", "attempts made since 2027-01-02T03:22:22Z are forgotten"];
        await _release.AtNodeAsync(BackedUp, ["restore", "--from", _release["backups/node-1/newest"], .. accept]);
        Expect.Success(await _release.AtVaultAsync("restore", "--from", _release["backups/vault/newest"]));
        File.Copy(_release["lost/log.key"], _release["vault/data/log.key"], overwrite: true);
        await StartServersAsync("the database was restored from a copy");

        await _release.AssertRecoversAsync("anna", AnnasSecret, "reference.pem");
        Expect.Success(await _release.CustodyVaultAsync("new-anna", "anna", "anna.back", ["export", _release["export"]]));

        Assert.Contains(PassportSha256, Directory.GetFiles(_release["export"], "*", SearchOption.AllDirectories).Select(_release.Sha256Of));
        await _release.StopAsync();
    }

    [FakeClockFact]
    public async Task Backup_IntoTheSeriesOfVersion15_ReplacesTheOlderOneAndCopiesNoContentAgain()
    {
        await StartServersAsync();

        await _release.AtNodeAsync(BackedUp, "backup", "--to", _release["backups/node-1"], "--keep", "2");
        JsonNode made = Json(await _release.AtVaultAsync("backup", "--to", _release["backups/vault"], "--keep", "2", "--json"));

        AssertKeepsOnlyNewestAnd(NodeBackups[1], "backups/node-1");
        AssertKeepsOnlyNewestAnd(VaultBackups[1], "backups/vault");
        Assert.Equal((3, 0), ((int)made["contents"]!, (int)made["copied"]!));
        await _release.StopAsync();
    }

    [FakeClockFact]
    public async Task Deployment_OfVersion15_KeepsFingerprintAndContact()
    {
        string current = _release["deployment/out/current"];

        Assert.Equal("1APM-0Y29-F8ZP-VYDJ-1VE2", await _release.MakeDeploymentAsync("1"));
        Assert.Contains("help@app.example", await File.ReadAllTextAsync($"{current}/site/public/settings.json"), StringComparison.Ordinal);
    }

    private async Task StartServersAsync(params string[] warnings)
    {
        _release.Expected = [WitnessedNodes.Uncosigned, .. warnings];
        await Task.WhenAll(_release.StartNodesAsync(), _release.StartVaultAsync());
        await _release.UntilReadyAsync();
    }

    private async Task<int[]> AttemptsLeftAsync()
    {
        JsonNode nodes = Json(await _release.AsSetUpAsync("anna", "anna", ["status", "--json"]))["nodes"]!;
        return [.. new[] { BackedUp, Restored }.Select(node => (int)nodes[node]!["records"]![0]!["attempts_left"]!)];
    }

    private void AssertKeepsOnlyNewestAnd(string former, string series)
    {
        string? newest = new FileInfo(_release[$"{series}/newest"]).LinkTarget;
        IEnumerable<string?> kept = Directory.GetFileSystemEntries(_release[series], "2*").Select(Path.GetFileName);

        Assert.Equal([former, newest], kept.Order(StringComparer.Ordinal));
    }
}
