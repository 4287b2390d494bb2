using Custodian.Client;
using Custodian.Vault.Unlocking;

namespace Custodian.Vault;

/// <summary>
/// The email addresses to which the servers send warnings. Only servers that keep data of the user get the addresses, because other servers
/// would drop them after 30 days. For the user's first recovery sheet, pass the addresses to <see cref="AccountSheets.BeginAsync"/>.
/// </summary>
public sealed class AccountNotices
{
    private readonly UnlockedAccount _account;
    private SheetSummary[] _sheets = [];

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

    /// <summary>
    /// Returns a question for the user if a new custodian has no email address to send warnings to. Show it. Then add its addresses with
    /// <see cref="ChangeAsync"/>, or call <see cref="DeclineAsync"/>. Null if there is nothing to ask.
    /// </summary>
    public async Task<AddressQuestion?> ToConfirmAsync(CancellationToken cancellation = default)
    {
        UserServers servers = await ServersAsync(cancellation).ConfigureAwait(false);
        string[] declined = _account.Device.Notes.Read().DeclinedNodes ?? [];
        IEnumerable<NodeId> present = (servers.Custodians?.Custodians.Participants ?? []).Select(node => node.Id);
        NodeId[] keeping = [.. present.Where(node => WillKeep(node) && !declined.Contains(node.Value))];
        return keeping is [] ? null : AddressQuestion.Of((await servers.NoticesAsync(cancellation).ConfigureAwait(false)).Servers, keeping);

        // A node needs the user's email address for warnings if it keeps, or will keep, the user's key or a recovery sheet. If a sheet is
        // due for replacement, every present node will keep the new sheet.
        bool WillKeep(NodeId node) =>
            _account.Level == RootHolder.Custodians || _sheets.Any(sheet => sheet.ShouldBeReplaced || sheet.AtNodes.ContainsKey(node));
    }

    /// <summary>
    /// Records that the user gives no email address to the custodians that <see cref="ToConfirmAsync"/> names now. This device does not ask
    /// about them again.
    /// </summary>
    public async Task DeclineAsync(CancellationToken cancellation = default)
    {
        IReadOnlyList<NodeId> nodes = (await ToConfirmAsync(cancellation).ConfigureAwait(false))?.Nodes ?? [];
        _account.Device.Notes.Change(notes => notes with { DeclinedNodes = [.. notes.DeclinedNodes ?? [], .. nodes.Select(n => n.Value)] });
    }

    private async Task<NoticeOverview> AskAsync(Func<UserServers, Task<NoticeOverview>> ask, CancellationToken cancellation) =>
        await ask(await ServersAsync(cancellation).ConfigureAwait(false)).ConfigureAwait(false);

    private async Task<UserServers> ServersAsync(CancellationToken cancellation)
    {
        RootHolder level = _account.Level;
        if (level != RootHolder.Custodians && _account.Servers.Custodians is { } custodians)
        {
            // If no custodian answers, the list of recovery sheets from the previous call is kept.
            SheetOverview seen = await custodians.SheetsAsync(default, cancellation).ConfigureAwait(false);
            _sheets = seen.Silent.Length < seen.Nodes.Count ? [.. seen.Sheets.Where(sheet => sheet.State != SheetState.Deleted)] : _sheets;
        }

        // The client is for the enrolment that this device uses, because a retired node may hold that enrolment's record and no other
        // record of the user.
        AccountDevice device = _account.Device;
        return device.ServersAt(device.Start, level == RootHolder.Custodians || _sheets.Length > 0, level == RootHolder.Service);
    }
}
