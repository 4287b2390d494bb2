using System.Collections.Immutable;
using Custodian.Client;
using Custodian.Client.Accounts;
using Custodian.Client.Enrolment;
using Custodian.Client.Operations;
using RecordState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>
/// A client as a state machine: rounds of calls, one call at a time to each node, with decisions between the rounds. It mirrors ClientFlows
/// (the order of the rounds), RecoveryFlow and RecoveryAttempt (<see cref="Step.Evaluating"/>), SettlementFlow (<see
/// cref="Step.Confirming"/>, <see cref="Step.RetiringAfterRecovery"/>), EnrolmentFlow with Deposits (<see cref="Step.Preparing"/> to <see
/// cref="Step.Activating"/>), ReplacedRecordCleanup and Removal. The decisions are the client's own code: AccountView with RecordChoice,
/// ReplacementChain and GenerationChoice under it, OwnerKeyRing, and Majority. <see cref="CallSequenceTests"/> compares the model with the
/// real client.
/// </summary>
/// <remarks>
/// The model omits two things. It sends no Prepare if every node is needed, because a Prepare changes nothing and a failed one ends the
/// enrolment. It has no timeouts, because a late node behaves as a lost one.
/// </remarks>
internal sealed partial class ClientModel(World world, ClientRules rules)
{
    private const int MostAttempts = 4;

    private readonly Dictionary<string, AccountView> _views = [];
    private readonly Dictionary<string, OwnerKeyRing> _owners = [];
    private readonly AnswerReader _answers = new(world);

    private int Nodes => world.Nodes;

    private int Threshold => world.Threshold;

    private int Needed => rules.ToActivate(Nodes, Threshold, rules.IsPartial);

    /// <summary>Starts an operation: asks every node for its account.</summary>
    internal (Stage Stage, Memory[] At) Begin(string device, Operation operation, ModelRecord? given)
    {
        Step first = operation is Operation.Change or Operation.Choose or Operation.Recover or Operation.Delete
            ? Step.RecoveryQuery
            : Step.AccountQuery;
        Stage stage = new()
        {
            Device = device,
            Operation = operation,
            Given = given,
            Step = first,
            Ring = given is null ? [] : [given],
        };
        return (stage, DescribeAll());
    }

    /// <summary>Updates the client's knowledge of a node after an answer; null if the answer was lost.</summary>
    internal Memory Hear(Stage stage, Memory memory, Reply? reply) => _answers.Kept(stage, AnswerReader.Heard(stage, memory, reply));

    /// <summary>Decides what follows a round, until there are calls to send or the operation has ended.</summary>
    internal (Stage Stage, Memory[] At) Advance(Stage stage, Memory[] at)
    {
        if (stage.IsCrashing)
        {
            stage = stage with { Step = Step.Failed, IsCrashing = false };
        }

        while (!stage.IsEnded && at.All(m => m.Todo.IsEmpty))
        {
            (stage, at) = Next(stage, at);
        }

        return stage.IsEnded
            ? (
                stage with
                {
                    Ring = [],
                    Order = [],
                    RecoveryAttempt = 0,
                    Opened = [],
                    Failed = [],
                    Refuted = [],
                    Spared = [],
                    IsFallback = false,
                    IsRisky = false,
                },
                Fill(Memory.Nothing)
            )
            : (stage, [.. at.Select(m => _answers.Kept(stage, m))]);
    }

    /// <summary>Reads the nodes' accounts with the client's own code.</summary>
    internal AccountView ViewOf(IReadOnlyList<int?> shown)
    {
        string key = string.Join(',', shown);
        if (!_views.TryGetValue(key, out AccountView? view))
        {
            OutcomeTable outcomes = new();
            Dictionary<NodeId, NodeView> views = [];
            for (int i = 0; i < shown.Count; i++)
            {
                NodeId node = world.Set.Nodes[i].Id;
                outcomes.Set(node, shown[i] is null ? NodeOutcome.Unanswered : NodeOutcome.Answered);
                if (shown[i] is { } account)
                {
                    views[node] = world.View(account, i);
                }
            }

            _views[key] = view = AccountView.Of(world.Set, views, outcomes).Judged();
        }

        return view;
    }

