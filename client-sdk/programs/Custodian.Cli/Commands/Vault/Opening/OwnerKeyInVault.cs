using Custodian.Cli.Secrets;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>Keeps the owner key in the vault, so that the key's file and the login can set a new secret on any device.</summary>
internal static class OwnerKeyInVault
{
    /// <summary>
    /// Runs <see cref="KeyCommandContext.ReplaceAsync"/>, and stores the new record's owner key in the vault, because the former owner key
    /// no longer works.
    /// </summary>
    internal static async Task<EnrollResult> ReplaceAsync(
        KeyCommandContext call,
        SecretBytes key,
        SecretBytesReading.Reading<Task<EnrollResult>> replace,
        CancellationToken cancellation
    )
    {
        EnrollResult made = await call.ReplaceAsync(key, replace);
        await KeepAsync(call, key, made.Record.Id, made.OwnerKey, cancellation);
        return made;
    }

    /// <summary>
    /// Stores a record's owner key in the vault. Failures are ignored, because this optional step must not fail the command.
    /// </summary>
    internal static Task KeepAsync(
        KeyCommandContext call,
        SecretBytes key,
        RecordId record,
        SecretBytes ownerKey,
        CancellationToken cancellation
    ) =>
        call.State?.IsKeyInUse == true && key.WithBytes(VaultRoots.MadeFor) == RootHolder.Custodians
            ? VaultForKeyCommand.TryAsync(call, (servers, either) => servers.KeepOwnerKeyAsync(key, record, ownerKey, either), cancellation)
            : Task.CompletedTask;
}
