using System.Collections.Immutable;
using Custodian.Client.Accounts;
using Custodian.Client.Retirement;
using RecordState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>
/// The browser's client. The rounds mirror client-sdk/web/sdk/src/custody/flows, and the decisions are <see cref="BrowserRules"/>. It
/// never has an owner key alone, so all operations but a first enrolment begin with a recovery.
/// </summary>
internal sealed partial class ClientModel
{
    private readonly Dictionary<string, BrowserView> _seen = [];

    /// <summary>Reads the nodes' accounts as the browser's client does.</summary>
    internal BrowserView SeenInBrowser(IReadOnlyList<int?> shown)
    {
        string key = string.Join(',', shown);
        if (!_seen.TryGetValue(key, out BrowserView? view))
        {
            IEnumerable<NodeView?> answers = shown.Select((a, i) => a is { } account ? world.View(account, i) : null);
            _seen[key] = view = new BrowserView(Set, [.. answers.OfType<NodeView>()]) { NeedsEveryLink = rules.NeedsEveryLink };
        }

        return view;
    }

    private BrowserView Seen(Memory[] at) => SeenInBrowser([.. at.Select(m => m.View)]);

    /// <summary>Mirrors Operation.needed.</summary>
    private int NeededInBrowser(Stage stage) =>
        rules.IsPartial && stage.Operation is not (Operation.Renew or Operation.Delete) ? BrowserRules.QuorumOf(Set) : Nodes;

    private bool IsBrowser(string device) => rules.Browsers.Contains(device[0], StringComparison.Ordinal);

    private (Stage Stage, Memory[] At) NextInBrowser(Stage stage, Memory[] at) =>
        stage.Step switch
        {
            Step.RecoveryQuery => TryNext(stage with { Order = AttemptsInBrowser(Seen(at)), RecoveryAttempt = -1 }, at),
            Step.Evaluating => EvaluatedInBrowser(stage, at),
            Step.Confirming => ConfirmedInBrowser(stage, at),
            Step.RetiringAfterRecovery when stage.Operation == Operation.Unlock => UnlockedInBrowser(stage, at),
            Step.RetiringAfterRecovery => Settled(stage),
            Step.AccountQuery when stage.Operation == Operation.Retire => RetireInBrowser(stage, at),
            Step.AccountQuery or Step.SecondQuery => QueriedInBrowser(stage, at),
            Step.BringingForward => (stage with { Step = Step.SecondQuery }, DescribeAll()),
            Step.Preparing => PreparedInBrowser(stage, at),
            Step.Depositing or Step.Displacing or Step.AskingAgain => DepositedInBrowser(stage, at),
            Step.Activating => ActivatedInBrowser(stage, at),
            Step.ReplacedRecordCleanup or Step.Removing => (stage with { Step = Step.Succeeded }, at),
            Step.Undoing => Fail(stage, at),
            _ => throw new InvalidOperationException(),
        };

    private ImmutableArray<ModelRecord> AttemptsInBrowser(BrowserView view) =>
        [.. view.ToTry.Take(MostAttempts).Where(r => r.CanBeTried).Select(Of)];

    /// <summary>Mirrors recovery.ts: the first key that the app accepts ends the tries. A refused key changes no record's state.</summary>
    private (Stage Stage, Memory[] At) EvaluatedInBrowser(Stage stage, Memory[] at)
    {
        ModelRecord tried = stage.Order[stage.RecoveryAttempt];
        bool isAccepted = tried.Secret == stage.Given!.Secret && (!rules.AcceptsOneKey || tried.Key == stage.Given.Key);
        bool isOpen = isAccepted && at.Count(m => m.Sequence > 0) >= Threshold;
        Memory[] heard = [.. at.Select(m => m with { Sequence = 0, Charged = isOpen && m.Sequence > 0 ? [tried] : [] })];
        return isOpen ? Confirms(stage with { Given = tried, Ring = [tried, .. tried.Carried] }, heard, _ => true) : TryNext(stage, heard);
    }

    /// <summary>Mirrors settlement.ts.</summary>
    private (Stage Stage, Memory[] At) ConfirmedInBrowser(Stage stage, Memory[] at)
    {
        IEnumerable<DestructiveCall> calls = BrowserRules.AfterRecovery(
            Seen(at),
            stage.Given!.Header,
            other => rules.RetiresOtherKeys || HasSameKey(stage, other),
            NodesWhere(at, m => m.Active)
        );
        return Destroy(stage with { Step = Step.RetiringAfterRecovery }, at, AfterRecovery(at, calls), stage.Given);
    }

