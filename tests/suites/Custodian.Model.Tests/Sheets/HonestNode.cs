namespace Custodian.Model.Tests.Sheets;

/// <summary>Whether a node has given its share to the holder, and what it had kept of the promise by then.</summary>
internal enum Share
{
    Kept,
    GivenBeforeTheWait,
    GivenWithoutWarning,
    GivenRightly,
}

/// <summary>An honest node with one sheet. Its clock always shows <see cref="SheetWorld.NowMs"/>; time passes by ageing what it has stored.</summary>
/// <param name="Stored">What the rules see.</param>
/// <param name="ClaimedDays">The true days since it queued the notice of a claim. Null after a Stop or a restore. No rule sees this.</param>
/// <param name="WarnedDays">The true days since it queued a warning in the wait's last day or later. No rule sees this either.</param>
internal sealed record HonestNode(StoredSheet Stored, int? ClaimedDays = null, int? WarnedDays = null, Share Share = Share.Kept);

/// <summary>The rules of a node. A test replaces one, to show that the model notices.</summary>
internal sealed record SheetRules
{
    internal Func<Account, EvaluateCall, long, Decision<EvaluateGrant>> Evaluate { get; init; } = SheetEvaluateRule.ByToken;

    internal Func<Account, RecordId, long, Decision<StoredRecord>> Stop { get; init; } = SheetRule.Stop;

    internal Func<Account, Decision<StateAnswer>> Restore { get; init; } = RestoreRule.Decide;
}
