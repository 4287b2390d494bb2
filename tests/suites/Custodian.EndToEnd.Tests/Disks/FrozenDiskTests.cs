using System.Net;
using Custodian.Client;

namespace Custodian.EndToEnd.Tests.Disks;

/// <summary>A server's file system is frozen, so its writes hang without an error.</summary>
/// <remarks>SQLite's first read after a commit writes to its shared index. So each test reads once after the last commit.</remarks>
[Trait("Stage", "endtoend-disks")]
public sealed class FrozenDiskTests
{
    private const string Hung = "a write to the database has hung";

    [FailingDiskFact]
    public async Task Recover_WhileOneOfTwoNodesIsFrozen_CostsOnlyTheFirstAttempt()
    {
        await using FailingDisk disk = await FailingDisk.MakeAsync();
        await using Realm realm = await Realm.CreateAsync(2);
        realm.Expected.Add(Hung);
        NodeProcess frozen = realm.Nodes[0];
        frozen.MoveData(disk.Folder);
        await Task.WhenAll(realm.Nodes.Select(node => node.StartAsync()));
        await using CustodianClient device = realm.Client("anna");
        (await device.EnrollAsync(new byte[] { 1, 2, 3 }, DiskSteps.Secret, new EnrollOptions { MaxAttempts = 2 })).Dispose();
        await frozen.UsesAsync("custodian/seal/1");
        await Eventually.HoldsAsync(() => Node.LostGroundTests.IsLogSigned(disk["custodian.db"]));
        await device.DescribeAsync();

        await using (await disk.FreezeAsync())
        {
            using (var givenUp = new CancellationTokenSource())
            {
                Task first = device.RecoverAsync(DiskSteps.Secret, progress: null, givenUp.Token);
                await frozen.LoggedAsync(Hung);
                await givenUp.CancelAsync();
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
            }

            await using CustodianClient next = realm.Client("anna");
            await Assert.ThrowsAnyAsync<CustodyException>(() => next.RecoverAsync(DiskSteps.Secret));
            Assert.Equal(HttpStatusCode.ServiceUnavailable, await ReadinessAsync(realm, frozen.Address));
            Expect.Says("is frozen or failing", Expect.ExitCode(4, await frozen.StatusAsync()));
        }

        await frozen.LoggedAsync("the write that hung has ended");
        Assert.Equal(HttpStatusCode.OK, await ReadinessAsync(realm, frozen.Address));
        await using CustodianClient last = realm.Client("anna");
        using RecoverResult recovered = await last.RecoverAsync(DiskSteps.Secret);
        Assert.True(recovered.PrivateKey.FixedTimeEquals([1, 2, 3]));
    }

    [FailingDiskFact]
    public async Task Put_WhileTheVaultIsFrozen_MakesItUnreadyAndItStillAnswersReadsAndStatus()
    {
        await using FailingDisk disk = await FailingDisk.MakeAsync();
        await using Realm realm = await Realm.CreateAsync(1);
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null, settings =>
            settings["data"] = disk["data"]
        );
        await vault.StartAsync();
        Vault.VaultClient device = await vault.OpenAsync(new Vault.MemoryVaultStore());
        await WitnessedVault.PutAsync(device, "passport");
        await Eventually.HoldsAsync(() => Node.LostGroundTests.IsLogSigned(disk["data/vault.db"], "log"));
        Vault.VaultClient reader = await vault.OpenAsync(new Vault.MemoryVaultStore());
        Task put;

        await using (await disk.FreezeAsync())
        {
            put = WitnessedVault.PutAsync(device, "licence");
            await vault.Process.Output.UntilAsync(log => log.Contains(Hung, StringComparison.Ordinal));

            Assert.Equal(HttpStatusCode.ServiceUnavailable, await ReadinessAsync(realm, vault.Address));
            ProcessOutcome status = await vault.RunAsync("status", "--override", $"listen={new Uri(vault.Address).Authority}");
            Expect.Says("a write to the database hangs", Expect.ExitCode(4, status));
            await reader.RefreshAsync();
        }

        await put;
        await Eventually.HoldsAsync(async () => await ReadinessAsync(realm, vault.Address) == HttpStatusCode.OK);
    }

    [FailingDiskFact]
    public async Task Status_OnAFrozenDiskThatNoServerHasNoticed_EndsAndSaysSo()
    {
        await using FailingDisk disk = await FailingDisk.MakeAsync();
        await using Realm realm = await Realm.CreateAsync(1);
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null, settings =>
            settings["data"] = disk["data"]
        );
        realm.Nodes[0].MoveData(disk.Folder);
        string[] status = ["status", "--override", "limits:handshake_s=1"];

        await using (await disk.FreezeAsync())
        {
            Expect.Says("is frozen or failing", Expect.ExitCode(4, await vault.RunAsync(status)));
            Expect.Says("is frozen or failing", Expect.ExitCode(4, await realm.Nodes[0].RunAsync(status)));
        }
    }

    private static async Task<HttpStatusCode> ReadinessAsync(Realm realm, string address)
    {
        using HttpClient http = new(new SocketsHttpHandler { SslOptions = RawCaller.Trust(realm.CaFile) });
        using HttpResponseMessage answer = await http.GetAsync(new Uri($"{address}/readyz"));
        return answer.StatusCode;
    }
}
