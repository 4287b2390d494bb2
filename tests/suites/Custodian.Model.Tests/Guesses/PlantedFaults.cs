namespace Custodian.Model.Tests.Guesses;

internal enum PlantedFault
{
    OneAttemptTooMany,
    ResendWithAnotherPointIsAnswered,
    RefundAfterAResend,
    RefundOfALaterChargeOfTheAttempt,
    ConfirmClearsLaterAttempts,
    ReplayedConfirmClearsAgain,
    ConfirmForAnotherNodeCounts,
    OwnerKeyConfirms,
    DestroyedRecordIsStoredAgain,
    RealChargesLapseToo,
}

/// <summary>Wrong rules. Each calls the real rule, and changes its input or its result.</summary>
internal static class PlantedFaults
{
    private static readonly GuessRules s_real = new();

    internal static GuessRules RulesWith(PlantedFault fault) =>
        fault switch
        {
            PlantedFault.OneAttemptTooMany => new() { Evaluate = OverlookFirstCharge },
            PlantedFault.ResendWithAnotherPointIsAnswered => new() { Evaluate = OverlookPoint },
            PlantedFault.RefundAfterAResend => new() { Refund = OverlookResend },
            PlantedFault.RefundOfALaterChargeOfTheAttempt => new() { Refund = OverlookSequence },
            PlantedFault.ConfirmClearsLaterAttempts => new() { Confirm = ClearAll },
            PlantedFault.ReplayedConfirmClearsAgain => new() { Confirm = ClearAgain },
            PlantedFault.ConfirmForAnotherNodeCounts => new() { Confirm = OverlookNode },
            PlantedFault.OwnerKeyConfirms => new() { Confirm = AcceptOwnerKey },
            PlantedFault.RealChargesLapseToo => new() { Evaluate = ReplaceRealCharge },
            _ => new() { Deposit = (account, deposit) => s_real.Deposit(account with { Tombstones = [] }, deposit) },
        };

    private static (Account, ulong?) OverlookFirstCharge(Account account, EvaluateCall call)
    {
        if (account.Find(call.Record)?.Charges is not [Charge first, ..] || first.Attempt == call.Attempt)
        {
            return s_real.Evaluate(account, call);
        }

        (Account next, ulong? sequence) = s_real.Evaluate(WithCharges(account, call.Record, charges => charges.Skip(1)), call);
        return (WithCharges(next, call.Record, charges => charges.Prepend(first)), sequence);
    }

    private static (Account, ulong?) ReplaceRealCharge(Account account, EvaluateCall call) =>
        account.Find(call.Record) is { PlaceholderToReplace: not null } record
            ? s_real.Evaluate(account.With(record with { Charges = record.Charges.Remove(record.RealCharges.First()) }), call)
            : s_real.Evaluate(account, call);

    private static (Account, ulong?) OverlookPoint(Account account, EvaluateCall call) =>
        s_real.Evaluate(account, call with { BlindedDigest = ChargeOf(account, call)?.BlindedDigest ?? call.BlindedDigest });

    private static Account OverlookResend(Account account, EvaluateCall call, ulong sequence) =>
        s_real.Refund(WithCharges(account, call.Record, charges => charges.Select(c => c with { Evaluations = 1 })), call, sequence);

    private static Account OverlookSequence(Account account, EvaluateCall call, ulong sequence) =>
        s_real.Refund(account, call, ChargeOf(account, call)?.Sequence ?? sequence);

    private static Account ClearAll(Account account, ClientRecord record, ConfirmCall call)
    {
        Account next = s_real.Confirm(account, record, call);
        return next == account ? account : WithCharges(next, record.Id, _ => []);
    }

    private static Account ClearAgain(Account account, ClientRecord record, ConfirmCall call) =>
        ConfirmRule.Decide(account, call, record.Account, ClientRecord.Node) is { Refusal: null, Change: null }
            ? WithCharges(account, record.Id, _ => [])
            : s_real.Confirm(account, record, call);

    private static Account OverlookNode(Account account, ClientRecord record, ConfirmCall call) =>
        ConfirmRule.Decide(account, call, record.Account, SignedCalls.CorruptNode).Change?.Next ?? s_real.Confirm(account, record, call);

    private static Account AcceptOwnerKey(Account account, ClientRecord record, ConfirmCall call)
    {
        var place = new SignatureTarget(ClientRecord.Node, record.Account, record.Id);
        byte[] body = SignatureBody.Confirm(call.Attempt, call.Sequence);
        bool isByOwner = place.IsSigned(SignaturePurpose.Confirm, record.Header.OwnerPublicKey, body, call.Signature);
        return s_real.Confirm(account, record, isByOwner ? record.Confirm(call.Attempt, call.Sequence) : call);
    }

    private static Charge? ChargeOf(Account account, EvaluateCall call) => account.Find(call.Record)?.FindCharge(call.Attempt);

    private static Account WithCharges(Account account, RecordId id, Func<IEnumerable<Charge>, IEnumerable<Charge>> change) =>
        account.Find(id) is { } record ? account.With(record with { Charges = [.. change(record.Charges)] }) : account;
}
