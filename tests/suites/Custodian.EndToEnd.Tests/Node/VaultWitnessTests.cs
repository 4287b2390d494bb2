using Custodian.Vault;

namespace Custodian.EndToEnd.Tests.Node;

/// <summary>A vault whose log nodes witness notices that its database was put back.</summary>
[Collection(WitnessedNodes.Collection)]
[Trait("Stage", "endtoend-restores")]
public sealed class VaultWitnessTests(WitnessedNodes nodes)
{
    [Fact]
    public async Task Database_OfAVaultPutBack_IsNoticedAndRefusesChangeAndReadUntilAccepted()
    {
        WitnessedVault vault = nodes.Vault;
        var memory = new MemoryVaultStore();
        await vault.StartAsync();
        await WitnessedNodes.UntilSaysAsync(vault.Address, "ready\n");
        VaultClient phone = await vault.OpenAsync(memory);
        VaultItem passport = await WitnessedVault.PutAsync(phone, "Passport");

        // Until the acceptance, people see the log only as far as it was signed before.
        await vault.WitnessedAsync();
        string older = nodes.Realm.NewFile("older.db");
        WitnessedNodes.CopyDatabase(vault.DatabaseFile, older);
        await WitnessedVault.PutAsync(phone, "Address");
        await vault.WitnessedAsync();

        WitnessedNodes.CopyDatabase(older, vault.DatabaseFile);

        await AssertNoticedAsync(phone, passport);
        VaultException forgotten = await Assert.ThrowsAsync<VaultException>(() => phone.RefreshAsync());
        Assert.Equal(VaultFailure.Untrustworthy, forgotten.Failure);
        phone = await vault.OpenAsync(memory, discard: true);
        Assert.Equal("Passport", Assert.Single(phone.List()).Card.Name);
        await WitnessedVault.PutAsync(phone, "Address again");

        await vault.StopAsync();
        File.Copy(older, vault.DatabaseFile, overwrite: true);
        await vault.StartAsync();

        await AssertNoticedAsync(await vault.OpenAsync(new MemoryVaultStore()), passport);
        phone = await vault.OpenAsync(memory, discard: true);
        await WitnessedVault.PutAsync(phone, "Address at last");
        await vault.WitnessedAsync();
    }

    /// <summary>The vault refuses Change and Read, answers the rest, and goes on once its operator has accepted the loss.</summary>
    private async Task AssertNoticedAsync(VaultClient device, VaultItem item)
    {
        WitnessedVault vault = nodes.Vault;
        await WitnessedNodes.UntilSaysAsync(vault.Address, "the database is a copy that lacks changes, which is not accepted yet");
        foreach (
            Func<Task> call in (Func<Task>[])[() => device.GetAsync(item.Id, Stream.Null), () => WitnessedVault.PutAsync(device, "Refused")]
        )
        {
            VaultException refused = await Assert.ThrowsAsync<VaultException>(call);
            Assert.Equal(VaultFailure.Unavailable, refused.Failure);
            Assert.Contains("database should be as new as it was", refused.Message, StringComparison.Ordinal);
        }

        await WitnessedNodes.UntilAsync(() => HasHistoryAsync(device), () => "the vault shows no history");
        Expect.Says(
            "not accepted yet",
            Expect.ExitCode(4, await vault.RunAsync("status", "--override", $"listen={new Uri(vault.Address).Authority}"))
        );
        string words = Expect.ExitCode(2, await vault.RunAsync("restore", "--accept", "yes")).WordsToAccept;
        Expect.Success(await vault.RunAsync("restore", "--accept", words));
        await WitnessedNodes.UntilSaysAsync(vault.Address, "ready\n");
    }

    /// <summary>For up to a second, until the log has a checkpoint of the older database, the vault answers that it has none.</summary>
    private static async Task<bool> HasHistoryAsync(VaultClient device)
    {
        try
        {
            return (await device.HistoryAsync()).Events.Length > 0;
        }
        catch (VaultException notYet) when (notYet.Failure == VaultFailure.Unavailable)
        {
            return false;
        }
    }
}
