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
/// The questions to ask and the steps to take. If an obstacle stops the walk, both are empty. If the rule still needs the answer to
/// <see cref="WalkQuestion.PresentKey"/> or <see cref="WalkQuestion.OwnWalk"/>, the steps are empty: ask, and decide again.
/// </summary>
internal sealed record WalkPlan(ImmutableArray<WalkQuestion> Questions, ImmutableArray<NewKeyStep> Steps, NewKeyObstacle? Obstacle = null);

/// <summary>
/// What is left of a walk to a new key (new-key.md section 3). Pure. In doubt, the present key counts as stolen: one replacement too many
/// does no harm. The former key goes last, so its level always keeps a key that opens the vault.
/// </summary>
internal static class WalkRule
{
    internal static WalkPlan Decide(WalkFindings found)
    {
        NewKeyObstacle? obstacle = found.Goal == NewKeyGoal.Finish ? null : ObstacleAtNodes(found);
        if (found.Key is not { } key)
        {
            // With the key, a walk after a theft can still end the sharing, or take its last steps.
            bool isKeyOfUse = found is { Goal: NewKeyGoal.Theft, CanGetKey: true } && (!found.IsSharingEnded || found.HasSeveralRecords);
            return obstacle is null || isKeyOfUse ? new([WalkQuestion.PresentKey], []) : Stop(obstacle);
        }

        if (key.Vault == VaultFinding.Closed)
        {
            return Stop(NewKeyObstacle.WrongKey);
        }

        // Every walk would first give the vault to this file. The key that the user's secret gives would then open nothing.
        if (key.MayBeAbandoned)
        {
            return Stop(NewKeyObstacle.AbandonedKeyFile);
        }

        // A thief can tag a record too. So a tagged walk goes on only if the user says that it is their own.
        ReplacementTag? tag = found is { Goal: NewKeyGoal.Theft, NewLevel: RootHolder.Custodians } ? key.Tag : null;
        if (tag is not null && key.IsOwnWalk is null)
        {
            return new([WalkQuestion.OwnWalk], []);
        }

        if (tag is not null && key.IsOwnWalk is true)
        {
            return Resuming(key, tag);
        }

        if (obstacle is not null)
        {
            return Stop(obstacle);
        }

        return found.Goal switch
        {
            NewKeyGoal.Finish => new([], key.HasFormerKeys ? LastSteps(key) : []),
            NewKeyGoal.Undo => Undoing(key),
            _ => Whole(key),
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

    /// <summary>A further root would not name the keys that the present one replaces, so these go first.</summary>
    private static WalkPlan Whole(KeyFindings key) =>
        new(
            [
                .. If(key.HasUnopened, WalkQuestion.GiveUpOthers),
                .. AboutFormer(key.IsMade && key.HasVault, key.OlderVault == KeyMatch.Opened),
            ],
            [.. If(key.HasFormerKeys, Settle, ReplaceKeys), Prepare, .. If(key.HasVault, AddRoot), Deposit, Recover, .. LastSteps(key)]
        );

    /// <summary>The former key is not at hand, so it may open any older account.</summary>
    private static WalkPlan Resuming(KeyFindings key, ReplacementTag tag) =>
        tag.HasVault && key.Vault == VaultFinding.None
            ? Stop(NewKeyObstacle.VaultMissing)
            : new(
                [
                    .. If(key.HasOthers, WalkQuestion.GiveUpOthers),
                    .. AboutFormer(tag.WasMade && tag.HasVault, key.OlderVault != KeyMatch.None),
                ],
                LastSteps(key)
            );

    private static WalkPlan Undoing(KeyFindings key) =>
        key switch
        {
            { HasFormerKeys: true } => Stop(NewKeyObstacle.CannotUndo),
            { Vault: not VaultFinding.TwoRoots } => new([], []),
            { IsFromLevel: true, HasUnopened: false } => new([], [Settle]),
            _ => Stop(NewKeyObstacle.CannotUndo),
        };

    /// <summary>Nothing shows whether a walk at the custodians has replaced the vault's keys already. So they are replaced again.</summary>
    private static ImmutableArray<NewKeyStep> LastSteps(KeyFindings key) =>
        [UseNewKey, .. If(key.HasVault, Settle, ReplaceKeys), DestroyFormer];

    private static WalkQuestion[] AboutFormer(bool isMadeForVault, bool opensVault) =>
        If(!MayDestroy(isSaved: false, isMadeForVault, opensVault), WalkQuestion.RequireFormerKey);

    private static T[] If<T>(bool holds, params T[] items) => holds ? items : [];

    private static WalkPlan Stop(NewKeyObstacle? obstacle) => new([], [], obstacle);
}
