using Custodian.Client;

namespace Custodian.Vault;

/// <summary>
/// The addresses to which the servers send warnings. Only a server that keeps something of the user's learns one; the others would drop it
/// after 30 days. For a first sheet, pass the addresses to <see cref="AccountSheets.BeginAsync"/>.
/// </summary>
public sealed class AccountNotices
{
    private readonly UnlockedAccount _account;
    private bool _hasSheets;

    internal AccountNotices(UnlockedAccount account) => _account = account;

    /// <inheritdoc cref="UserServers.NoticesAsync"/>
    public Task<NoticeOverview> ReadAsync(CancellationToken cancellation = default) =>
        AskAsync(servers => servers.NoticesAsync(cancellation), cancellation);

    /// <inheritdoc cref="UserServers.ChangeAddressesAsync"/>
    public Task<NoticeOverview> ChangeAsync(AddressChange change, CancellationToken cancellation = default) =>
        AskAsync(servers => servers.ChangeAddressesAsync(change, cancellation), cancellation);

    /// <inheritdoc cref="UserServers.SendTestMailAsync"/>
    public Task<NoticeOverview> SendTestMailAsync(CancellationToken cancellation = default) =>
        AskAsync(servers => servers.SendTestMailAsync(cancellation), cancellation);

    private async Task<NoticeOverview> AskAsync(Func<UserServers, Task<NoticeOverview>> ask, CancellationToken cancellation)
    {
        RootHolder level = _account.Level;
        if (level != RootHolder.Custodians && _account.Servers.Custodians is { } custodians)
        {
            // If no custodian answers, their last word counts.
            SheetOverview seen = await custodians.SheetsAsync(default, cancellation).ConfigureAwait(false);
            _hasSheets = seen.Silent.Length < seen.Nodes.Count ? seen.Sheets.Any(sheet => sheet.State != SheetState.Deleted) : _hasSheets;
        }

        return await ask(_account.Device.ServersAt(0, level == RootHolder.Custodians || _hasSheets, level == RootHolder.Service))
            .ConfigureAwait(false);
    }
}
