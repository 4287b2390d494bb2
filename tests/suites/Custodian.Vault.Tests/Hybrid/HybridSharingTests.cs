using Custodian.Vault.Tests.Business;
using Custodian.Vault.Tests.Client;

namespace Custodian.Vault.Tests.Hybrid;

/// <summary>Which key a sender uses, and what a reader still opens.</summary>
public sealed class HybridSharingTests : IAsyncLifetime
{
    private People _people = null!;
    private VaultClient _anna = null!;
    private VaultClient _bank = null!;
    private VaultContact _toAnna = null!;
    private VaultContact _toBank = null!;
    private VaultItem _passport = null!;

    public async ValueTask InitializeAsync()
    {
        _people = await People.StartAsync();
        (_anna, _bank) = (await _people.DeviceOf("anna"), await _people.DeviceOf("bank"));
        await Task.WhenAll(_anna.RemoveHybridKeyAsync(), _bank.RemoveHybridKeyAsync());
        (_toAnna, _toBank) = await People.IntroduceAsync(_anna, _bank);
        _passport = await People.PutAsync(_anna, "Passport", "a scan");
    }

    public async ValueTask DisposeAsync() => await _people.DisposeAsync();

    [Fact]
    public async Task Share_OnlyWhileTheKeyIsPublished_IsHybrid_AndAllStayReadableAfterNewKeys()
    {
        Assert.False((await ShareAsync(_anna)).IsHybrid);
        await _bank.PublishHybridKeyAsync();
        Assert.True((await ShareAsync(_anna)).IsHybrid);
        await _bank.RemoveHybridKeyAsync();
        VaultOptions options = _people.Vault.OptionsFor("anna") with { AllowDowngrade = (_, _) => Task.FromResult(true) };
        using VaultClient lenient = await VaultClient.OpenAsync(People.RootOf("anna"), options);
        Assert.False((await ShareAsync(lenient)).IsHybrid);

        await _bank.ReplaceKeysAsync();

        Assert.False(await _bank.IsHybridKeyPublishedAsync());
        IReadOnlyList<SharedItem> items = await _bank.SharedWithMeAsync();
        Assert.Equal((3, 1), (items.Count, items.Count(item => item.IsHybrid)));
        await Assert.AllAsync(items, async item => Assert.Equal("Passport", (await _bank.GetSharedAsync(item, Stream.Null)).Name));
    }

    [Fact]
    public async Task ReplaceKeys_WithAPublishedKey_PublishesANewOne_AndTheFormerProvesNoContact()
    {
        await _bank.PublishHybridKeyAsync();
        await ShareAsync(_anna);
        await _bank.RefreshAsync();
        Assert.True(_bank.IsKnownTo(_toAnna));

        await _bank.ReplaceKeysAsync();

        Assert.False(_bank.IsKnownTo(_toAnna));
        _toBank = await _anna.AddContactAsync("The bank", _bank.Invitation);
        Assert.True((await ShareAsync(_anna)).IsHybrid);
        await _bank.RefreshAsync();
        Assert.True(_bank.IsKnownTo(_toAnna));
    }

    [Fact]
    public async Task Share_VaultShowsAFormerOrForeignHybridKey_SendsNothing()
    {
        string[] lies = [await PublishAsync(_bank), await PublishAsync(_anna), "no key"];
        await _bank.ReplaceKeysAsync();
        _toBank = await _anna.AddContactAsync("The bank", _bank.Invitation);

        foreach (string lie in lies)
        {
            _people.Vault.Script.HybridKey = _ => lie;

            var refusal = await Assert.ThrowsAsync<VaultException>(() => ShareAsync(_anna));

            Assert.Equal(VaultFailure.Untrustworthy, refusal.Failure);
            Assert.Contains("hybrid-key", refusal.Message, StringComparison.Ordinal);
        }

        Assert.Empty(await _bank.SharedWithMeAsync());
    }

    [Fact]
    public async Task Share_VaultWithholdsARequiredHybridKey_SendsNothing()
    {
        using VaultClient strict = await VaultClient.OpenAsync(
            People.RootOf("anna"),
            _people.Vault.OptionsFor("anna") with
            {
                RequireHybridKey = true,
            }
        );
        await _bank.PublishHybridKeyAsync();
        await ShareAsync(strict);

        _people.Vault.Script.HybridKey = _ => "";

        Assert.Equal(VaultCause.NoHybridKey, (await Assert.ThrowsAsync<VaultException>(() => ShareAsync(strict))).Cause);
        Assert.Equal(
            VaultCause.NoHybridKey,
            (await Assert.ThrowsAsync<VaultException>(() => strict.AskAsync(_toBank, "name", People.Words))).Cause
        );
        await _bank.RefreshAsync();
        Assert.True(Assert.Single(await _bank.SharedWithMeAsync()).IsHybrid);
    }