    /// <summary>The records at which the secret is tried, in order. Mirrors RecoveryFlow.TryAllAsync.</summary>
    internal ImmutableArray<ModelRecord> AttemptsOf(AccountView view) =>
        [.. view.ToTry.Where(r => r.CanBeTried).Take(MostAttempts).Select(Of)];

    private (Stage Stage, Memory[] At) Next(Stage stage, Memory[] at) =>
        stage.Step switch
        {
            Step.RecoveryQuery => TryNext(stage with { Order = AttemptsOf(View(at)), RecoveryAttempt = -1 }, at),
            Step.Evaluating => Evaluated(stage, at),
            Step.Confirming => Confirmed(stage, at),
            Step.RetiringAfterRecovery => Settled(stage),
            Step.AccountQuery => Queried(stage, at),
            Step.BringingForward => (stage with { Step = Step.SecondQuery }, DescribeAll()),
            Step.SecondQuery => IsChosen(View(at), stage.Given!) ? Plan(stage, at) : Fail(stage, at),
            Step.Preparing => Deposit(stage, at),
            Step.Depositing => Displace(stage, at),
            Step.Displacing => Deposited(stage, at),
            Step.Activating => Activated(stage, at),
            Step.ReplacedRecordCleanup or Step.Removing => (stage with { Step = Step.Succeeded }, at),
            Step.Undoing => Fail(stage, at),
            _ => throw new InvalidOperationException(),
        };

    private (Stage Stage, Memory[] At) TryNext(Stage stage, Memory[] at)
    {
        int attempt = stage.RecoveryAttempt + 1;
        while (attempt < stage.Order.Length && IsKnownToHoldTheSame(stage, stage.Order[attempt]))
        {
            attempt++;
        }

        if (attempt == stage.Order.Length)
        {
            return stage.Opened.IsEmpty ? Fail(stage, at) : Confirm(stage, at);
        }

        Call evaluate = new(CallKind.Evaluate, stage.Order[attempt], Attempt: $"{stage.Device}{stage.Order[attempt]}");
        return Round(stage with { Step = Step.Evaluating, RecoveryAttempt = attempt }, at, (_, _) => [evaluate]);
    }

    private (Stage Stage, Memory[] At) Evaluated(Stage stage, Memory[] at)
    {
        ModelRecord tried = stage.Order[stage.RecoveryAttempt];
        int good = at.Count(m => m.Sequence > 0);
        int holding = at.Where((m, i) => Live(m, i).Any(r => Of(r) == tried)).Count();
        bool isComplete = good >= Threshold;
        bool isInDoubt = good < Math.Min(Majority.ToBlameTheSecret(Threshold), holding);
        bool isOpen = isComplete && tried.Secret == stage.Given!.Secret;
        Memory[] heard =
        [
            .. at.Select(m => m with { Sequence = 0, Charged = isOpen && m.Sequence > 0 ? m.Charged.Add(tried) : m.Charged }),
        ];
        return TryNext(
            isOpen ? stage with { Opened = stage.Opened.Add(tried) }
                : isComplete && !isInDoubt
                    ? stage with
                    {
                        Failed = stage.Failed.Add(tried),
                        Refuted = good >= Majority.ToRefute(Nodes, Threshold, holding) ? stage.Refuted.Add(tried) : stage.Refuted,
                    }
                : stage,
            heard
        );
    }

    /// <summary>
    /// Mirrors RecoveryConclusion and SettlementFlow.ConfirmAllAsync: the newest record counts, and all get their attempts back.
    /// </summary>
    private (Stage Stage, Memory[] At) Confirm(Stage stage, Memory[] at)
    {
        ModelRecord main = stage.Opened.MaxBy(p => p.Header.Generation)!;
        AccountView view = View(at);
        ImmutableArray<ModelRecord> tried = [.. stage.Opened, .. stage.Failed];
        Stage confirming = stage with
        {
            Step = Step.Confirming,
            Given = main,
            Ring = [main, .. stage.Opened.Where(p => p != main), .. main.Carried.Except(stage.Opened)],
            IsFallback = stage.Order[0] != main,
            IsRisky =
                stage.Order.Any(p => !tried.Contains(p) && !IsKnownToHoldTheSame(stage, p)) || stage.Opened.Any(p => p.Key != main.Key),
            Spared = rules.RetiresOtherKeys
                ? []
                : [.. RecordChoice.Shown(view.Nodes).Where(r => Of(r) != main && !MayBeRetired(stage, view, r, main)).Select(Of)],
            Order = [],
            RecoveryAttempt = 0,
            Opened = [],
            Failed = [],
            Refuted = [],
        };
        return Round(confirming, at, (m, i) =>
            [
                .. m
                    .Charged.Where(p => p == main || Live(m, i).Any(s => s.State != RecordState.Pending && Of(s) == p))
                    .Select(p => new Call(CallKind.Confirm, p, Attempt: $"{stage.Device}{p}", Sequence: World.SequenceOf(stage.Device))),
            ]
        );
    }

