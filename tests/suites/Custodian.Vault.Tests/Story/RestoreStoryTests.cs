using Custodian.Vault.Tests.Client;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Story;

/// <summary>The vault's operator restores a backup, and the SDK continues with the real service.</summary>
public sealed class RestoreStoryTests : IDisposable
{
    private readonly VaultFolder _folder = new();
    private readonly MemoryVaultStore _phone = new();
    private readonly MemoryVaultStore _laptop = new();
    private SharedItem _passport = null!;
    private SharedItem _address = null!;

    public void Dispose() => _folder.Dispose();

    /// <summary>
    /// After the backup, the laptop withdrew a grant, and the phone does not know this. So the phone alone must not let others read again,
    /// even if the user told it about the restore.
    /// </summary>
    [Fact]
    [Trait("Stage", "vault")]
    public async Task Share_AfterARestore_IsReadAgainWhenADeviceEndedWhatItSawEnded()
    {
        await RestoreAsync();
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        foreach (bool isRestored in (bool[])[false, true])
        {
            using VaultClient phone = await OpenAsync(vault, "anna", _phone, isRestored);
            Assert.Equal(2, phone.List().Count);
            await AssertEndedAsync(vault, _passport);
        }

        VaultException older = await Assert.ThrowsAsync<VaultException>(() => OpenAsync(vault, "anna", _laptop));
        Assert.Equal(VaultFailure.Untrustworthy, older.Failure);
        using VaultClient laptop = await OpenAsync(vault, "anna", _laptop, isRestored: true);
        await AssertOnlyTheAddressEndedAsync(vault);
    }

    /// <summary>The user may still have the originals, and can store them again if they hear what is missing.</summary>
    [Fact]
    public async Task Open_AfterARestore_SaysWhatIsLost()
    {
        await RestoreAsync(
            afterBackup: async (vault, laptop) =>
            {
                using VaultClient shop = await VaultClient.OpenAsync(People.RootOf("shop"), OptionsFor(vault, "shop", store: null, false));
                await laptop.AddContactAsync("The shop", shop.Invitation);
                await People.PutAsync(laptop, "Will", "everything to Ben");
            }
        );
        await using ServedVault vault = await ServedVault.StartAsync(_folder);

        using VaultClient laptop = await OpenAsync(vault, "anna", _laptop, isRestored: true);

        Assert.Equal("Will", Assert.Single(laptop.Lost!.Items).Card.Name);
        Assert.Equal("The shop", Assert.Single(laptop.Lost.Contacts).Name);
    }

    [Fact]
    [Trait("Stage", "vault")]
    public async Task Open_AfterARestore_SaysThatSharingIsPausedUntilItIsConfirmed()
    {
        await RestoreAsync();
        await using ServedVault vault = await ServedVault.StartAsync(_folder);

        using VaultClient phone = await OpenAsync(vault, "anna", _phone, isRestored: true);
        using VaultClient tablet = await OpenAsync(vault, "anna");
        Assert.Null(phone.Lost);
        await People.PutAsync(phone, "Will", "everything to Ben");
        await tablet.RefreshAsync();
        Assert.True(tablet.IsPaused);
        await phone.ConfirmSharesAsync();

        Assert.False(phone.IsPaused);
        await tablet.ShareAsync(tablet.List()[0].Id, tablet.Contacts[0], People.Words, People.Tomorrow);
    }

    [Theory]
    [Trait("Stage", "vault")]
    [InlineData(true)]
    [InlineData(false)]
    public async Task UndoReset_AfterARestore_EndsAgainWhatTheDeviceSawEnded(bool isReset)
    {
        await RestoreAsync();
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        if (isReset)
        {
            await VaultClient.ResetAsync(vault.OptionsFor("anna"));
        }

        using VaultClient laptop = await VaultClient.UndoResetAsync(People.RootOf("anna"), OptionsFor(vault, "anna", _laptop, true));

        Assert.Null(laptop.ResetTime);
        await AssertOnlyTheAddressEndedAsync(vault);
    }

