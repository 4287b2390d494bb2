using Custodian.Client;
using static Custodian.Vault.AttentionKind;

namespace Custodian.Vault.Unlocking;

/// <summary>
/// A copy of the <see cref="VaultClient"/> properties with the same names. All are false or null if the vault is not open.
/// </summary>
internal readonly record struct VaultFindings(
    DateTimeOffset? ResetTime = null,
    bool IsPaused = false,
    bool IsRootChanging = false,
    bool HasFormerKeys = false,
    bool IsFromBeforeNewKey = false
);

/// <summary>The input of <see cref="AttentionRule"/>: the state of the user's key, recovery sheets and vault.</summary>
/// <remarks>
/// <c>Custody</c> is what the custodians show now; null if they were not asked. <c>RefreshError</c> says why the open vault could not be
/// read just now.
/// </remarks>
internal sealed record AccountFindings(RootHolder Level, bool HasSecret, bool IsEndangered = false, bool MayBeginVault = false)
{
    internal bool IsTheftUnfinished { get; init; }

    internal AccountDescription? Custody { get; init; }

    /// <summary>The present and retired nodes of the set.</summary>
    internal IReadOnlyList<CustodianNode> Custodians { get; init; } = [];

    internal MissedDeposit? Missed { get; init; }

    /// <summary>The nodes that may hold a record whose secret this device has changed.</summary>
    internal IReadOnlyList<NodeId> WithFormerSecret { get; init; } = [];

    internal bool IsRenewalUnchecked { get; init; }

    /// <summary>
    /// How the user can set a new secret if the key's record is missing or has no attempts left. Null if the record works, or if servers do
    /// not answer.
    /// </summary>
    internal NextStep? StepToNewSecret { get; init; }

    /// <summary>The records that the last recovery has proved to hold the same key.</summary>
    internal IReadOnlyList<RecordId> SameKey { get; init; } = [];

    internal int ForeignAttempts { get; init; }

    internal IReadOnlyList<NodeId> Faulty { get; init; } = [];

    internal IReadOnlyList<SheetSummary> Sheets { get; init; } = [];

    internal IReadOnlyList<SheetSummary> WithoutPass { get; init; } = [];

    internal VaultException? PassError { get; init; }

    internal IReadOnlyList<NodeId>? WithoutAddress { get; init; }

    internal VaultFindings Vault { get; init; }

    internal Exception? VaultError { get; init; }

    internal Exception? RefreshError { get; init; }

    internal bool CouldHideClaim { get; init; }
}

/// <summary>Lists the warnings for the user of an unlocked account, each with the action that resolves it. Pure.</summary>
internal static class AttentionRule
{
    internal static IReadOnlyList<Attention> List(AccountFindings found)
    {
        Attention? walk = OfWalk(found);
        bool isVaultSilent = found.RefreshError is { } failure && StepForVault(failure, found.MayBeginVault) == NextStep.OpenVault;
        Exception? error = found.VaultError ?? (isVaultSilent ? null : found.RefreshError);
        bool arePassesUnchecked = error is null && found is { PassError: not null, WithoutPass: [] };
        bool isUnchecked = isVaultSilent || arePassesUnchecked || found.CouldHideClaim || found.Custody?.Doubt is not null;
        Attention?[] all =
        [
            walk,
            found.Custody is { } kept ? OfCustody(found, kept, isWalking: walk is not null) : null,
            found.Custody is not null && walk is null ? OfFormerSecret(found, found.Custody) : null,
            found.IsRenewalUnchecked ? new(RenewalUnchecked, NextStep.Confirm) : null,
            found is { Level: RootHolder.Custodians, Custody: { BlockedAt: [_, ..] blocked, UnknownNodes: [] } }
                ? new(ForeignRecord, NextStep.TellOperator, Nodes: blocked) { Custodians = Named(found, blocked) }
                : null,
            .. found.Sheets.SelectMany(OfSheet),
            // A recovery sheet's missing permission to read the vault is not reported while the vault does not open. The user must solve
            // that first, and gets a separate warning for it.
            .. (error is null ? found.WithoutPass : []).Select(sheet => OfMissingPass(sheet, found.PassError)),
            found.WithoutAddress is { } nodes ? new(AddressesMissing, NextStep.ConfirmAddresses, Nodes: nodes) : null,
            found.ForeignAttempts > 0 ? new(UnknownAttempts, NextStep.CheckHistory, Count: found.ForeignAttempts) : null,
            found.Faulty.Count > 0 ? new(FaultyNodes, NextStep.TellOperator, Nodes: found.Faulty) : null,
            error is not null ? new(VaultClosed, StepForVault(error, found.MayBeginVault), Error: error) : null,
            found.Vault.ResetTime is { } time ? new(Reset, NextStep.UndoReset, Time: time) : null,
            // Paused sharing is not reported during a key replacement, because locking the thief out pauses it on purpose.
            found.Vault.IsPaused && walk is null
                ? new(SharingPaused, NextStep.CheckShares)
                : null,
            isUnchecked ? new(Unchecked, NextStep.AskAgain) : null,
        ];
        return [.. all.OfType<Attention>().OrderBy(entry => entry.Kind)];
    }

