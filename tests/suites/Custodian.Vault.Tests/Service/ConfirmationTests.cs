using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Vault.Tests.Service;

/// <summary>The vault keeps the owner's list of confirmed contacts, which it cannot read.</summary>
[Trait("Database", "Both")]
public sealed class ConfirmationTests : ServedVaultTests
{
    [Fact]
    public async Task Open_AfterChangesWithAndWithoutConfirmations_SendsTheNewest()
    {
        await ConfirmAsync(_anna, "first");
        await ConfirmAsync(_anna, "second");
        await _anna.ApplyAsync(_anna.Next());
        Assert.Equal(["second"], await StoredAsync());
    }

    [Fact]
    public async Task Change_WithTheLoginAlone_LeavesTheConfirmations()
    {
        ChangeRequest seen = await ConfirmAsync(_anna, "the owner's");
        Device thief = WithOtherKeys();

        Assert.Equal("BAD_SIGNATURE", await Device.RefusalOf(() => ConfirmAsync(thief, "the thief's")));
        seen.Confirmations = "the thief's";
        await _anna.Client.ChangeAsync(seen);

        Assert.Equal(["the owner's"], await StoredAsync());
    }

    [Fact]
    public async Task Change_WithConfirmationsOverTheLimit_IsRefused()
    {
        Assert.StartsWith(
            "INVALID_REQUEST",
            await Device.RefusalOf(() => ConfirmAsync(_anna, new string('x', (1 << 20) + 1))),
            StringComparison.Ordinal
        );
        Assert.Empty(await StoredAsync());
    }

    [Fact]
    public async Task Account_BegunAfterADeletion_HasNoConfirmations()
    {
        await ConfirmAsync(_anna, "of the former account");
        await _anna.ApplyAsync(_anna.Next() with { DeleteAccount = true });
        await _anna.BeginAsync();
        Assert.Empty(await StoredAsync());
    }

    private static async Task<ChangeRequest> ConfirmAsync(Device device, string list)
    {
        VaultChange change = device.Next();
        var request = new ChangeRequest
        {
            VaultId = Person.Vault.Value,
            Change = change.Sign(device.Person.Signing),
            Objects = { ByteString.CopyFromUtf8(device.Keyring) },
            Confirmations = list,
        };
        await device.Client.ChangeAsync(request);
        (device.Counter, device.Last) = (change.Counter, ObjectHash.Of(request.Change));
        return request;
    }

    private async Task<string[]> StoredAsync() =>
        [.. (await _anna.OpenAsync()).Where(part => part.HasConfirmations).Select(part => part.Confirmations)];
}
