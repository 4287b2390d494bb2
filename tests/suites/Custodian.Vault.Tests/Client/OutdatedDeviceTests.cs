namespace Custodian.Vault.Tests.Client;

/// <summary>The user decides on one device, by a list that another device of theirs has changed since.</summary>
public sealed class OutdatedDeviceTests : VaultUserTests
{
    private VaultClient _phone = null!;
    private VaultItem _passport = null!;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _passport = await People.PutAsync(_anna, "Passport", "P123");
        _phone = await _people.DeviceOf("anna");
    }

    [Fact]
    public async Task Share_WithAContactWhoWasRemoved_IsRefused()
    {
        (_, VaultContact bank) = await People.IntroduceAsync(_anna, await _people.DeviceOf("bank"));
        await _phone.RefreshAsync();
        await _phone.RemoveContactAsync(bank);

        VaultException refused = await Assert.ThrowsAsync<VaultException>(() =>
            _anna.ShareAsync(_passport.Id, bank, People.Words, People.Tomorrow)
        );

        Assert.Equal(VaultFailure.NotFound, refused.Failure);
        Assert.Empty(_anna.Shares);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Remove_OfSomethingThatHasANewVersion_RemovesNothing(bool isWholeAccount)
    {
        await _phone.PutVersionAsync(_passport.Id, new MemoryStream("P456"u8.ToArray()), _passport.Card);

        VaultException outdated = await Assert.ThrowsAsync<VaultException>(() =>
            isWholeAccount ? _anna.DeleteAccountAsync() : _anna.RemoveAsync(_passport.Id)
        );

        Assert.Equal(VaultFailure.Outdated, outdated.Failure);
        Assert.Equal("P456", await People.ReadAsync(_phone, _passport));
        Assert.Equal(2u, Assert.Single(_anna.List()).Version);
    }

    [Fact]
    public async Task Remove_AfterAnotherItemWasStored_RemovesOnlyWhatIsMeant()
    {
        await People.PutAsync(_phone, "Address", "1 New Road");
        await _anna.RemoveAsync(_passport.Id);
        Assert.Equal("Address", Assert.Single(_anna.List()).Card.Name);
    }
}