    private static CustodianNode[] Named(AccountFindings found, IEnumerable<NodeId> nodes) =>
        [.. found.Custodians.Where(node => nodes.Contains(node.Id))];

    private static Attention? OfWalk(AccountFindings found) =>
        found switch
        {
            // The custodians still keep a key, so the switch to this key file may have been abandoned. The user should unlock with the
            // secret instead.
            { Vault.IsFromBeforeNewKey: true, Level: RootHolder.Own, Custody: { Record: not null, IsExhausted: false } } => new(
                BeforeNewKey,
                NextStep.UnlockAgain
            ),
            { Vault.IsFromBeforeNewKey: true } => new(BeforeNewKey, NextStep.FinishWalk),
            { Vault.HasFormerKeys: true } => new(UnfinishedWalk, NextStep.FinishWalk),
            { IsTheftUnfinished: true } or { Vault.IsRootChanging: true } => new(UnfinishedWalk, NextStep.ReplaceKey),
            _ => null,
        };

    /// <summary>
    /// Returns at most one warning about the custodians' records: the problem to solve first. For example, a second record must be removed
    /// before a renewal works, and finishing a key replacement removes it anyway.
    /// </summary>
    private static Attention? OfCustody(AccountFindings found, AccountDescription kept, bool isWalking)
    {
        bool isLost = kept.Record is null || kept.IsExhausted;

        // An interrupted renewal leaves a second record of the same key. Typing the secret removes that record only if every node answers,
        // and the renewal needs no consent. Otherwise the user is not asked to confirm the secret for it.
        bool canSecretFinish = kept.Nodes.Values.All(node => node.HasAnswered) && !kept.RenewalNeedsRequest;
        IReadOnlyList<RecordId> waiting = canSecretFinish ? [] : found.SameKey;
        return found switch
        {
            _ when !kept.UnknownNodes.IsEmpty => new(OutdatedSet, NextStep.UpdateApp, Nodes: kept.UnknownNodes),
            { IsEndangered: true } when isLost => new(KeyNotKept, NextStep.Renew),
            _ when kept.Doubt is not null => null,
            { HasSecret: true } when isLost => new(KeyNotKept, found.StepToNewSecret ?? NextStep.AskAgain),
            _ when isLost || isWalking => null,
            { Level: RootHolder.Own } => new(FormerKey, NextStep.DestroyFormerKey),
            _ when kept.Leftovers.Any(other => other.IsHeld && !waiting.Contains(other.Record.Id)) => new(Leftover, NextStep.Confirm),
            _ when kept.RenewalFor.Except(kept.BlockedAt).Any() => new(RenewalDue, NextStep.Renew, Nodes: kept.RenewalFor)
            {
                Custodians = [.. found.Custodians.Where(node => !node.Retired && !kept.Record!.Participants.Contains(node.Id))],
            },
            _ => OfMissedNodes(found, kept, kept.Record!),
        };
    }

