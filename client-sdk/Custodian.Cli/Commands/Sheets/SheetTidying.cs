using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Sheets;

/// <summary>Makes the vault's passes match the sheets, after a recovery. A person without sheets pays no call for it.</summary>
internal static class SheetTidying
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    /// <summary>Tidies up if the custodians have shown a sheet by now. The person has the key already, so no failure counts.</summary>
    internal static async Task AfterAsync(KeyCommandContext call, SheetLook sheets, RecoverResult recovered, CancellationToken cancellation)
    {
        bool isSettled = recovered.OtherKeys.IsEmpty && !VaultRoots.IsBeingReplaced(recovered) && !VaultRoots.IsWalkUnfinished(recovered);
        if (sheets.SoFar is not { Sheets.Count: > 0 } || !isSettled)
        {
            return;
        }

        using CancellationTokenSource patience = new(call.Environment.Timeouts.For(Patience), call.Environment.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(patience.Token, cancellation);
        try
        {
            await using VaultOfKey? vault = VaultOfKey.Find(call, new VaultAccess());
            await SheetOwner.Servers(call, vault).TidySheetsAsync(recovered.PrivateKey, either.Token);
        }
        catch (Exception error) when (error is OperationCanceledException or CommandFailedException or CustodyException) { }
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
