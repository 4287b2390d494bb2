using Custodian.Vault.Service.Calls;
using Custodian.Vault.Tests.Service;
using Custodian.Vault.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Custodian.Vault.Tests.Grants;

/// <summary>The limits that a business meets. Usual accounts have few writes here, and the bank has limits of its own.</summary>
public sealed class BusinessLimitTests()
    : ServedVaultTests(
        "limits:account_writes_per_minute=1",
        "limits:account_writes_burst=5",
        "limits:account_calls=20",
        "limits:accounts:0:issuer=https://login.example",
        "limits:accounts:0:subject=bank"
    )
{
    private readonly HeldWaits _waits = new();

    private protected override TimeProvider VaultClock => _waits;

    [Fact]
    public async Task Read_ByANamedAccount_HasItsOwnRate()
    {
        (Device bank, Device shop) = (await BeginAsync("bank"), await BeginAsync("shop"));
        Stored passport = await _anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
        ObjectHash[] grants = await _anna.GrantAllAsync(passport, bank.Person, shop.Person);

        await ReadOftenAsync(bank, grants[0]);
        Assert.Equal("OVERLOADED", await Device.RefusalOf(() => ReadOftenAsync(shop, grants[1])));

        async Task ReadOftenAsync(Device reader, ObjectHash grant)
        {
            for (uint read = 0; read < 20; read++)
            {
                await reader.ReadAsync(passport.Attribute, signed: reader.SignRead(grant, read));
            }
        }
    }

    /// <summary>More calls wait than the account may have at once, and than the database has connections.</summary>
    [Fact]
    public async Task Received_WhileItWaits_HoldsOnlyAPlaceOfItsOwnKindAndEndsWhenTheServerStops()
    {
        Device bank = await BeginAsync("bank");
        List<Task<ReceivedPage>> calls = [];
        foreach (Device reader in Enumerable.Repeat(_anna, 33).Concat(Enumerable.Repeat(bank, 40)))
        {
            calls.Add(reader.WaitAsync());
            await _waits.BegunAsync(calls.Count);
        }

        Task<ReceivedPage> displaced = await Task.WhenAny(calls);
        Assert.Equal("OVERLOADED", await Device.RefusalOf(() => displaced));
        await _anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
        Assert.Equal(32 + 40, _vault.Services.GetRequiredService<ReceivedFlow>().Waiting);

        _vault.Services.GetRequiredService<IHostApplicationLifetime>().StopApplication();
        Assert.All(await Task.WhenAll(calls.Except([displaced])), page => Assert.Empty(page.Groups));
    }
}