    /// <summary>
    /// Warns while nodes may hold a record under a former secret. A recovery removes that record at the nodes that have the present record.
    /// The other nodes need a renewal, or their operator if they have a warning of their own.
    /// </summary>
    private static Attention? OfFormerSecret(AccountFindings found, AccountDescription kept)
    {
        NodeId[] nodes = [.. found.WithFormerSecret.Except(kept.BlockedAt)];
        if (nodes is [] || kept.Record is not { } record)
        {
            return null;
        }

        NextStep next =
            nodes.Any(node => !kept.Nodes[node].HasAnswered) ? NextStep.AskAgain
            : nodes.Any(node => kept.MissingAt.Contains(node) || !record.Participants.Contains(node)) ? NextStep.Renew
            : NextStep.Confirm;
        return new(FormerSecret, next, Nodes: nodes) { Custodians = Named(found, nodes) };
    }

    private static Attention? OfMissedNodes(AccountFindings found, AccountDescription kept, RecordSummary record)
    {
        if (found.Missed is not { Nodes: { } names } noted || noted.Record != $"{record.Id}")
        {
            return null;
        }

        // A node that failed the Deposit is reported only if it still lacks the record or is silent, because only its answer may have been
        // lost. Nodes that have closed for good were not asked, and are left out.
        NodeId[] asked = [.. record.Participants.Where(kept.Nodes.ContainsKey)];
        NodeId[] silent = [.. asked.Where(node => !kept.Nodes[node].HasAnswered)];
        NodeId[] missed = [.. kept.MissingAt.Union(silent).Where(node => names.Contains(node.Value))];
        if (missed.All(kept.BlockedAt.Contains))
        {
            return null;
        }

        int margin = asked.Except(missed).Except(kept.MissingAt).Count() - record.Threshold;
        NextStep next = silent.Length == 0 ? NextStep.Renew : NextStep.AskAgain;
        return new(SmallMargin, next, Count: margin, Nodes: missed) { Custodians = Named(found, missed) };
    }

    /// <summary>
    /// The warnings about one recovery sheet. A request to open it is reported even if the sheet holds another key, because that key may
    /// open a former vault.
    /// </summary>
    private static Attention?[] OfSheet(SheetSummary sheet) =>
        [
            sheet is { State: SheetState.Waiting or SheetState.Open, IsDeletedInEffect: false }
                ? new(Claim, NextStep.StopSheet, sheet)
                : null,
            sheet is { HoldsKey: true, OpenedByHolder: { } time } ? new(SheetOpened, NextStep.ReplaceKey, sheet, time) : null,
            sheet is { HoldsKey: true, State: not SheetState.Deleted, IsDeletedInEffect: false }
            && (sheet.ShouldBeReplaced || sheet.CannotBeHeld)
                ? new(SheetWorn, NextStep.ReplaceSheet, sheet)
                : null,
        ];

    private static Attention OfMissingPass(SheetSummary sheet, VaultException? error) =>
        new(SheetWithoutPass, NextStep.AskAgain, sheet, Error: error);

    private static NextStep StepForVault(Exception error, bool mayBeginVault) =>
        error switch
        {
            VaultException { Failure: VaultFailure.Replaced } => NextStep.UndoReset,
            VaultException { Failure: VaultFailure.WrongRoot } or AccountException => NextStep.UnlockAgain,
            VaultException { Failure: VaultFailure.NotFound or VaultFailure.AccountGone } when mayBeginVault => NextStep.BelieveVault,
            VaultException { LacksChanges: true } => NextStep.BelieveVault,
            VaultException { Failure: VaultFailure.NotFound or VaultFailure.AccountGone or VaultFailure.Untrustworthy } =>
                NextStep.TellOperator,
            _ => NextStep.OpenVault,
        };
}
