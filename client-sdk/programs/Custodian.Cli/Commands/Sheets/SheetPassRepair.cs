using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Sheets;

/// <summary>Makes the vault's passes match the sheets, after a recovery. A person without sheets pays no call for it.</summary>
internal static class SheetPassRepair
{
    private const string Unchecked = "your vault may not know which sheets can read it";

    /// <summary>Tidies up if the custodians have shown a sheet by now. The person has the key already, so a failure is a warning.</summary>
    internal static async Task AfterAsync(
        KeyCommandContext call,
        BackgroundSheetQuery sheets,
        RecoverResult recovered,
        CancellationToken cancellation
    )
    {
        bool isSettled = recovered.OtherKeys.IsEmpty && !VaultRoots.IsBeingReplaced(recovered) && !VaultRoots.IsWalkUnfinished(recovered);
        if (sheets.SoFar is not { Sheets.Count: > 0 } || !isSettled)
        {
            return;
        }

        TidiedSheets? tidied = null;
        bool mayHaveVault = true;
        await VaultForKeyCommand.TryAsync(call, TidyAsync, cancellation);
        WarnOfPasses(call.Reporter, tidied);
        if (tidied is null && mayHaveVault && !cancellation.IsCancellationRequested)
        {
            call.Reporter.Warn($"{Unchecked}: the check did not finish", "run custody sheet list");
        }

        async Task TidyAsync(UserServers servers, CancellationToken either)
        {
            mayHaveVault = servers.Vault is not null;
            tidied = await servers.TidySheetsAsync(recovered.PrivateKey, either);
        }
    }

    /// <summary>Warns of the sheets without a pass, or else of the vault's failure. A deleted sheet that was opened counts too.</summary>
    internal static void WarnOfPasses(Reporter reporter, TidiedSheets? tidied)
    {
        if (tidied is { WithoutPass.IsEmpty: false })
        {
            SheetWarnings.OfMissingPasses(reporter, tidied.WithoutPass, tidied.VaultError);
        }
        else if (tidied is { Overview.Sheets.Count: > 0 })
        {
            WarnOfVault(reporter, tidied.VaultError);
        }
    }

    /// <summary>Warns if the vault may not know which sheets can read it.</summary>
    internal static void WarnOfVault(Reporter reporter, VaultException? error)
    {
        if (error is not null)
        {
            reporter.Warn($"{Unchecked}: {Wording.Of(error)}", "run custody sheet list again later");
        }
    }
}