    [Fact]
    public async Task Share_VaultWithholdsTheKeyAfterAHybridShare_IsRefusedByDefault()
    {
        using VaultClient anna = await VaultClient.OpenAsync(People.RootOf("anna"), _people.Vault.OptionsFor("anna"));
        await _bank.PublishHybridKeyAsync();
        await ShareAsync(anna);

        _people.Vault.Script.HybridKey = _ => "";

        Assert.Equal(VaultCause.NoHybridKey, (await Assert.ThrowsAsync<VaultException>(() => ShareAsync(anna))).Cause);
    }

    [Fact]
    public async Task Sending_VaultWithholdsTheKeyAfterAHybridShare_NeedsTheAppsConsentOnEveryDevice()
    {
        List<VaultContact> asked = [];
        bool isAllowed = false;
        VaultOptions options = _people.Vault.OptionsFor("anna") with { AllowDowngrade = Allows };
        using VaultClient first = await VaultClient.OpenAsync(People.RootOf("anna"), options);
        await ShareAsync(first);
        await _bank.PublishHybridKeyAsync();
        await first.WithdrawAsync((await ShareAsync(first)).Id);
        Assert.Empty(asked);

        _people.Vault.Script.HybridKey = _ => "";

        using VaultClient next = await VaultClient.OpenAsync(People.RootOf("anna"), options with { Store = new MemoryVaultStore() });
        Func<Task>[] sendings = [() => ShareAsync(next), () => next.AskAsync(_toBank, "name", People.Words)];
        await Assert.AllAsync(sendings, async send =>
            Assert.Equal(VaultCause.NoHybridKey, (await Assert.ThrowsAsync<VaultException>(send)).Cause)
        );
        Assert.Equal([_toBank, _toBank], asked);
        Assert.Equal(2, next.Shares.Count);
        isAllowed = true;
        Assert.False((await ShareAsync(next)).IsHybrid);

        Task<bool> Allows(VaultContact reader, CancellationToken cancellation)
        {
            asked.Add(reader);
            return Task.FromResult(isAllowed);
        }
    }

    [Fact]
    public async Task HybridKey_Foreign_IsNotCalledPublished_AndIsReplacedOrRemoved()
    {
        VaultOptions publishing = _people.Vault.OptionsFor("bank") with { PublishHybridKey = true };

        Assert.True(await IsPublishedAfterAsync(() => _bank.PublishHybridKeyAsync()));
        Assert.True(await IsPublishedAfterAsync(async () => (await VaultClient.OpenAsync(People.RootOf("bank"), publishing)).Dispose()));
        Assert.False(await IsPublishedAfterAsync(() => _bank.RemoveHybridKeyAsync()));
        Assert.False((await ShareAsync(_anna)).IsHybrid);
        Assert.True(await IsPublishedAfterAsync(() => _bank.ReplaceKeysAsync()));

        async Task<bool> IsPublishedAfterAsync(Func<Task> repair)
        {
            await ForeignKey.PublishAsync(_bank);
            Assert.False(await _bank.IsHybridKeyPublishedAsync());
            await repair();
            return await _bank.IsHybridKeyPublishedAsync();
        }
    }

    [Fact]
    public async Task ReceivedShares_AShareForAForeignKey_IsUnreadableUntilItIsWithdrawn()
    {
        await ForeignKey.PublishAsync(_bank);

        VaultShare share = await ShareAsync(_anna);

        await _bank.RefreshAsync();
        Assert.Equal([_toAnna], (await _bank.ReceivedSharesAsync()).UnreadableFrom);
        await _anna.WithdrawAsync(share.Id);
        await _bank.RefreshAsync();
        Assert.Empty((await _bank.ReceivedSharesAsync()).UnreadableFrom);
    }

    [Fact]
    public async Task Answer_ToABusinessWithTheOption_IsHybrid_AndItsWithdrawalArrives()
    {
        using BusinessClient shop = new(
            People.RootOf("shop"),
            _people.Vault.OptionsFor("shop") with
            {
                PublishHybridKey = true,
            },
            BusinessTests.Site
        );
        using Customer carl = await Customer.BeginAsync(_people.Vault.OptionsFor("carl"), await shop.GetContactFileAsync());

        GivenAnswer given = await carl.AnswerAsync((await shop.MakeRequestAsync(BusinessTests.RequestFor("1"))).Link, "Carl", "1990-04-17");

        ReleasedAnswer? answer = await shop.ReleaseAsync(await BusinessTests.AnswersAsync(shop), "1", given.Code);
        Assert.Equal([true, true], answer!.Items.Select(item => item.IsHybrid));
        Assert.Equal("Carl", await BusinessTests.ReadAsync(shop, answer.Items[0]));
        await carl.App.WithdrawAsync(given.Shares[0].Id);
        Assert.Single((await shop.ReadNewsAsync(cursor: null)).Events.OfType<GrantChanged>());
    }

    private Task<VaultShare> ShareAsync(VaultClient device) => device.ShareAsync(_passport.Id, _toBank, People.Words, People.Tomorrow);

    /// <returns>The slot.</returns>
    private async Task<string> PublishAsync(VaultClient reader)
    {
        string slot = "";
        _people.Vault.Script.HybridKey = honest => slot = honest;
        await reader.PublishHybridKeyAsync();
        Assert.True(await reader.IsHybridKeyPublishedAsync());
        return slot;
    }
}
