using Custodian.Core;
using Custodian.Core.Requests;
using Custodian.Core.Rules;
using Custodian.Protocol.Wire;

namespace Custodian.Client.Testing;

/// <summary>
/// The calls of an honest node. Each parses its request and asks the rules, with the code of a real node. A refusal is a
/// <see cref="RefusedException"/>.
/// </summary>
internal sealed class NodeFlows(NodeId node, MemoryStore store)
{
    private readonly SoftwareHsm _hsm = new();

    /// <summary>The delays between attempts. Default: none.</summary>
    internal AttemptPolicy Attempts { get; set; } = new() { FirstDelay = TimeSpan.Zero };

    internal TimeSpan ShortestWait { get; set; } = SheetWait.UsualShortest;

    internal PrepareResponse Prepare(AccountName name, PrepareRequest wire) =>
        _hsm.Prepare(name.Id, RequestParser.Prepare(wire).Record, wire.Blinded);

    internal DepositResponse Deposit(AccountName name, DepositRequest wire)
    {
        SealedDeposit call = DepositParser.Parse(wire, name.Id, node);
        Deposit deposit = call.Deposit with { Sheet = DepositParser.ParseSheet(wire, name, ShortestWait) };
        return new() { State = store.Decide(name.Id, account => DepositRule.FindStored(account, deposit) ?? DecideNew(account)).State };

        Decision<StateAnswer> DecideNew(Account account)
        {
            long nowMs = store.NextDepositMs();
            Refuse(DepositRule.Verify(deposit, name.Id, node) ?? DepositRule.Check(account, deposit, name.Id, node, nowMs));
            byte[] sealedPart = _hsm.Seal(name.Id, call);

            // A real node's database refuses the claim key of a sheet in another account.
            bool isKeyTaken = deposit.Header.Sheet is { } terms && store.FindSheet(terms.ClaimPublicKey) is not null;
            return isKeyTaken
                ? Decision<StateAnswer>.Refuse(RefusalReason.RecordConflict)
                : DepositRule.Decide(account, deposit, sealedPart, name.Id, node, nowMs);
        }
    }

    internal ActivateResponse Activate(AccountName name, ActivateRequest wire) =>
        new() { State = Decide(name, ActivateRule.Decide, RequestParser.Activate(wire)).State };

    internal ConfirmResponse Confirm(AccountName name, ConfirmRequest wire)
    {
        StateAnswer answer = Decide(name, ConfirmRule.Decide, RequestParser.Confirm(wire));
        return new() { State = answer.State, AttemptsRemaining = answer.AttemptsRemaining };
    }

    internal RetireResponse Retire(AccountName name, RetireRequest wire)
    {
        Decide(name, RetireRule.Decide, RequestParser.Retire(wire));
        return new();
    }

    internal DeleteResponse Delete(AccountName name, DeleteRequest wire)
    {
        Decide(name, DeleteRule.Decide, RequestParser.Delete(wire));
        return new();
    }

    internal DescribeResponse Describe(AccountName name) => Describe(store.Read(name.Id), name.Set);

    internal DescribeResponse Describe(OwnSheet sheet, SetId set)
    {
        Refuse(SheetTokenRule.Check(sheet.Name, set, record: null));
        return Describe(SheetTokenRule.Visible(store.Read(sheet.Account), sheet.Name.Id), set);
    }

    internal SheetsResponse Sheets(AccountName name) =>
        new()
        {
            Accounts = { RequestParser.Sheets(name).Select(Describe).Where(account => account.Records.Count > 0) },
            ShortestWaitS = (uint)ShortestWait.TotalSeconds,
        };

    internal EvaluateResponse Evaluate(AccountName name, EvaluateRequest wire)
    {
        ParsedEvaluate pointed = RequestParser.Evaluate(wire, name.IsOfSheet);
        return pointed.Proof is { } proof
            ? Evaluate(name.Id, wire, account => SheetEvaluateRule.ByLogin(account, pointed.Call, proof, node, store.SheetsMs))
            : Evaluate(name.Id, wire, account => EvaluateRule.Decide(account, pointed.Call, Attempts, store.NextAttemptMs));
    }

    internal EvaluateResponse Evaluate(OwnSheet sheet, SetId set, EvaluateRequest wire)
    {
        EvaluateCall call = RequestParser.Evaluate(wire, set.SheetOf is not null).Call;
        Refuse(SheetTokenRule.Check(sheet.Name, set, call.Record));
        return Evaluate(sheet.Account, wire, account => SheetEvaluateRule.ByToken(account, call, store.SheetsMs));
    }

    internal SheetStatus Claim(OwnSheet sheet, SetId set, SheetRequest wire)
    {
        RecordId record = RequestParser.Sheet(wire);
        Refuse(SheetTokenRule.Check(sheet.Name, set, record));
        return Decide(sheet.Account, SheetRule.Claim, record);
    }

    internal SheetStatus Stop(AccountName name, SheetRequest wire) => Decide(name.Id, SheetRule.Stop, RequestParser.Sheet(wire, name));

    internal SheetStatus Resume(AccountName name, SheetRequest wire) => Decide(name.Id, SheetRule.Resume, RequestParser.Sheet(wire, name));

    private static void Refuse(Refusal? refusal)
    {
        if (refusal is not null)
        {
            throw new RefusedException(refusal);
        }
    }

    private StateAnswer Decide<TCall>(AccountName name, Func<Account, TCall, AccountId, NodeId, Decision<StateAnswer>> rule, TCall call) =>
        store.Decide(name.Id, account => rule(account, call, name.Id, node));

    private SheetStatus Decide(AccountId id, Func<Account, RecordId, long, Decision<StoredRecord>> rule, RecordId record) =>
        DescribeRule.SheetStatusOf(store.Decide(id, account => rule(account, record, store.SheetsMs)), store.SheetsMs);

    private DescribeResponse Describe(Account account, SetId set) =>
        DescribeRule.Describe(account, node, set, Attempts, set.SheetOf is null ? store.NextAttemptMs : store.SheetsMs);

    private EvaluateResponse Evaluate(AccountId id, EvaluateRequest wire, Func<Account, Decision<EvaluateGrant>> rule)
    {
        (StoredRecord record, ulong sequence) = store.Decide(id, rule);
        return new()
        {
            Evaluated = SoftwareHsm.Evaluate(record.SealedPart, wire.Blinded),
            MaskedShare = SoftwareHsm.MaskedShareOf(record.SealedPart),
            Envelope = ByteString.CopyFrom(record.Envelope.Span),
            AttemptsRemaining = record.AttemptsRemaining,
            DepositSignature = ByteString.CopyFrom(record.DepositSignature.Span),
            Sequence = sequence,
        };
    }
}