    private (Stage Stage, Memory[] At) UnlockedInBrowser(Stage stage, Memory[] at) => Unlocked(stage, at, RenewalDueInBrowser(stage, at));

    private RenewalTime RenewalDueInBrowser(Stage stage, Memory[] at) =>
        BrowserRules.RenewalOf(Seen(at), stage.Given!.Header, other => HasSameKey(stage, other), Now).When;

    /// <summary>Mirrors removal.ts, for all other records.</summary>
    private (Stage Stage, Memory[] At) RetireInBrowser(Stage stage, Memory[] at)
    {
        ImmutableArray<NodeId> active = Seen(at).Showing(stage.Given!.Header, RecordState.Active);
        Verdict verdict = new(
            [],
            false,
            [.. BrowserRules.OnRequest(Seen(at), stage.Given.Header, _ => true, active, NeededInBrowser(stage))]
        );
        return Destroy(stage with { Step = Step.Removing, GivesUpKey = !verdict.Calls.IsEmpty }, at, verdict, stage.Given);
    }

    /// <summary>Mirrors usual-state.ts.</summary>
    private (Stage Stage, Memory[] At) QueriedInBrowser(Stage stage, Memory[] at)
    {
        BrowserView view = Seen(at);
        bool givesUp = stage.Operation == Operation.Choose || rules.GivesUpUnopened;
        bool isHindered =
            stage.Operation == Operation.Delete
                ? BrowserRules.LacksAnswers(view, Nodes)
                : BrowserRules.HindranceToChange(view, NeededInBrowser(stage)) is not null;
        bool canPassRemains = rules.IsPartial && (stage.Given is not null || BrowserRules.CanEnrolAt(view, NeededInBrowser(stage)));
        if (isHindered || BrowserRules.Obstacles(view, stage.Given?.Header, h => givesUp || HasSameKey(stage, h), canPassRemains).Any())
        {
            return Fail(stage, at);
        }

        if (stage.Given is null)
        {
            return PlanInBrowser(stage, at);
        }

        if (stage.Operation == Operation.Delete)
        {
            return DeleteInBrowser(stage, at);
        }

        ImmutableArray<NodeId> pending = view.Showing(stage.Given.Header, RecordState.Pending);
        return view.Find(stage.Given.Header) is not { } shown || !view.IsHeld(shown) ? Fail(stage, at)
            : pending.IsEmpty && stage.Operation == Operation.Renew && !MayRenew(RenewalDueInBrowser(stage, at)) ? Fail(stage, at)
            : pending.IsEmpty ? PlanInBrowser(stage, at)
            : stage.Step == Step.SecondQuery ? Fail(stage, at)
            : BringForward(stage, at);
    }

    private (Stage Stage, Memory[] At) DeleteInBrowser(Stage stage, Memory[] at)
    {
        bool IsOwned(Header header) => IsInRing(stage, header);
        Verdict verdict = new([], false, [.. BrowserRules.ForDeletion(Seen(at), IsOwned)]);
        return BrowserRules.OutOfReach(Seen(at), IsOwned).Any()
            ? Fail(stage, at)
            : Destroy(stage with { Step = Step.Removing, Deletes = true }, at, verdict, active: null);
    }

    /// <summary>Mirrors new-record.ts and preparation.ts. The rest of this file mirrors enrolment.ts.</summary>
    private (Stage Stage, Memory[] At) PlanInBrowser(Stage stage, Memory[] at)
    {
        BrowserView view = Seen(at);
        ModelRecord? sameKey = IsOfNewKey(stage.Operation) ? null : stage.Given;
        ModelRecord mine = world.Record(
            stage.Device,
            view.NextGeneration,
            view.Silent > 0 ? stage.Ring : [.. stage.Ring.Intersect(view.Records.Select(Of))],
            stage.NewSecret,
            key: sameKey?.Key ?? LetterOf(stage.Device),
            recovered: sameKey,
            era
        );
        Memory[] takers = [.. at.Select((m, i) => m with { Last = view.Takers.Contains(Ids[i]) ? CallResult.Answered : CallResult.None })];
        return Round(stage with { Step = Step.Preparing, Mine = mine }, takers, (m, _) =>
            m.Last == CallResult.Answered && NeededInBrowser(stage) < Nodes ? [new Call(CallKind.Prepare)] : []
        );
    }

