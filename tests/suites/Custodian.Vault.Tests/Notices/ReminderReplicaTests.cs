using Custodian.Vault.Tests.Replicas;

namespace Custodian.Vault.Tests.Notices;

/// <summary>Two replicas both take themselves for the leader.</summary>
[Trait("Stage", "vault")]
public sealed class ReminderReplicaTests : TwoReplicasTests
{
    [Fact]
    public async Task Reminder_ByTwoReplicasAtOnce_IsStoredOnce()
    {
        _first.StoreNotices();
        _second.StoreNotices();
        await At(_second, _anna).SetAddressesAsync("anna@mail.example");
        await _anna.AskForResetAsync();
        await _first.Runtime.Store.ForgetNoticesAsync();
        _folder.Edit($"UPDATE accounts SET reset_ms = reset_ms - {8 * TimeSpan.MillisecondsPerDay} WHERE reset_ms <> 0");

        await Task.WhenAll(_first.TidyAsync(), _second.TidyAsync());

        Assert.Equal(["anna@mail.example vault.reset"], await _second.TakeMailsAsync(_anna));
        Assert.Equal(["vault.reset"], await _second.Runtime.Store.TakeWebhookTypesAsync());
    }
}
