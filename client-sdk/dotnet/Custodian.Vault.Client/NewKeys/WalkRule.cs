using System.Collections.Immutable;
using static Custodian.Vault.NewKeyStep;

namespace Custodian.Vault.NewKeys;

/// <summary>A question for the user (new-key.md section 3).</summary>
internal enum WalkQuestion
{
    PresentKey,
    OwnWalk,
    GiveUpOthers,
    RequireFormerKey,
}

/// <summary>
/// The questions to ask and the steps to take. If an obstacle stops the key replacement, both are empty. If the rule still needs the answer
/// to <see cref="WalkQuestion.PresentKey"/> or <see cref="WalkQuestion.OwnWalk"/>, the steps are empty: ask, and decide again.
/// </summary>
internal sealed record WalkPlan(ImmutableArray<WalkQuestion> Questions, ImmutableArray<NewKeyStep> Steps, NewKeyObstacle? Obstacle = null);

/// <summary>
/// Decides which questions and steps remain in the replacement of a key (new-key.md section 3). Pure. In doubt, it treats the present key
/// as stolen, because one replacement too many does no harm. The former key is destroyed last, so a key that opens the vault can be
/// recovered at every moment.
/// </summary>
internal static class WalkRule
{
    internal static WalkPlan Decide(WalkFindings found)
    {
        NewKeyObstacle? obstacle = found.Goal == NewKeyGoal.Finish ? null : ObstacleAtNodes(found);
        if (found.Key is not { } key)
        {
            // After a theft, the rule asks for the present key even if there is an obstacle. With that key, the device can still end the
            // sharing, or finish an interrupted replacement.
            bool isKeyOfUse = found is { Goal: NewKeyGoal.Theft, CanGetKey: true } && (!found.IsSharingEnded || found.HasSeveralRecords);
            return obstacle is null || isKeyOfUse ? new([WalkQuestion.PresentKey], []) : Stop(obstacle);
        }

        if (key.Vault == VaultFinding.Closed)
        {
            return Stop(NewKeyObstacle.WrongKey);
        }

        // The user may have abandoned the switch to this key file. Going on would make the file the vault's only root, and the key that the
        // custodians or the service keep would no longer open the vault.
        if (key.MayBeAbandoned)
        {
            return Stop(NewKeyObstacle.AbandonedKeyFile);
        }

        // A note in the record shows an interrupted key replacement, but a thief can forge that note. So the replacement is resumed only if
        // the user confirms that they began it.
        ReplacementTag? tag = found is { Goal: NewKeyGoal.Theft, NewLevel: RootHolder.Custodians } ? key.Tag : null;
        if (tag is not null && key.IsOwnWalk is null)
        {
            return new([WalkQuestion.OwnWalk], []);
        }

        if (tag is not null && key.IsOwnWalk is true)
        {
            return PlanResumption(key, tag);
        }

        if (obstacle is not null)
        {
            return Stop(obstacle);
        }

        return found.Goal switch
        {
            NewKeyGoal.Finish => new([], key.HasFormerKeys ? LastSteps(key) : []),
            NewKeyGoal.Undo => PlanUndo(key),
            _ => PlanFromBeginning(key),
        };
    }

    /// <summary>Whether a root may be destroyed (new-key.md section 6).</summary>
    internal static bool MayDestroy(bool isSaved, bool isMade, bool opensVault) => isSaved || (isMade && !opensVault);

    private static NewKeyObstacle? ObstacleAtNodes(WalkFindings found) =>
        found switch
        {
            { IsEveryNodeReady: false } => NewKeyObstacle.NodesMissing,
            { CustodiansKeepKey: true, Level: not RootHolder.Custodians, NewLevel: not RootHolder.Own } => NewKeyObstacle.CustodiansKeepKey,
            { IsServiceLocked: true, NewLevel: RootHolder.Service } => NewKeyObstacle.ServiceLocked,
            _ => null,
        };

    /// <summary>
    /// Plans a replacement from its first step. If an earlier replacement has not yet replaced the keys inside the vault, the plan does
    /// that first. Only the present root says that those keys are unsafe, and the next root would lose that warning.
    /// </summary>
    private static WalkPlan PlanFromBeginning(KeyFindings key)
    {
        bool isMadeForVault = key.IsMade && key.HasVault;
        bool opensOlderVault = key.OlderVault == KeyMatch.Opened;
        NewKeyStep[] finishEarlierWalk = If(key.HasFormerKeys, Settle, ReplaceKeys);
        return new(
            [.. If(key.HasUnopened, WalkQuestion.GiveUpOthers), .. AskToSaveFormer(isMadeForVault, opensOlderVault)],
            [.. finishEarlierWalk, Prepare, .. If(key.HasVault, AddRoot), Deposit, Recover, .. LastSteps(key)]
        );
    }

    /// <summary>
    /// Plans the remaining steps of an interrupted replacement. The device lacks the former key, and cannot test it. So if a reset has set
    /// any account aside, the plan assumes that this account needs the former key.
    /// </summary>
    private static WalkPlan PlanResumption(KeyFindings key, ReplacementTag tag)
    {
        if (tag.HasVault && key.Vault == VaultFinding.None)
        {
            return Stop(NewKeyObstacle.VaultMissing);
        }

        bool wasMadeForVault = tag.WasMade && tag.HasVault;
        bool mayOpenOlderVault = key.OlderVault != KeyMatch.None;
        return new(
            [.. If(key.HasOthers, WalkQuestion.GiveUpOthers), .. AskToSaveFormer(wasMadeForVault, mayOpenOlderVault)],
            LastSteps(key)
        );
    }

    private static WalkPlan PlanUndo(KeyFindings key) =>
        key switch
        {
            { HasFormerKeys: true } => Stop(NewKeyObstacle.CannotUndo),
            { Vault: not VaultFinding.TwoRoots } => new([], []),
            { IsFromLevel: true, HasUnopened: false } => new([], [Settle]),
            _ => Stop(NewKeyObstacle.CannotUndo),
        };

    /// <summary>
    /// The steps after the new key is stored. With a vault, they always replace the keys inside it, because a resumed run cannot tell
    /// whether the interrupted run has done so.
    /// </summary>
    private static ImmutableArray<NewKeyStep> LastSteps(KeyFindings key) =>
        [UseNewKey, .. If(key.HasVault, Settle, ReplaceKeys), DestroyFormer];

    private static WalkQuestion[] AskToSaveFormer(bool isMadeForVault, bool opensVault) =>
        If(!MayDestroy(isSaved: false, isMadeForVault, opensVault), WalkQuestion.RequireFormerKey);

    private static T[] If<T>(bool holds, params T[] items) => holds ? items : [];

    private static WalkPlan Stop(NewKeyObstacle? obstacle) => new([], [], obstacle);
}