    /// <summary>Mirrors RecoveryFlow.MayBeRetired.</summary>
    private bool MayBeRetired(Stage stage, AccountView view, HeldRecord record, ModelRecord main) =>
        stage.Opened.Contains(Of(record))
            ? Of(record).Key == main.Key
            : IsKnownToHoldTheSame(stage, Of(record))
                || (stage.Refuted.Contains(Of(record)) && WasInEffect(view, main))
                || !view.CouldBeHeld(record);

    private bool WasInEffect(AccountView view, ModelRecord record) =>
        view.Nodes.Count(n => n.Live.Any(r => r.Record == record.Id && r.State == RecordState.Active)) >= rules.ToRetire(Nodes, Threshold);

    /// <summary>Mirrors the method of RecoveryFlow.</summary>
    private static bool IsKnownToHoldTheSame(Stage stage, ModelRecord record) => stage.Opened.Any(o => o.KeptIn.Contains(record));

    /// <summary>Mirrors SettlementFlow.RetireAsync: once the record is in effect, older ones are retired.</summary>
    private (Stage Stage, Memory[] At) Confirmed(Stage stage, Memory[] at) =>
        at.Count(m => m.Active) < rules.ToRetire(Nodes, Threshold) || at.Where((m, i) => MayHoldTheOldAlone(stage, m, i)).Any()
            ? Settled(stage)
            : Round(stage with { Step = Step.RetiringAfterRecovery }, at, (m, i) =>
                !m.Active
                    ? []
                    :
                    [
                        .. Live(m, i)
                            .Where(s => s.State != RecordState.Pending && s.Record != stage.Given!.Id && !stage.Spared.Contains(Of(s)))
                            .Select(s => new Call(CallKind.Retire, Of(s), stage.Given)),
                    ]
            );

    /// <summary>Mirrors the method of SettlementFlow.</summary>
    private bool MayHoldTheOldAlone(Stage stage, Memory m, int i) =>
        !m.Active
        && (m.View is null || (Live(m, i).Any(s => s.State != RecordState.Pending) && !Live(m, i).Any(s => s.Record == stage.Given!.Id)));

    private (Stage Stage, Memory[] At) Settled(Stage stage) =>
        stage.Operation == Operation.Recover ? (stage with { Step = Step.Succeeded }, Fill(Memory.Nothing))
        : stage is { Operation: Operation.Change, IsRisky: true } ? Fail(stage, Fill(Memory.Nothing))
        : (stage with { Step = Step.AccountQuery, Spared = [], IsRisky = false }, DescribeAll());

    private static (Stage Stage, Memory[] At) Fail(Stage stage, Memory[] at) => (stage with { Step = Step.Failed }, at);

    private static (Stage Stage, Memory[] At) Round(Stage stage, Memory[] at, Func<Memory, int, ImmutableArray<Call>> calls) =>
        (stage, [.. at.Select((m, i) => m with { Todo = calls(m, i) })]);

    private bool IsChosen(AccountView view, ModelRecord record) => view.Choice.Chosen is { } chosen && Of(chosen) == record;

    private NodeView? NodeAt(Memory m, int i) => m.View is { } account ? world.View(account, i) : null;

    private ImmutableArray<ReportedRecord> Live(Memory m, int i) => NodeAt(m, i)?.Live ?? [];

    private AccountView View(Memory[] at) => ViewOf([.. at.Select(m => m.View)]);

    private ModelRecord Of(ReportedRecord report) => world.RecordOf(report.Record);

    private ModelRecord Of(HeldRecord record) => world.RecordOf(record.Header.RecordId);

    private Memory[] DescribeAll() => Fill(new Memory { Todo = [new Call(CallKind.Describe)] });

    private Memory[] Fill(Memory memory) => [.. Enumerable.Repeat(memory, Nodes)];
}
