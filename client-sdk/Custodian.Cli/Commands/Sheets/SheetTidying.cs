using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Sheets;

/// <summary>Makes the vault's passes match the sheets, after a recovery. A person without sheets pays no call for it.</summary>
internal static class SheetTidying
{
    /// <summary>Tidies up if the custodians have shown a sheet by now. The person has the key already, so no failure counts.</summary>
    internal static Task AfterAsync(KeyCommandContext call, SheetLook sheets, RecoverResult recovered, CancellationToken cancellation)
    {
        bool isSettled = recovered.OtherKeys.IsEmpty && !VaultRoots.IsBeingReplaced(recovered) && !VaultRoots.IsWalkUnfinished(recovered);
        return sheets.SoFar is { Sheets.Count: > 0 } && isSettled
            ? VaultOfKey.TryAsync(call, (servers, either) => servers.TidySheetsAsync(recovered.PrivateKey, either), cancellation)
            : Task.CompletedTask;
    }

    /// <summary>Warns if the vault may not know which sheets can read it.</summary>
    internal static void WarnOfVault(Reporter reporter, VaultException? error)
    {
        if (error is not null)
        {
            reporter.Warn($"your vault may not know which sheets can read it: {Wording.Of(error)}", "run custody sheet list again later");
        }
    }
}
