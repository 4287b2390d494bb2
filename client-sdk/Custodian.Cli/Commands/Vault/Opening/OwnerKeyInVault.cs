using Custodian.Cli.Secrets;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>Keeps the owner key in the vault, so that the key's file and the login can set a new secret on any device.</summary>
internal static class OwnerKeyInVault
{
    /// <summary><see cref="KeyCommandContext.ReplaceAsync"/>. The former owner key ends, so the vault gets the new one.</summary>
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

    /// <summary>The command's own work matters more, so no failure counts.</summary>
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
