using static Custodian.Cli.Commands.Theft.TheftStep;

namespace Custodian.Cli.Commands.Theft;

/// <summary>
/// The steps that are left after a theft. Pure. In doubt, the recovered key counts as stolen: one replacement too many does no harm. The
/// former record goes last, so the custodians always keep a key that opens the vault.
/// </summary>
internal static class TheftRule
{
    /// <summary>The steps in their order. None if the vault may need a record that they would destroy.</summary>
    internal static ImmutableArray<TheftStep> Steps(TheftFindings found)
    {
        TheftStep[] settle = found.Vault == VaultFinding.TwoRoots ? [SettleVault] : [];
        TheftStep[] finishMove = found.HasFormerKeys ? [ReplaceKeys] : [];
        return (found.Unfinished, found.Vault) switch
        {
            (_, VaultFinding.Closed) or ({ HasVault: true }, VaultFinding.None) => [],
            (null, _) when !found.OpensVault => [KeepFormerKey, Deposit, Recover, KeepNewKey, Retire],
            (null, _) =>
            [
                KeepFormerKey,
                .. settle,
                .. finishMove,
                WithdrawGrants,
                AddNewRoot,
                Deposit,
                Recover,
                KeepNewKey,
                SettleVault,
                ReplaceKeys,
                Retire,
            ],
            _ when !found.OpensVault => [KeepFormerKey, KeepNewKey, Retire],

            // A key that custody made for a vault opens nothing else, so nobody is asked for its secret again.
            ({ HasVault: true, WasMade: true }, _) => [KeepNewKey, .. settle, ReplaceKeys, Retire],
            _ => [KeepFormerKey, KeepNewKey, .. settle, ReplaceKeys, Retire],
        };
    }
}
