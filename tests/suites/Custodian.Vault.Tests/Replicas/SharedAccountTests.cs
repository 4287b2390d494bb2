using Custodian.EndToEnd.Tests.Harness;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Calls;
using Custodian.Vault.Tests.Grants;
using Custodian.Vault.Tests.Service;
using Custodian.Vault.Transport;
using Grpc.Core;
using Microsoft.Extensions.DependencyInjection;
using static Custodian.Vault.Protocol.Wire.GrantEventKind;

namespace Custodian.Vault.Tests.Replicas;

/// <summary>What one replica writes holds at the other one at once.</summary>
[Trait("Stage", "vault")]
public sealed class SharedAccountTests() : TwoReplicasTests("quota:account_mib=1")
{
    [Fact]
    public async Task Change_OnTheSameHeadAtBothReplicas_IsAppliedOnlyOnce()
    {
        Device[] devices = [_anna, At(_second, _anna)];
        for (int round = 0; round < 8; round++)
        {
            long counter = devices[0].Counter;
            string[] outcomes = await Task.WhenAll(
                OutcomeAsync(devices[0].ApplyAsync(devices[0].Next())),
                OutcomeAsync(devices[1].ApplyAsync(devices[1].Next() with { ForgetKeyrings = true }))
            );

            Assert.Equal(["APPLIED", "CHANGED"], outcomes.Order());
            Device winner = devices[Array.IndexOf(outcomes, "APPLIED")];
            AppliedChange stored = Assert.Single(await winner.OpenAsync(counter), part => part.Change is not null).Change;
            Assert.Equal(winner.Last, ObjectHash.Of(stored.Change));
            Array.ForEach(devices, device => (device.Counter, device.Last) = (winner.Counter, winner.Last));
        }

        Assert.Equal(0, await _folder.RunAsync("verify"));

        static async Task<string> OutcomeAsync(Task change)
        {
            try
            {
                await change;
                return "APPLIED";
            }
            catch (RpcException refused)
            {
                return refused.Status.Detail.Split(':')[0];
            }
        }
    }

    [Fact]
    public async Task Quota_UsedAtOneReplica_CountsAtTheOther()
    {
        Stored film = await _anna.PutAsync(RandomNumberGenerator.GetBytes(600_000));
        Device laptop = At(_second, _anna);
        byte[] other = RandomNumberGenerator.GetBytes(600_000);

        Assert.Equal((await _anna.OpenAsync())[0].State.Quota, (await laptop.OpenAsync())[0].State.Quota);
        Assert.Equal("QUOTA_EXCEEDED", await Device.RefusalOf(() => laptop.PutAsync(other)));
        await _anna.ApplyAsync(_anna.Next() with { Remove = [new(film.Attribute, 1)] });
        await At(_second, _anna).PutAsync(other);
    }

    [Fact]
    public async Task Read_AfterAWithdrawalAtTheOtherReplica_IsRefused()
    {
        ObjectHash grant = await _anna.GrantAsync(_bank.Person, _passport);
        string read = _bank.SignRead(grant, read: 1);
        Assert.Equal(_passport.Ciphertext, (await _bank.ReadAsync(_passport.Attribute, signed: read)).Content);
        Assert.Equal(_passport.Ciphertext, (await At(_first, _bank).ReadAsync(_passport.Attribute, signed: read)).Content);
        const string Readings = "SELECT count(*) FROM reads WHERE substr(read, 1, 7) <> 'uploads' AND reader <> 'date'";
        Assert.Equal(1, _folder.Database.Read(sql => sql.Number(Readings)));

        await _anna.WithdrawAsync(grant);

        Assert.Equal("GRANT_ENDED", await Device.RefusalOf(() => _bank.ReadAsync(_passport.Attribute, signed: read)));
    }

    [Fact]
    public async Task Status_AtOneReplica_ShowsBothAndAllAccounts()
    {
        ProcessOutcome status = await ChildProcess.RunAsync(
            VaultProcess.Program,
            ["status", "--config", _folder.At("vault.json"), "--override", $"listen=127.0.0.1:{_first.Address.Port}"]
        );

        Assert.True(status.ExitCode == 0, status.All);
        Assert.Contains("replicas  2 live\n", status.Output);
        Assert.Contains("accounts  2, with 1 versions of 8 bytes\n", status.Output);
    }

    /// <summary>The longest wait never ends here, so only an event can end a call.</summary>
    [Fact]
    public async Task Received_WaitingAtOneReplica_GetsEachEventThatTheOtherWrites()
    {
        var waits = new HeldWaits();
        await using ServedVault third = await ServedVault.StartAsync(_folder, waits, "data=third", "log:key_file=data/log.key");
        Device bank = At(third, _bank);
        Task<ReceivedPage> waiting = bank.WaitAsync();
        await waits.BegunAsync(1);

        ObjectHash grant = await _anna.GrantAsync(_bank.Person, _passport);
        ReceivedPage granted = await waiting;
        waiting = bank.WaitAsync(granted.Cursor);
        await waits.BegunAsync(2);
        third.Runtime.Store.Signals.Wake(readers: null);
        await _anna.GrantAsync(new Person("shop"), _passport);
        await _anna.WithdrawAsync(grant);

        Assert.Equal([(Granted, grant)], granted.Events().Story());
        Assert.Equal([(Withdrawn, grant)], (await waiting).Events().Story());
        Assert.Equal(0, third.Services.GetRequiredService<ReceivedFlow>().Waiting);
    }
}
