using Custodian.Vault.Accounts;
using Custodian.Vault.Protocol.Wire;

namespace Custodian.Vault.Tests.Client;

/// <summary>After the keys were replaced, nothing is shared with a contact until the owner has added their invitation again.</summary>
public sealed class ConfirmedContactTests : VaultUserTests
{
    private VaultClient _bank = null!;
    private VaultContact _theBank = null!;
    private VaultContact _thief = null!;
    private VaultItem _passport = null!;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _bank = await _people.DeviceOf("bank");
        (_, _theBank) = await People.IntroduceAsync(_anna, _bank);
        _thief = await _anna.AddContactAsync("Ben", (await _people.DeviceOf("thief")).Invitation);
        _passport = await People.PutAsync(_anna, "Passport", "P123");
    }

    [Fact]
    public async Task Share_AfterATheft_WaitsForEachContactsInvitationOnEveryDevice()
    {
        Assert.Empty(_anna.UnconfirmedContacts);
        await _anna.ReplaceKeysAsync();
        await AssertRefusedAsync(_anna, _theBank);

        await ConfirmBankAsync(_anna);

        VaultClient laptop = await _people.DeviceOf("anna");
        Assert.Equal([_thief], laptop.UnconfirmedContacts);
        await ShareAsync(laptop, _theBank);
        await AssertRefusedAsync(laptop, _thief);
    }

    [Fact]
    public async Task Share_OnADeviceThatHasNotHeardOfTheTheft_IsRefused()
    {
        await (await _people.DeviceOf("anna")).ReplaceKeysAsync();
        await AssertRefusedAsync(_anna, _thief);
    }

    [Fact]
    public async Task Share_AfterASecondTheft_IsRefusedAgain()
    {
        await _anna.ReplaceKeysAsync();
        await ConfirmBankAsync(_anna);
        await _anna.ReplaceKeysAsync();
        await AssertRefusedAsync(_anna, _theBank);
        await AssertRefusedAsync(await _people.DeviceOf("anna"), _theBank);
    }

    [Fact]
    public async Task Share_WithAListOfTheThiefThatTheVaultShows_IsRefused()
    {
        using VaultSession stolen = await OpenSessionAsync();
        using Keyring former = stolen.OpenKeyring();
        await _anna.ReplaceKeysAsync();
        await ConfirmBankAsync(_anna);
        ShowList(Confirmations.Seal(former.Contacts, former));

        await _anna.RefreshAsync();

        Assert.Equal([_thief], _anna.UnconfirmedContacts);
        await AssertRefusedAsync(await _people.DeviceOf("anna"), _thief);
    }

    [Fact]
    public async Task Share_WhileTheVaultWithholdsTheList_WorksOnlyOnTheDeviceThatConfirmed()
    {
        ShowList(null);
        await _anna.ReplaceKeysAsync();
        var store = new MemoryVaultStore();
        await ConfirmBankAsync(await _people.DeviceOf("anna", store));

        await ShareAsync(await _people.DeviceOf("anna", store), _theBank);
        await AssertRefusedAsync(await _people.DeviceOf("anna", store), _thief);
        await AssertRefusedAsync(await _people.DeviceOf("anna"), _theBank);
    }

    [Fact]
    public async Task Confirmations_OfTwoDevices_BothStay()
    {
        await _anna.ReplaceKeysAsync();
        await ConfirmBankAsync(await _people.DeviceOf("anna"));
        await _anna.AddContactAsync("The shop", (await _people.DeviceOf("shop")).Invitation);
        Assert.Equal([_thief], (await _people.DeviceOf("anna")).UnconfirmedContacts);
    }

    [Fact]
    public async Task Confirmations_AfterRenamingAndAnotherRoot_AreTheSame()
    {
        await _anna.ReplaceKeysAsync();
        await ConfirmBankAsync(_anna);
        await _anna.RenameContactAsync(_theBank, "My bank");
        VaultContact renamed = await _anna.RenameContactAsync(_thief, "Who is this?");
        await _anna.ChangeRootAsync(People.RootOf("new"));
        await _anna.SettleRootAsync(People.RootOf("new"));
        Assert.Equal([renamed], (await _people.DeviceOf("anna", root: People.RootOf("new"))).UnconfirmedContacts);
    }

    /// <summary>A client that does not know the list changes the keyring alone.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Contact_WithAnotherNameOrKeyThanConfirmed_IsUnconfirmed(bool isRenamed)
    {
        await _anna.ReplaceKeysAsync();
        await ConfirmBankAsync(_anna);
        await EditContactsAsync(known =>
            isRenamed ? known with { Name = known.Name + "!" } : known with { Signing = ObjectHash.Of("key") }
        );
        await _anna.RefreshAsync();
        Assert.Equal(2, _anna.UnconfirmedContacts.Count);
    }

    [Fact]
    public async Task Confirm_AfterTheThiefRaisedTheCounter_Succeeds()
    {
        await EditContactsAsync(known => known with { Counter = JsonFields.MaxNumber });
        await _anna.ReplaceKeysAsync();
        await ConfirmBankAsync(_anna);
        await ShareAsync(_anna, _theBank);
    }

    [Fact]
    public async Task Lost_WithAnUnconfirmedContact_DoesNotOfferItsInvitation()
    {
        await _anna.ReplaceKeysAsync();
        var store = new MemoryVaultStore();
        await ConfirmBankAsync(await _people.DeviceOf("anna", store));
        await _anna.DeleteAccountAsync();

        VaultOptions options = _people.Vault.OptionsFor("anna") with { Store = store, DiscardStore = true };
        using VaultClient again = await VaultClient.OpenAsync(People.RootOf("anna"), options);

        Assert.Equal(_theBank.Name, Assert.Single(again.Lost!.Contacts).Name);
    }

    [Fact]
    public async Task IsKnownTo_AfterATheft_IsFalseUntilTheContactHasTheNewInvitation()
    {
        await _bank.AskAsync(_bank.Contacts[0], "name", People.Words);
        await _anna.RefreshAsync();
        Assert.Equal((true, false), (_anna.IsKnownTo(_theBank), _anna.IsKnownTo(_thief)));

        await _anna.ReplaceKeysAsync();
        Assert.False(_anna.IsKnownTo(_theBank));

        await _bank.AskAsync(await _bank.AddContactAsync("Anna", _anna.Invitation), "name", People.Words);
        await _anna.RefreshAsync();
        Assert.True(_anna.IsKnownTo(_theBank));
    }

    private Task<VaultSession> OpenSessionAsync() =>
        AccountOpening.OpenAsync(People.RootOf("anna"), _people.Vault.OptionsFor("anna"), default);

    private async Task EditContactsAsync(Func<Contact, Contact> edit)
    {
        using VaultSession session = await OpenSessionAsync();
        await session.ChangeAsync(
            draft => draft.Keyring = draft.Keyring with { Contacts = [.. draft.Keyring.Contacts.Select(edit)] },
            default
        );
    }

    private void ShowList(string? list) =>
        _people.Vault.Script.Open = honest =>
            honest.Where(message => !message.HasConfirmations).Concat(list is null ? [] : [new OpenResponse { Confirmations = list }]);

    private Task<VaultContact> ConfirmBankAsync(VaultClient device) => device.AddContactAsync(_theBank.Name, _bank.Invitation);

    private Task<VaultShare> ShareAsync(VaultClient device, VaultContact reader) =>
        device.ShareAsync(_passport.Id, reader, People.Words, People.Tomorrow);

    private async Task AssertRefusedAsync(VaultClient device, VaultContact reader) =>
        Assert.Equal(VaultFailure.Unconfirmed, (await Assert.ThrowsAsync<VaultException>(() => ShareAsync(device, reader))).Failure);
}
