using System.Diagnostics.CodeAnalysis;
using Custodian.Client;
using Custodian.Client.Access;

namespace Custodian.Vault;

// The holder of a recovery sheet reads the owner's vault.
public sealed partial class VaultClient
{
    /// <summary>
    /// Whether a recovery sheet has opened the account. Then the client only lists, reads and exports the account's own items.
    /// </summary>
    public bool IsOpenedWithSheet => _options.Pass is not null;

    /// <summary>
    /// Opens the account of a sheet's owner for reading. It needs no login, and stores nothing on the device. The owner's history shows
    /// each use. Every operation that needs the login fails with <see cref="VaultCause.OpenedWithSheet"/>.
    /// </summary>
    /// <param name="sheet">The opened sheet. The client copies what it needs, so dispose the sheet at any time.</param>
    /// <param name="place">The vault.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="VaultException">With <see cref="VaultCause.PassRejected"/>, the vault does not have the sheet's pass.</exception>
    [SuppressMessage("ApiDesign", "RS0026:Do not add multiple overloads with optional parameters", Justification = "the types decide")]
    public static Task<VaultClient> OpenWithSheetAsync(OpenedSheet sheet, VaultPlace place, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(place);
        return OpenWithSheetAsync(sheet, place.ToOptions(_ => ValueTask.FromResult("")), cancellation);
    }

    /// <inheritdoc cref="OpenWithSheetAsync(OpenedSheet, VaultPlace, CancellationToken)"/>
    /// <param name="sheet">The opened sheet. The client copies what it needs, so dispose the sheet at any time.</param>
    /// <param name="options">The vault's address, and the client's settings. Its token, store and upload folder are not used.</param>
    /// <param name="cancellation">Cancels.</param>
    [SuppressMessage("ApiDesign", "RS0026:Do not add multiple overloads with optional parameters", Justification = "the types decide")]
    public static async Task<VaultClient> OpenWithSheetAsync(
        OpenedSheet sheet,
        VaultOptions options,
        CancellationToken cancellation = default
    )
    {
        ArgumentNullException.ThrowIfNull(sheet);
        ArgumentNullException.ThrowIfNull(options);
        SigningKey pass = sheet.CopyPass();
        try
        {
            VaultOptions reading = options with
            {
                Pass = pass,
                Token = _ =>
                    ValueTask.FromResult(SheetTokens.Sign(pass, options.Vault.Value, options.TimeProvider, (sheet.Issuer, sheet.Subject))),
                Audience = null,
                SubjectClaim = "sub",
                Store = new MemoryVaultStore(),
                DiscardStore = false,
                UploadFolder = null,
            };
            (_, VaultSession? session) = await ShownKeyrings.OpenAsync(reading, sheet.PrivateKey, cancellation).ConfigureAwait(false);
            return new VaultClient(reading, session ?? throw VaultException.WrongRoot());
        }
        catch
        {
            pass.Dispose();
            throw;
        }
    }
}
