using Custodian.Client;
using Custodian.Vault;
using static Custodian.EndToEnd.Tests.Released.Release;

namespace Custodian.EndToEnd.Tests.Released;

/// <summary>Data that version 1.6 (commit 59babfa1) stored. Every later version must open it. README.md describes the data.</summary>
[Trait("Stage", "endtoend-rest")]
public sealed class Version16Tests : IAsyncLifetime
{
    private const string Throttling = "node-3";
    private const string NewSecret = "harbour thistle marble fiddle oak";

    /// <summary>Anna's next attempt is due, her throttle is still in force, and every backup is overdue.</summary>
    private static readonly DateTimeOffset Now = new(2026, 12, 3, 12, 0, 0, TimeSpan.Zero);

    private readonly Release _release = CopyOf("59babfa1", Now);

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync() => await _release.DisposeAsync();

    /// <summary>Nodes 1 and 2 were restored, so the key needs at least one of them.</summary>
    [FakeClockFact]
    public async Task Recover_AtRestoredNodesOfVersion16AfterWrongSecrets_GivesBackKeyAndAttempts()
    {
        await StartNodesAsync();

        int[] before = await AttemptsLeftAsync();
        await _release.AssertRecoversAsync("anna", "five other words make sense", "reference.pem");
        int[] after = await AttemptsLeftAsync();

        Assert.Equal([1, 1, 8], before);
        Assert.Equal([10, 10, 10], after);
        await _release.StopAsync();
    }

    [FakeClockFact]
    public async Task Status_WithTheBackupLimitOfVersion16_FailsUntilTheNodeHasASoundBackup()
    {
        await StartNodesAsync();

        ProcessOutcome overdue = await _release.AtNodeWithInputAsync(Throttling, "", ["status"]);
        await _release.AtNodeAsync(Throttling, "backup", "--to", _release["backup.db"]);

        Expect.Says("none succeeded within 2 days", Expect.ExitCode(5, overdue));
        await _release.AtNodeAsync(Throttling, "verify", "--file", _release["backup.db"]);
        await _release.AtNodeAsync(Throttling, "status");
        await _release.StopAsync();
    }

    [FakeClockFact]
    public async Task Throttle_BesideOneOfVersion16_KeepsBothInForce()
    {
        const string Added = "0123456789abcdef";
        _release.Reconfigure(Throttling, node => node.Remove("backup"));
        await StartNodesAsync();

        await _release.AtNodeAsync(Throttling, "account", "throttle", "--name", Added);

        JsonArray listed = (await _release.AtNodeAsync(Throttling, "status"))["throttled"]!.AsArray();
        Dictionary<string, string> ends = listed.ToDictionary(one => (string)one!["name"]!, one => (string)one!["until"]!);
        Assert.True(ends.Remove(Added));
        Assert.Equal(new("ad254bd82aa15862", "2026-12-07T14:29:15Z"), Assert.Single(ends));
        await _release.StopAsync();
    }

    [FakeClockFact]
    public async Task Account_WithTheDotnetNotesOfVersion16_RefusesAnotherKeyAndKnowsWhenToPractise()
    {
        await StartNodesAsync();
        await using CustodianAccount laptop = _release.AccountOn("ben-laptop", "ben");
        await using UnlockedAccount mistaken = await UnlockWithKeyAsync(laptop, "clara.key");

        AccountException refusal = await Assert.ThrowsAsync<AccountException>(() => mistaken.FreshStartAsync(NewSecret));
        Practice practice = await mistaken.PracticeAsync();

        Assert.Equal(AccountProblem.OtherKey, refusal.Problem);

        // The nodes' logs alone would give 1 March.
        Assert.Equal(new DateTime(2027, 3, 3), practice.DueFrom?.UtcDateTime.Date);
        await _release.StopAsync();
    }

    /// <summary>The laptop has noted Ben's present record. Another device replaces it, and then node 3 goes down.</summary>
    [FakeClockFact]
    public async Task Attention_WithTheDotnetNotesOfVersion16_WarnsThatTheFormerSecretMayStillWork()
    {
        await StartNodesAsync();
        await using (CustodianAccount tablet = _release.AccountOn("new-ben", "ben"))
        {
            await using UnlockedAccount changing = await tablet.UnlockAsync("copper lantern meadow violin ash");
            await changing.ChangeSecretAsync(NewSecret);
        }

        await _release.StopAsync();
        Directory.Delete(_release["nodes/node-3"], recursive: true);
        await StartNodesAsync();
        await using CustodianAccount laptop = _release.AccountOn("ben-laptop", "ben");
        await using UnlockedAccount unlocked = await UnlockWithKeyAsync(laptop, "ben.key");

        Assert.Contains(AttentionKind.FormerSecret, (await unlocked.AttentionAsync()).Select(entry => entry.Kind));
        await _release.StopAsync();
    }

    /// <summary>The keys of that node have the number 2. Without the file, the rotation would take the number 3 a second time.</summary>
    [FakeClockFact]
    public async Task Rotate_OnATpmAfterAnInterruptedRotationOfVersion16_TakesAHigherNumber()
    {
        const string OnTpm = "node-3.ap-south";
        await using Release older = CopyOf("2869117e", new DateTimeOffset(2027, 1, 4, 12, 0, 0, TimeSpan.Zero));
        using Swtpm tpm = await older.StartTpmAsync(OnTpm, older[$"nodes/{OnTpm}/swtpm/tpm2-00.permall"]);
        older.Reconfigure(OnTpm, node => node.Remove("deployment"));
        older.Reconfigure(OnTpm, Patient.ApplyToNode);
        File.Copy(_release["tpm-generation"], older[$"nodes/{OnTpm}/data/tpm-generation"]);
        string[] rotate = ["keys", "rotate", "--purpose", "wrap", "--clone", older["backups/tpm-clone-5409cf0c-2-7582aa.json"], "--json"];

        JsonNode made = Json(await older.AtNodeWithInputAsync(OnTpm, await File.ReadAllTextAsync(older["backups/passphrase.txt"]), rotate));

        Assert.StartsWith("tpm-clone-5409cf0c-4-", Path.GetFileName((string?)made["clone_file"]), StringComparison.Ordinal);
    }

    [FakeClockFact]
    public async Task Deployment_OfVersion16_KeepsFingerprintAndClosingDate()
    {
        string? fingerprint = await _release.MakeDeploymentAsync("1");

        JsonNode settings = JsonNode.Parse(await File.ReadAllTextAsync(_release["deployment/out/current/site/public/settings.json"]))!;
        Assert.Equal(("GSVD-S5DF-JYEM-ZZ2F-VHHA", "2040-12-31"), (fingerprint, (string?)settings["closing_date"]));
    }

    private async Task StartNodesAsync()
    {
        await _release.StartNodesAsync();
        await _release.UntilReadyAsync();
    }

    private async Task<UnlockedAccount> UnlockWithKeyAsync(CustodianAccount account, string file)
    {
        using SecretBytes key = new(await File.ReadAllBytesAsync(_release[file]));
        return await account.UnlockWithKeyAsync(key);
    }

    private async Task<int[]> AttemptsLeftAsync()
    {
        JsonNode nodes = Json(await _release.CustodyAsync("anna", "anna", ["status", "--json"]))["nodes"]!;
        return [.. _release.Nodes.Select(node => (int)nodes[node]!["records"]![0]!["attempts_left"]!)];
    }
}
