using Custodian.Client.Testing;

namespace Custodian.Vault.Tests.Client;

/// <summary>An ask that the user has answered or declined does not come back.</summary>
public sealed class DismissedAskTests : RequestedUserTests
{
    private readonly MemoryVaultStore _store = new();
    private VaultItem _passport = null!;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        (VaultContact anna, _) = await People.IntroduceAsync(_anna, _bank.Client);
        _passport = await People.PutAsync(_anna, "Passport", "P123");
        foreach (string kind in new[] { "passport", "address", "salary" })
        {
            await _bank.Client.AskAsync(anna, kind, People.Words);
        }

        _anna = await RestartAsync();
    }

    [Fact]
    public async Task Asks_AnsweredOrDeclined_KeepTheirPlacesHereAndAreGoneElsewhere()
    {
        await _anna.DeclineAsync((await _anna.AsksAsync())[2]);
        await AnswerAsync(await RestartAsync(), 0);

        Assert.Equal("passport answered, address, salary declined", await ListAsync(await RestartAsync()));
        Assert.Equal("address", await ListAsync(await DeviceAsync()));
    }

    [Fact]
    public async Task Answer_WhoseDismissalFails_SharesAndIsDismissedWithTheNext()
    {
        _vault.Script.Failures["Dismiss"] = RefusedCall.Because(RefusalReason.InvalidRequest);
        await AnswerAsync(_anna, 0);
        await Assert.ThrowsAsync<VaultException>(async () => await _anna.DeclineAsync((await _anna.AsksAsync())[1]));
        Assert.Equal("passport answered, address, salary", await ListAsync(_anna));

        _vault.Script.Failures.Clear();
        await AnswerAsync(await RestartAsync(), 2);

        Assert.Equal("address", await ListAsync(await DeviceAsync()));
    }

    [Fact]
    public async Task Asks_SettledMoreThan90DaysAgo_AreNotListed()
    {
        await AnswerAsync(_anna, 0);
        _clock.Advance(TimeSpan.FromDays(91));

        Assert.DoesNotContain("passport", await ListAsync(await RestartAsync()), StringComparison.Ordinal);
    }

    private static async Task<string> ListAsync(VaultClient device) =>
        string.Join(
            ", ",
            (await device.AsksAsync()).Select(ask =>
                ask.Kind
                + (
                    ask.IsDeclined ? " declined"
                    : ask.IsAnswered ? " answered"
                    : ""
                )
            )
        );

    private async Task AnswerAsync(VaultClient device, int index) =>
        await device.AnswerAsync((await device.AsksAsync())[index], _passport.Id, People.Words, People.Tomorrow);

    private Task<VaultClient> RestartAsync() => DeviceAsync(options => options with { Store = _store });
}