    /// <summary>
    /// The user tells the device about the restore while the root is being changed. The device cannot change anything then. At a
    /// later start, it must still know the withdrawn grants.
    /// </summary>
    [Fact]
    [Trait("Stage", "vault")]
    public async Task SettleRoot_AfterARestore_EndsAgainWhatAnEarlierStartHadSeenEnded()
    {
        await RestoreAsync(laptop => laptop.ChangeRootAsync(People.RootOf("next")));
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        using (VaultClient told = await OpenAsync(vault, "next", _laptop, isRestored: true))
        {
            Assert.True(told.IsRootChanging);
            await AssertEndedAsync(vault, _passport);
        }

        using VaultClient later = await OpenAsync(vault, "next", _laptop);
        await later.SettleRootAsync(People.RootOf("next"));

        await AssertOnlyTheAddressEndedAsync(vault, "next");
    }

    /// <summary>
    /// Anna shares a passport and an address with the bank. After the backup, the laptop withdraws the address. Then the backup is
    /// restored.
    /// </summary>
    private async Task RestoreAsync(Func<VaultClient, Task>? beforeBackup = null, Func<ServedVault, VaultClient, Task>? afterBackup = null)
    {
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            using VaultClient laptop = await OpenAsync(vault, "anna", _laptop);
            using VaultClient bank = await OpenAsync(vault, "bank");
            (_, VaultContact asReader) = await People.IntroduceAsync(laptop, bank);
            await ShareAsync(laptop, asReader, "Passport");
            VaultShare ended = await ShareAsync(laptop, asReader, "Address");
            await bank.RefreshAsync();
            IReadOnlyList<SharedItem> shared = await bank.SharedWithMeAsync();
            (_passport, _address) = (shared.Single(item => item.Id != ended.Id), shared.Single(item => item.Id == ended.Id));
            using VaultClient phone = await OpenAsync(vault, "anna", _phone);
            await (beforeBackup?.Invoke(laptop) ?? Task.CompletedTask);
            Assert.Equal(0, await _folder.RunAsync("backup", "--to", _folder.At("backup")));
            await laptop.WithdrawAsync(ended.Id);
            await (afterBackup?.Invoke(vault, laptop) ?? Task.CompletedTask);
        }

        await _folder.RestoreAsync(_folder.At("backup"));
    }

    private async Task AssertOnlyTheAddressEndedAsync(ServedVault vault, string root = "anna")
    {
        await AssertEndedAsync(vault, _passport);
        using VaultClient newDevice = await OpenAsync(vault, root);
        await newDevice.ConfirmSharesAsync();
        using VaultClient bank = await OpenAsync(vault, "bank");
        await bank.GetSharedAsync(_passport, Stream.Null);
        await AssertEndedAsync(vault, _address);
    }

    private static async Task<VaultShare> ShareAsync(VaultClient owner, VaultContact reader, string name) =>
        await owner.ShareAsync((await People.PutAsync(owner, name, name)).Id, reader, People.Words, People.Tomorrow);

    private static async Task AssertEndedAsync(ServedVault vault, SharedItem item)
    {
        using VaultClient reader = await OpenAsync(vault, "bank");
        VaultException ended = await Assert.ThrowsAsync<VaultException>(() => reader.GetSharedAsync(item, Stream.Null));
        Assert.Equal(VaultFailure.GrantEnded, ended.Failure);
    }

    private static Task<VaultClient> OpenAsync(ServedVault vault, string root, IVaultStore? store = null, bool isRestored = false) =>
        VaultClient.OpenAsync(People.RootOf(root), OptionsFor(vault, root == "bank" ? "bank" : "anna", store, isRestored));

    private static VaultOptions OptionsFor(ServedVault vault, string user, IVaultStore? store, bool isRestored) =>
        vault.OptionsFor(user) with
        {
            Store = store ?? new MemoryVaultStore(),
            DiscardStore = isRestored,
        };
}
