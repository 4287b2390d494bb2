using Custodian.Server.Data;
using Custodian.Vault.Service.Store;
using Custodian.Vault.Tests.Notices;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Replicas;

/// <summary>A shared database whose schema lacks ended logins, owner slots, indexes and notices.</summary>
[Trait("Stage", "vault")]
public sealed class FormerSchemaTests : IAsyncLifetime
{
    private const int Former = VaultSchema.WithTabHalves - 1;

    private readonly VaultFolder _folder = new(isShared: true);

    public async ValueTask InitializeAsync()
    {
        Assert.Equal(0, await _folder.RunAsync("init"));
        _folder.Edit(
            $"""
            DROP TABLE indexes, tab_halves, ended_logins, notice_addresses, notice_mails, notice_webhooks;
            ALTER TABLE slots DROP COLUMN kind;
            ALTER TABLE slots DROP COLUMN pass_key;
            ALTER TABLE accounts DROP COLUMN reminded_ms;
            ALTER TABLE accounts DROP COLUMN suspended_ms;
            UPDATE log_head SET schema = {Former}
            """
        );
    }

    public ValueTask DisposeAsync()
    {
        _folder.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Replica_BeforeMigrate_DoesNotStart_AndAfterwardsUsesTheNewTables()
    {
        var refused = await Assert.ThrowsAsync<StorageException>(() => ServedVault.StartAsync(_folder));
        Assert.Contains($"has the older schema {Former}; run 'migrate'", refused.Message, StringComparison.Ordinal);
        Assert.Equal(1, await _folder.RunAsync("account suspend", "--issuer", _folder.Issuer.Name, "--subject", "anna"));
        Assert.Equal(0, await _folder.RunAsync("verify"));

        Assert.Equal(0, await _folder.RunAsync("migrate"));

        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        vault.StoreNotices();
        Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
        await anna.SetAddressesAsync("anna@mail.example");
        Assert.Equal(await anna.AddOwnerSlotAsync(), (await anna.GetSlotsAsync()).OwnerKey);
        Assert.Equal(await anna.AddIndexAsync(), await anna.ReadIndexAsync());
        Assert.NotEmpty((await anna.AddHalfAsync()).Half);
        Assert.Equal(0, await _folder.RunAsync("verify"));
    }
}
