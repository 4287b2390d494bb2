using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Secrets;
using Custodian.Cli.State.Vaults;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Recovery;

/// <summary>
/// Asks the person before destroying a record that an interrupted change has left. Its secret could be used to replace the present key, but
/// it may also hold the only copy of another key.
/// </summary>
internal static class LeftoverRemoval
{
    private const string Word = "remove";

    /// <summary>
    /// The records that the command can offer to remove: none if nobody can be asked, or if a vault may need one of them.
    /// </summary>
    /// <param name="present">The record that would be left.</param>
    internal static LeftoverRecord[] Removable(KeyCommandContext call, RecordId present, IEnumerable<LeftoverRecord> leftovers)
    {
        LeftoverRecord[] removable = [.. leftovers.Where(leftover => leftover is { IsHeld: true, CanBeRetired: true })];
        return removable.Length > 0 && call.Caller.CanBeAsked && !IsVaultInDoubt(call, present) ? removable : [];
    }

    /// <summary>
    /// A copy of the owner key for <see cref="OfferAsync"/>, for the caller to dispose; null if nothing will be offered. The saved vault
    /// must confirm that it needs no other key than the recovered one, because this device may have missed a change of its root.
    /// </summary>
    internal static async Task<SecretBytes?> OwnerKeyForAsync(
        KeyCommandContext call,
        RecoverResult recovered,
        CancellationToken cancellation
    )
    {
        if (recovered.Leftovers.IsEmpty || recovered.IsOlderRecord || !call.Caller.CanBeAsked)
        {
            return null;
        }

        KnownVault? saved = call.GuardedVault;
        using SecretBytes? ownRoot = saved?.ReadOwnRoot();
        KeyDestruction removal = new([], HasUnknownKey: true, ownRoot is null ? [recovered.PrivateKey] : [recovered.PrivateKey, ownRoot]);
        VaultKeyrings? answer = saved is null ? null : await VaultForKeyCommand.TryKeyringsAsync(call, cancellation);
        bool isSafe = saved is null || (answer is not null && removal.NeedOf(answer) == VaultNeed.None);
        return isSafe ? recovered.OwnerKey.WithBytes(key => new SecretBytes(key)) : null;
    }

    /// <summary>
    /// Offers to remove the records that an interrupted change has left, and does so if the person agrees. The command's main work is done,
    /// so Ctrl-C only declines the offer.
    /// </summary>
    /// <param name="ownerKey">
    /// The present record's owner key, from <see cref="OwnerKeyForAsync"/>. It comes from a recovery, so the person knows the secret of the
    /// record that stays.
    /// </param>
    /// <param name="settlement">The result of the clean-up at the nodes after the recovery; null if it has not come in time.</param>
    /// <returns>Whether no other record is left.</returns>
    internal static async Task<bool> OfferAsync(
        KeyCommandContext call,
        SecretBytes? ownerKey,
        RecoverResult recovered,
        SettlementReport? settlement,
        CancellationToken cancellation
    )
    {
        ImmutableArray<LeftoverRecord> leftovers = RecoveryReport.Leftovers(recovered, settlement);
        return ownerKey is not null && Removable(call, recovered.Record.Id, leftovers) is { Length: > 0 } removable
            ? await RemoveAsync(call, ownerKey, removable, cancellation)
            : !leftovers.Any(leftover => leftover.IsHeld);
    }

    private static async Task<bool> RemoveAsync(
        KeyCommandContext call,
        SecretBytes ownerKey,
        LeftoverRecord[] removable,
        CancellationToken cancellation
    )
    {
        try
        {
            string question = $"{Describe(removable)}the key of the secret that you just typed stays\n";
            if (
                await AskAsync(call, $"{question}type \"{Word}\" to remove the rest for good, or press Enter to keep it: ", cancellation)
                != Word
            )
            {
                return false;
            }

            RetireResult retired = await call.Client.RetireAsync(ownerKey, removable.Select(l => l.Record.Id), call.Progress, cancellation);
            if (retired.IsComplete)
            {
                call.Reporter.Step("it is removed: its secret and its owner key open nothing any more");
                return !retired.Leftovers.Any(leftover => leftover.IsHeld);
            }
        }
        catch (Exception error) when (error is OperationCanceledException or CustodyException)
        {
            // A failed or cancelled removal does not fail the command. The warning below tells the person how to try again.
        }

        call.Reporter.Warn("the other version may still be there", "run custody check again when all custodians answer");
        return false;
    }

    /// <summary>The objection to a change that destroys these records, whose keys are unknown; empty if there are none.</summary>
    internal static Objection[] ObjectionTo(LeftoverRecord[] unread) =>
        unread is [] ? [] : [Objections.OtherRecords.About(string.Join(", and ", unread.Select(LeftoverReport.Name)))];

    /// <summary>
    /// The records that an interrupted change has left, and whose keys are unknown: no secret has revealed them, and this device's saved
    /// state does not show that they hold the key that stays.
    /// </summary>
    internal static LeftoverRecord[] Unread(KeyCommandContext call, IEnumerable<LeftoverRecord> leftovers, SecretBytes staying) =>
        [
            .. from leftover in leftovers
            where leftover.Reason is not (LeftoverReason.SameKey or LeftoverReason.OtherKey)
            where call.Holds(leftover.Record.Id, staying) != Tristate.Yes
            select leftover,
        ];

    /// <summary>Asks for a line at the terminal.</summary>
    internal static async Task<string> AskAsync(KeyCommandContext call, string question, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        call.Progress.Pause();
        using Terminal terminal = Terminal.Open(call.Environment.TerminalPath, "run it in a terminal");
        return await terminal.AskAsync(question, cancellation);
    }

    private static string Describe(LeftoverRecord[] leftovers) =>
        string.Concat(leftovers.Select(l => $"your custodians keep {LeftoverReport.Name(l)}\n{LeftoverReport.Content(l)}\n"));

    /// <summary>
    /// Whether some vault may need a record that an interrupted change has left: the vault relies on the custodians for its root, and the
    /// present key is not known to open it.
    /// </summary>
    private static bool IsVaultInDoubt(KeyCommandContext call, RecordId present) =>
        KnownVault
            .All(call.Environment)
            .Any(vault =>
                !vault.HasOwnRoot && call.Roots.Comparisons.Of(vault.Id) != new RootComparison(present.ToString(), RootMatch.Kept)
            );
}
