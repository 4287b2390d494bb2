using Custodian.Server.Health;
using Custodian.Server.Log;
using Custodian.Server.Restore;

namespace Custodian.Vault.Tests.Service;

/// <summary>A vault whose log a node witnesses.</summary>
public sealed class WitnessedVaultTests : IDisposable
{
    private readonly VaultFolder _folder = new();

    [Fact]
    [Trait("Stage", "vault")]
    public async Task Start_UntilTheWitnessAnswers_RefusesChangeAndReadAlone()
    {
        (ScriptedWitness witness, string[] settings) = await ScriptedWitness.StartAsync(_folder);
        await using ScriptedWitness end = witness;
        witness.Script = _ => new WitnessReply(503, "");
        await using ServedVault vault = await ServedVault.StartAsync(_folder, clock: null, settings);
        var anna = new Device(vault.ClientFor("anna"), new Person("anna"));

        Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(anna.BeginAsync));
        Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(() => anna.ReadAsync(AttributeId.Draw())));
        await anna.OpenAsync();
        Assert.Contains("node-1.example", vault.Runtime.Readiness.Current.Faults[ReadinessPart.Log], StringComparison.Ordinal);

        witness.Script = _ => null;
        await Eventually.HoldsAsync(() => vault.Runtime.Readiness.Current.IsReady);
        await anna.BeginAsync();
        await Eventually.HoldsAsync(() => witness.Size == 2);
    }

    /// <summary>The vault ignores checkpoints that it did not sign itself.</summary>
    [Fact]
    [Trait("Stage", "vault")]
    public async Task Witness_ThatAnswersWithForeignCheckpoints_DoesNotStopTheVault()
    {
        (ScriptedWitness witness, string[] settings) = await ScriptedWitness.StartAsync(_folder);
        await using ScriptedWitness end = witness;
        await using ServedVault vault = await ServedVault.StartAsync(_folder, clock: null, settings);
        await Eventually.HoldsAsync(() => vault.Runtime.Readiness.Current.IsReady);
        Device anna = await BeginAsync(vault);
        string foreign =
            $"{Person.Vault}/log/9999999999999\n7\n{Convert.ToBase64String(new byte[32])}\n\n\u2014 {Person.Vault}/log AAAAAAAA\n";
        int asked = 0;
        witness.Script = name =>
        {
            Interlocked.Increment(ref asked);
            return name == WitnessRequests.Add ? new WitnessReply(409, "7\n") : new WitnessReply(200, foreign);
        };

        await anna.PutAsync(Encoding.UTF8.GetBytes("one"));
        await Eventually.HoldsAsync(() => Volatile.Read(ref asked) >= 4);

        await anna.PutAsync(Encoding.UTF8.GetBytes("two"));
        Assert.False(vault.Runtime.Store.Restore.AwaitsAcceptance);
    }

    /// <summary>A backup is marked as one. So the vault notices a backup that somebody copied into place without the command.</summary>
    [Fact]
    public async Task Open_BackupInPlaceWithoutTheCommand_AwaitsAcceptanceWithoutAnyWitness()
    {
        string backup = _folder.At("backup");
        Stored passport;
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            Device anna = await BeginAsync(vault);
            passport = await anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
            Assert.Equal(0, await _folder.RunAsync("backup", "--to", backup));
        }

        _folder.DeleteDatabase();
        File.Copy(Path.Combine(backup, "vault.db"), Path.Combine(_folder.Data, "vault.db"));

        await using ServedVault again = await ServedVault.StartAsync(_folder);
        var laptop = new Device(again.ClientFor("anna"), new Person("anna"));
        Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(() => laptop.ReadAsync(passport.Attribute)));
        Assert.Equal(2, await _folder.RunAsync("restore", "--accept", "yes"));
        string words = (await again.Runtime.Store.Restore.ReadAsync(CancellationToken.None))!.Words;
        Assert.Equal(0, await _folder.RunAsync("restore", "--accept", words));
        Assert.Equal(3, await _folder.RunAsync("restore", "--accept", words));

        // The server reads this regularly. The test reads it at once instead of waiting.
        Restoration? accepted = await again.Runtime.Store.Restore.ReadAsync(CancellationToken.None);
        Assert.False(accepted!.AwaitsAcceptance);
        Assert.Equal(passport.Ciphertext, (await laptop.ReadAsync(passport.Attribute)).Content);
    }

    [Fact]
    public async Task Open_DatabaseOfTheFirstSchema_IsUpgraded()
    {
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            await BeginAsync(vault);
        }

        _folder.GoBackTo(1);

        Assert.Equal(0, await _folder.RunAsync("verify"));
        Assert.Equal(1, await _folder.RunAsync("status"));
        await using ServedVault again = await ServedVault.StartAsync(_folder);
        await new Device(again.ClientFor("anna"), new Person("anna")).OpenAsync();
        Assert.Equal(0, await _folder.RunAsync("verify"));
    }

    public void Dispose() => _folder.Dispose();

    private static Task<Device> BeginAsync(ServedVault vault) => new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
}
