using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Host;
using Custodian.Vault.Tests.Service;
using Microsoft.Extensions.DependencyInjection;
using NoticeState = Custodian.Protocol.Wire.NoticeState;

namespace Custodian.Vault.Tests.Notices;

/// <summary>A device's calls about notices, and what a test needs of its vault for them.</summary>
internal static class NoticeCalls
{
    internal static async Task<NoticeState> SetAddressesAsync(this Device device, params string[] addresses) =>
        await device.Client.SetAddressesAsync(
            new SetAddressesRequest
            {
                VaultId = Person.Vault.Value,
                Addresses = { addresses },
                Language = "en",
            }
        );

    internal static async Task<NoticeState> GetNoticesAsync(this Device device) =>
        await device.Client.GetNoticesAsync(new GetNoticesRequest { VaultId = Person.Vault.Value });

    internal static async Task<NoticeState> SendTestMailAsync(this Device device) =>
        await device.Client.SendTestMailAsync(new SendTestMailRequest { VaultId = Person.Vault.Value });

    /// <returns>When the reset takes effect.</returns>
    internal static async Task<long> AskForResetAsync(this Device device) =>
        (await device.Client.ResetAsync(new ResetRequest { VaultId = Person.Vault.Value })).ResetMs;

    /// <summary>Makes the vault store mails and webhooks. It delivers none.</summary>
    internal static void StoreNotices(this ServedVault vault) => vault.Runtime.Store.NoticeWays = new(Mail: true, [Person.Vault.Value]);

    internal static Task TidyAsync(this ServedVault vault) => vault.Services.GetRequiredService<Housekeeping>().TidyAsync();

    internal static Task<List<string>> TakeMailsAsync(this ServedVault vault, Device device) =>
        vault.Runtime.Store.TakeMailsAsync(vault.Runtime.Store.Rows.Of(device.Person.Account));
}
