using Custodian.Client.Accounts;
using Custodian.Client.Operations;

namespace Custodian.Client.Retirement;

/// <summary>Tells the caller which records stay beside the present one, and why.</summary>
internal static class Leftovers
{
    /// <summary>
    /// Describes the account, with the records that interrupted changes have left, and whether a renewal is due. A recovery, if given,
    /// shows which records hold the same key, and which owner keys the client has.
    /// </summary>
    internal static AccountDescription Describe(Operation operation, AccountView view, RecoverResult? recovered = null)
    {
        AccountDescription account = AccountReading.Describe(operation, view);
        if (view.Choice.Chosen is not { } chosen)
        {
            return account;
        }

        RetirementFacts now = new RetirementFacts(RetirementGoal.Recovery, view, chosen.Header).ActiveAsShown();

        // The recovery is ignored if the nodes no longer hold its record, because another device may have replaced it.
        RecoverResult? valid = recovered is not null && view.ToTry.Any(r => r.Header.IsSameAs(recovered.Header)) ? recovered : null;
        RetirementFacts known = valid is null ? now : new(RetirementGoal.Recovery, view, valid.Header) { Tries = valid.Tries };
        Renewal renewal = RenewalRule.Decide(operation.Set, known, operation.Core.Options.TimeProvider.GetUtcNow());
        return account with
        {
            Leftovers = After(now, []),
            RenewalFor = renewal.When is RenewalTime.Now or RenewalTime.OnRequest ? renewal.Nodes : [],
            RenewalNeedsRequest = renewal.When == RenewalTime.OnRequest,
            BlockedAt = ChangeRule.Blocked(operation.Set, view, valid is null ? null : valid.Owns),
            IsInEffect = now.IsInEffect,
        };
    }

    /// <summary>The records that <see cref="RetirementRule"/> does not allow to destroy, newest first.</summary>
    internal static ImmutableArray<LeftoverRecord> Kept(RetirementFacts now) => List(now, RetirementRule.Decide(now).Kept, []);

    /// <summary>The other records that may still be recoverable after the given Retire and Delete calls, newest first.</summary>
    internal static ImmutableArray<LeftoverRecord> After(RetirementFacts now, ImmutableArray<DestructiveCall> done) =>
        List(now, now.Others.Where(r => Outlives(now, r, done)), done);

    private static ImmutableArray<LeftoverRecord> List(
        RetirementFacts now,
        IEnumerable<HeldRecord> records,
        ImmutableArray<DestructiveCall> done
    )
    {
        ImmutableArray<DestructiveCall> removal = RetirementRule.Decide(now.NamingTheKey() with { Goal = RetirementGoal.Removal }).Calls;
        return
        [
            .. from record in records
            let nodes = RetirementRule.Remaining(record, done)
            orderby record.Header.Generation descending
            select new LeftoverRecord
            {
                Record = RecordSummary.Of(record.Header),
                Reason = Reason(now, record),
                IsNewer = record.Header.Generation > now.Present.Generation,
                IsHeld = nodes.Length >= record.Header.Threshold,
                CanBeRetired = !Outlives(now, record, removal),
                Nodes = nodes,
            },
        ];
    }

    private static bool Outlives(RetirementFacts now, HeldRecord record, ImmutableArray<DestructiveCall> calls) =>
        now.View.CouldBeHeld(record with { Reports = [.. record.Reports.Where(s => !calls.Any(c => c.Destroys(s)))] });

    private static LeftoverReason Reason(RetirementFacts now, HeldRecord record) =>
        now.IsKnownAs(TryResult.SameKey, record.Header) ? LeftoverReason.SameKey
        : now.IsKnownAs(TryResult.OtherKey, record.Header) ? LeftoverReason.OtherKey
        : now.IsKnownAs(TryResult.Unreadable, record.Header) ? LeftoverReason.Unreadable
        : now.IsKnownAs(TryResult.NotOpened, record.Header) ? LeftoverReason.OtherSecret
        : WasSpared(now, record) ? LeftoverReason.FewAttempts
        : LeftoverReason.NotTried;

    private static bool WasSpared(RetirementFacts now, HeldRecord record) =>
        !now.Tries.IsEmpty
        && record.Header.Generation < now.Present.Generation
        && record.AttemptsLeft > 0
        && !RetirementRule.HasAttemptsToSpare(record);
}