    private (Stage Stage, Memory[] At) PreparedInBrowser(Stage stage, Memory[] at)
    {
        Memory[] prepared = [.. at.Select(m => m with { Prepared = m.Last == CallResult.Answered })];
        return prepared.Count(m => m.Prepared) < NeededInBrowser(stage)
            ? Fail(stage, at)
            : DepositInBrowser(stage, prepared, Step.Depositing);
    }

    private (Stage Stage, Memory[] At) DepositedInBrowser(Stage stage, Memory[] at)
    {
        int occupied = at.Where((m, i) => m.Prepared && IsHeld(m, i)).Count();
        int free = at.Count(m => m.Prepared) - occupied;
        int missing = NeededInBrowser(stage) - at.Count(m => m.Took);
        if (stage.Step == Step.Depositing)
        {
            return missing > occupied ? UndoInBrowser(stage, at, isOccupied => !isOccupied) : DepositInBrowser(stage, at, Step.Displacing);
        }

        if (stage.Step == Step.Displacing && missing <= 0)
        {
            return AskAgain(stage, at);
        }

        return missing > 0 || IsWithdrawn(stage, at)
            ? UndoInBrowser(stage, at, isOccupied => isOccupied || free >= Threshold)
            : Round(stage with { Step = Step.Activating }, at, (m, _) => m.Took ? [new Call(CallKind.Activate, stage.Mine)] : []);
    }

    /// <summary>The first round goes to the nodes without a PENDING record, and the second one to the others.</summary>
    private (Stage Stage, Memory[] At) DepositInBrowser(Stage stage, Memory[] at, Step round) =>
        Round(stage with { Step = round }, at, (m, i) =>
        {
            ModelRecord[] settled = [.. Live(m, i).Where(s => s.State != RecordState.Pending).Select(Of)];
            ModelRecord? pending = Live(m, i).Where(s => s.State == RecordState.Pending).Select(Of).FirstOrDefault();
            ModelRecord? signer = stage.Ring.FirstOrDefault(settled.Contains) ?? stage.Given;
            return m.Prepared && round == (pending is null ? Step.Depositing : Step.Displacing)
                ? [new Call(CallKind.Deposit, stage.Mine, signer, pending)]
                : [];
        });

    /// <summary>Deletes the new record at some nodes. The test gets whether a node showed a PENDING record.</summary>
    private (Stage Stage, Memory[] At) UndoInBrowser(Stage stage, Memory[] at, Func<bool, bool> isUndone) =>
        Round(stage with { Step = Step.Undoing }, at, (m, i) =>
            m.Prepared && isUndone(IsHeld(m, i)) ? [new Call(CallKind.Delete, stage.Mine, Believed: RecordState.Pending)] : []
        );

    private (Stage Stage, Memory[] At) ActivatedInBrowser(Stage stage, Memory[] at)
    {
        Header? kept = stage.Operation == Operation.NewKeyBesideFormer ? stage.Given!.Header : null;
        ImmutableArray<NodeId> active = NodesWhere(at, m => m.Active);
        int needed = stage.Operation == Operation.Renew ? BrowserRules.QuorumOf(Set) : NeededInBrowser(stage);
        Verdict verdict = new([], false, [.. BrowserRules.AfterChange(Seen(at), kept, active, h => IsInRing(stage, h), needed)]);
        Stage after = stage with
        {
            Step = Step.ReplacedRecordCleanup,
            IsInEffect = active.Length >= Threshold,
            GivesUpKey = kept is null && IsOfNewKey(stage.Operation) && !verdict.Calls.IsEmpty,
        };
        return at.Count(m => m.Took && m.Last != CallResult.Refused) < Threshold
            ? Fail(stage, at)
            : Destroy(after, at, verdict, stage.Mine);
    }

    private bool HasSameKey(Stage stage, Header other) => stage.Given?.KeptIn.Contains(world.RecordOf(other.RecordId)) == true;

    private bool IsInRing(Stage stage, Header record) => stage.Ring.Contains(world.RecordOf(record.RecordId));
}
