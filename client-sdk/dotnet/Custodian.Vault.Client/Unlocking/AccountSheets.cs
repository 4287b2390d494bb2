using Custodian.Client;

namespace Custodian.Vault;

/// <summary>
/// The user's recovery sheets. The account also updates each sheet's permission to read the vault. A node's failure is reported in the
/// result, and is not thrown.
/// </summary>
public sealed class AccountSheets
{
    private readonly UnlockedAccount _account;

    internal AccountSheets(UnlockedAccount account) => _account = account;

    private UserServers Servers => _account.Device.ServersAt(0, withService: _account.Level == RootHolder.Service);

    /// <summary>
    /// Lists the recovery sheets. It also repairs their permissions to read the vault, and deletes the remains of sheets that were never
    /// finished.
    /// </summary>
    public Task<TidiedSheets> ListAsync(CancellationToken cancellation = default) =>
        _account.StepQueue.TakeAsync(() => TidyAsync(cancellation), cancellation);

    /// <inheritdoc cref="CustodianClient.SheetHistoryAsync"/>
    public Task<SheetHistory> HistoryAsync(CancellationToken cancellation = default) =>
        _account.StepQueue.TakeAsync(() => Servers.SheetCustodians.SheetHistoryAsync(cancellation), cancellation);

    /// <inheritdoc cref="UserServers.BeginSheetAsync" path="/*[not(@name='root')]"/>
    public Task<UserSheetDraft> BeginAsync(
        SheetOptions options,
        AddressChange? addresses = null,
        CancellationToken cancellation = default
    ) =>
        _account.StepQueue.TakeAsync(
            () =>
                _account.VaultError is { } closed ? throw closed : Servers.BeginSheetAsync(_account.Key, options, addresses, cancellation),
            cancellation
        );

    /// <summary>
    /// Stops a recovery sheet: cancels its running claim, and blocks new claims. If the result is not complete, call this again.
    /// </summary>
    public Task<UserSheetChange> StopAsync(SheetSummary sheet, CancellationToken cancellation = default) =>
        _account.StepQueue.TakeAsync(() => Servers.StopSheetAsync(sheet, _account.Key, cancellation), cancellation);

    /// <summary>Lets a stopped sheet be claimed again.</summary>
    public Task<UserSheetChange> ResumeAsync(SheetSummary sheet, CancellationToken cancellation = default) =>
        _account.StepQueue.TakeAsync(() => Servers.ResumeSheetAsync(sheet, _account.Key, cancellation), cancellation);

    /// <inheritdoc cref="UserServers.DeleteSheetAsync" path="/*[not(@name='root')]"/>
    public Task<UserSheetChange> DeleteAsync(SheetSummary sheet, CancellationToken cancellation = default) =>
        _account.StepQueue.TakeAsync(() => Servers.DeleteSheetAsync(sheet, _account.Key, cancellation), cancellation);

    internal async Task<TidiedSheets> TidyAsync(CancellationToken cancellation)
    {
        if (_account.VaultError is { } closed)
        {
            SheetOverview seen = await Servers.SheetsAsync(_account.Key, cancellation).ConfigureAwait(false);
            return new(seen) { VaultError = closed as VaultException ?? new(VaultFailure.Refused, closed.Message, closed) };
        }

        bool isWalking = await _account.FindTheftAsync(cancellation).ConfigureAwait(false);
        return await Servers.SheetsOf(_account.Key).TidyAsync(isWalking, cancellation).ConfigureAwait(false);
    }
}
