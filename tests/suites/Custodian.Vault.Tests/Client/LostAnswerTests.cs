namespace Custodian.Vault.Tests.Client;

/// <summary>The vault makes a change, but the connection breaks before the device knows.</summary>
public sealed class LostAnswerTests : VaultUserTests
{
    private const int MoreThanRetries = 5;

    private VaultContact _bank = null!;
    private VaultItem _passport = null!;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        (_, _bank) = await People.IntroduceAsync(_anna, await _people.DeviceOf("bank"));
        _passport = await People.PutAsync(_anna, "Passport", "P123");
        _people.Vault.Script.LostChanges = MoreThanRetries;
    }

    /// <summary>If it seemed to fail, the user would drop the idea, and the contact could read anyway.</summary>
    [Fact]
    public async Task Share_WhoseAnswerIsLost_IsReturned()
    {
        VaultShare share = await ShareAsync();
        Assert.Equal(share.Id, Assert.Single(_anna.Shares).Id);
    }

    [Fact]
    public async Task DeleteAccount_WhoseAnswerIsLost_IsDone()
    {
        await _anna.DeleteAccountAsync();
        Assert.Empty(_anna.List());
    }

    /// <summary>The connection is gone altogether, so the device cannot find out.</summary>
    [Fact]
    public async Task Share_WhoseResultNobodyKnows_SaysSo()
    {
        _people.Vault.Script.OpensLeft = 0;
        VaultException unknown = await Assert.ThrowsAsync<VaultException>(ShareAsync);
        Assert.True(unknown.MayHaveChanged);

        _people.Vault.Script.OpensLeft = int.MaxValue;
        await _anna.RefreshAsync();
        Assert.Single(_anna.Shares);
    }

    private Task<VaultShare> ShareAsync() => _anna.ShareAsync(_passport.Id, _bank, People.Words, People.Tomorrow);
}
