using Custodian.Client;
using Custodian.Vault.Sheets;

namespace Custodian.Vault;

// Recovery sheets at the custodians, together with their passes at the vault (sheets.md).
public sealed partial class UserServers
{
    /// <summary>Lists the user's recovery sheets. It asks only the custodians, needs only the login, and changes nothing.</summary>
    /// <param name="root">With it, each sheet says whether it <see cref="SheetSummary.HoldsKey"/>. Default null.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="ArgumentException"><see cref="Custodians"/> is null.</exception>
    /// <exception cref="TokenRejectedException">No token names a user, or they name two.</exception>
    public Task<SheetOverview> SheetsAsync(SecretBytes? root = null, CancellationToken cancellation = default) =>
        root is null ? SheetCustodians.SheetsAsync(default, cancellation) : SheetsOf(root).ListAsync(cancellation);

    /// <summary>
    /// Makes the vault's passes match the sheets, and deletes what is left of sheets that were never finished. Call it after each
    /// unlocking, unless <see cref="VaultRoots.IsWalkUnfinished"/>. It changes nothing while the vault's root is being replaced, and throws
    /// nothing for servers that fail. Show the user <see cref="TidiedSheets.WithoutPass"/> and <see cref="TidiedSheets.VaultError"/>.
    /// </summary>
    /// <param name="root">The vault's root.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <inheritdoc cref="SheetsAsync" path="/exception"/>
    public Task<TidiedSheets> TidySheetsAsync(SecretBytes root, CancellationToken cancellation = default) =>
        SheetsOf(root).TidyAsync(isWalking: false, cancellation);

    /// <summary>Begins a recovery sheet: chooses its number, and draws its code. It needs every present node, and stores nothing.</summary>
    /// <param name="root">The vault's root. The sheet keeps it with the very line ends that open the vault.</param>
    /// <param name="options">Kind and wait. A root that <see cref="VaultRoots.MadeFor"/> knows counts as random.</param>
    /// <param name="addresses">The addresses for notices to set with the sheet. Default null: they stay as they are.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>The draft, for the caller to dispose.</returns>
    /// <exception cref="ArgumentException"><see cref="Custodians"/> is null, or root, options or addresses do not fit.</exception>
    /// <exception cref="CustodyException">A node does not answer, or takes no further sheet.</exception>
    /// <exception cref="VaultException">The root does not open the vault, or is being replaced.</exception>
    public Task<UserSheetDraft> BeginSheetAsync(
        SecretBytes root,
        SheetOptions options,
        AddressChange? addresses = null,
        CancellationToken cancellation = default
    )
    {
        ArgumentNullException.ThrowIfNull(root);
        ArgumentNullException.ThrowIfNull(options);
        _ = SheetCustodians;
        return UserSheetDraft.BeginAsync(this, root, options, addresses, cancellation);
    }

    /// <summary>Ends a claim, and refuses further ones. It needs only the login, and throws nothing for servers that fail.</summary>
    /// <param name="sheet">From <see cref="SheetsAsync"/>.</param>
    /// <param name="root">With it, the sheet's pass is removed too. Default null: <see cref="TidySheetsAsync"/> does that later.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="ArgumentException"><see cref="Custodians"/> is null.</exception>
    public Task<UserSheetChange> StopSheetAsync(SheetSummary sheet, SecretBytes? root = null, CancellationToken cancellation = default) =>
        root is null ? AtNodesAsync(SheetCustodians.StopSheetAsync(sheet, cancellation)) : SheetsOf(root).StopAsync(sheet, cancellation);

    /// <summary>Lets a stopped sheet be claimed again. It needs only the login, and throws nothing for servers that fail.</summary>
    /// <param name="sheet">From <see cref="SheetsAsync"/>.</param>
    /// <param name="root">
    /// With it, the sheet gets its pass back. Default null: the holder cannot read the vault until <see cref="TidySheetsAsync"/> has run.
    /// </param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="ArgumentException"><see cref="Custodians"/> is null.</exception>
    public Task<UserSheetChange> ResumeSheetAsync(SheetSummary sheet, SecretBytes? root = null, CancellationToken cancellation = default) =>
        root is null
            ? AtNodesAsync(SheetCustodians.ResumeSheetAsync(sheet, cancellation))
            : SheetsOf(root).ResumeAsync(sheet, cancellation);

    /// <summary>Deletes a sheet and its pass. It throws nothing for servers that fail.</summary>
    /// <param name="sheet">From <see cref="SheetsAsync"/>.</param>
    /// <param name="root">The key that the sheet holds.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="ArgumentException"><see cref="Custodians"/> is null.</exception>
    /// <exception cref="OwnerKeyRejectedException">The sheet holds another key.</exception>
    public Task<UserSheetChange> DeleteSheetAsync(SheetSummary sheet, SecretBytes root, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(sheet);
        return SheetsOf(root).DeleteAsync(sheet, cancellation);
    }

    /// <summary>
    /// Deletes all sheets that hold a key, and their passes. Call it before you delete the key or the vault: without the key, nobody can
    /// delete these sheets. Name them to the user first. It throws nothing for servers that fail.
    /// </summary>
    /// <param name="root">The key.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="ArgumentException"><see cref="Custodians"/> is null.</exception>
    public Task<SheetRemoval> DeleteSheetsAsync(SecretBytes root, CancellationToken cancellation = default) =>
        SheetsOf(root).DeleteAllAsync(cancellation);

    /// <summary>
    /// Whether the key from a sheet may become this login's root: the sheet is this login's, and the key opens its present vault. Anybody
    /// can make a sheet with a key of their choice. So if this is false, use the key only with
    /// <see cref="VaultClient.OpenWithSheetAsync(OpenedSheet, VaultOptions, CancellationToken)"/>.
    /// </summary>
    /// <param name="sheet">The opened sheet.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="ArgumentException"><see cref="Vault"/> is null.</exception>
    /// <exception cref="VaultException">The vault does not tell.</exception>
    public async Task<bool> MayBecomeRootAsync(OpenedSheet sheet, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(sheet);
        Require(Vault is not null, "Vault should be given");
        return sheet.IsOwn
            && await new Transport.VaultTokens(Vault!).AccountAsync(cancellation).ConfigureAwait(false)
                == new VaultAccount(Vault!.Vault, sheet.Issuer, sheet.Subject)
            && (await ShownKeyrings.AskAsync(Vault, cancellation).ConfigureAwait(false)).PresentFit(sheet.PrivateKey) == KeyMatch.Opened;
    }

    internal CustodianClient SheetCustodians => Custodians ?? throw new ArgumentException("Custodians should be given");

    private static async Task<UserSheetChange> AtNodesAsync(Task<SheetChange> change) => new(await change.ConfigureAwait(false), null);

    internal UserSheetsFlow SheetsOf(SecretBytes root)
    {
        ArgumentNullException.ThrowIfNull(root);
        return new UserSheetsFlow(SheetCustodians, Vault, root);
    }
}
