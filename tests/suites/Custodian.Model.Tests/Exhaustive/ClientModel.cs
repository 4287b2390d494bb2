using System.Collections.Immutable;
using Custodian.Client;
using Custodian.Client.Accounts;
using Custodian.Client.Enrolment;
using Custodian.Client.Operations;
using Custodian.Client.Retirement;
using RecordState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>
/// A client as a state machine: rounds of calls, one call at a time to each node, with decisions between the rounds. It mirrors
/// CustodianClient (the order of the rounds), RecoveryFlow and RecoveryAttempt (<see cref="Step.Evaluating"/>), SettlementFlow (<see
/// cref="Step.Confirming"/>, <see cref="Step.RetiringAfterRecovery"/>), EnrolmentFlow with Deposits (<see cref="Step.Preparing"/> to <see
/// cref="Step.Activating"/>), ReplacedRecordCleanup and Removal. The decisions are the client's own code: AccountView with RecordChoice,
/// ReplacementChain and GenerationChoice under it, RetirementRule, OwnerKeyRing, and Majority. <see cref="CallSequenceTests"/> compares the
/// model with the real client.
/// </summary>
/// <remarks>
/// The model omits three details. It sends no Prepare if every node is needed, because a Prepare changes nothing and a failed one ends the
/// enrolment. It has no timeouts, because a late node behaves as a lost one. And no node evaluates falsely: that makes a try fail as lost
/// answers do, and a failed try is no input to any decision. <see cref="LiarWalk"/> adds other lies.
/// </remarks>
/// <param name="world">The nodes.</param>
/// <param name="rules">The kind of client.</param>
/// <param name="era">The number of the set that the devices have.</param>
internal sealed partial class ClientModel(World world, ClientRules rules, int era = 0)
{
    private const int MostAttempts = 4;

    private readonly Dictionary<string, AccountView> _views = [];
    private readonly Dictionary<string, OwnerKeyRing> _owners = [];
    private readonly AnswerReader _answers = new(world);

    /// <summary>The nodes that never answer, although the set does not call them gone.</summary>
    internal ImmutableArray<int> Closed { get; init; } = [];

    /// <summary>Every record is old by now. So one node's word is a reason for a renewal.</summary>
    private static DateTimeOffset Now => DateTimeOffset.UnixEpoch.AddYears(1);

    private CustodianSet Set => world.History.Sets[era];

    private ImmutableArray<NodeId> Ids => world.History.Ids;

    /// <summary>How many participants a record has.</summary>
    private int Nodes => Set.Participants.Length;

    private int Threshold => world.Threshold;

    /// <summary>The name of a device's own secret, and of its own key.</summary>
    internal static string LetterOf(string device) => $"{(char)(device[0] - 'A' + 'a')}";

    /// <summary>Starts an operation: asks every node for its account.</summary>
    internal (Stage Stage, Memory[] At) Begin(DeviceOperation begun)
    {
        (string device, Operation operation, ModelRecord? given) = begun;
        bool recovers = IsBrowser(device)
            ? given is not null && operation != Operation.Renew
            : operation is Operation.Change or Operation.Choose or Operation.Recover or Operation.Unlock or Operation.Delete;
        Stage stage = new()
        {
            Device = device,
            Operation = operation,
            Given = given,
            NewSecret = begun.NewSecret,
            Step = recovers ? Step.RecoveryQuery : Step.AccountQuery,
            Ring = begun.After?.Ring ?? (given is null ? [] : [given]),
            Opened = begun.After?.Opened ?? [],
        };
        return (stage, DescribeAll());
    }

    /// <summary>Updates the client's knowledge of a node after an answer; null if the answer was lost.</summary>
    internal Memory Hear(Stage stage, Memory memory, Reply? reply) => _answers.Kept(stage, _answers.Heard(stage, memory, reply));

    /// <summary>Decides what follows a round, until there are calls to send or the operation has ended.</summary>
    internal (Stage Stage, Memory[] At) Advance(Stage stage, Memory[] at)
    {
        if (stage.IsCrashing)
        {
            stage = stage with { Step = Step.Failed, IsCrashing = false };
        }

        while (!stage.IsEnded && at.All(m => m.Todo.IsEmpty))
        {
            (stage, at) = IsBrowser(stage.Device) ? NextInBrowser(stage, at) : Next(stage, at);
        }

        return stage.IsEnded
            ? (
                stage with
                {
                    Ring = stage.Due == RenewalTime.Now ? stage.Ring : [],
                    Order = [],
                    RecoveryAttempt = 0,
                    Opened = stage.Due == RenewalTime.Now ? stage.Opened : [],
                    IsOlderRecord = false,
                    IsProving = false,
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
            foreach (int i in Enumerable.Range(0, shown.Count).Where(IsInSet))
            {
                NodeId node = Ids[i];
                outcomes.Set(node, shown[i] is null ? NodeOutcome.Unanswered : NodeOutcome.Answered);
                if (shown[i] is { } account)
                {
                    views[node] = world.View(account, i);
                }
            }

            _views[key] = view = AccountView.Of(Set, views, outcomes).Judged();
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
            Step.Confirming => stage.IsProving ? Settled(stage) : Confirmed(stage, at),
            Step.RetiringAfterRecovery when stage.Operation == Operation.Unlock => Unlocked(stage, at, RenewalDue(stage, at)),
            Step.RetiringAfterRecovery => Settled(stage),
            Step.AccountQuery => Queried(stage, at),
            Step.BringingForward => (stage with { Step = Step.SecondQuery }, DescribeAll()),
            Step.SecondQuery when stage.Operation is Operation.Change or Operation.Renew or Operation.Choose => Queried(stage, at),
            Step.SecondQuery => IsChosen(View(at), stage.Given!) ? Plan(stage, at) : Fail(stage, at),
            Step.Preparing => Deposit(stage, at),
            Step.Depositing => Displace(stage, at),
            Step.Displacing => Deposited(stage, at),
            Step.AskingAgain => IsWithdrawn(stage, at) ? Undo(stage, at) : Activate(stage, at),
            Step.Activating => Activated(stage, at),
            Step.ReplacedRecordCleanup when stage.Operation == Operation.Delete => DeleteMine(stage),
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
            return stage.IsProving ? ConfirmProof(stage, at)
                : stage.Opened.IsEmpty ? Fail(stage, at)
                : Confirm(stage, at);
        }

        ModelRecord tried = stage.Order[attempt];
        Call evaluate = new(CallKind.Evaluate, tried, Attempt: $"{stage.Device}{tried}");
        return Round(stage with { Step = Step.Evaluating, RecoveryAttempt = attempt }, at, (m, i) =>
            tried.Header.TryGetIndex(Ids[i], out _) ? [evaluate] : []
        );
    }

    private (Stage Stage, Memory[] At) Evaluated(Stage stage, Memory[] at)
    {
        ModelRecord tried = stage.Order[stage.RecoveryAttempt];
        bool isOpen =
            at.Count(m => m.Sequence > 0) >= Threshold && tried.Secret == (stage.IsProving ? stage.NewSecret : stage.Given!.Secret);
        Memory[] heard =
        [
            .. at.Select(m => m with { Sequence = 0, Charged = isOpen && m.Sequence > 0 ? m.Charged.Add(tried) : m.Charged }),
        ];
        return TryNext(isOpen ? stage with { Opened = stage.Opened.Add(tried) } : stage, heard);
    }

    /// <summary>
    /// Mirrors RecoveryConclusion and SettlementFlow.ConfirmAllAsync: the newest record counts, and all get their attempts back.
    /// </summary>
    private (Stage Stage, Memory[] At) Confirm(Stage stage, Memory[] at)
    {
        ModelRecord main = stage.Opened.MaxBy(p => p.Header.Generation)!;
        Stage confirming = stage with
        {
            Given = main,
            Ring = [main, .. stage.Opened.Where(p => p != main), .. main.Carried.Except(stage.Opened)],
            IsOlderRecord = stage.Operation == Operation.Delete && stage.Order[0].Header.Generation > main.Header.Generation,
        };
        return Confirms(confirming, at, p => p == main);
    }

    /// <summary>Mirrors NewSecretTrial: a record with the same key is put into effect.</summary>
    private (Stage Stage, Memory[] At) ConfirmProof(Stage stage, Memory[] at) =>
        at.Any(m => !m.Charged.IsEmpty) ? Confirms(stage, at, p => p.Key == stage.Given!.Key) : Fail(stage, at);

    private (Stage Stage, Memory[] At) Confirms(Stage stage, Memory[] at, Func<ModelRecord, bool> activates) =>
        Round(stage with { Step = Step.Confirming, Order = [], RecoveryAttempt = 0 }, at, (m, i) =>
            [
                .. m
                    .Charged.Where(p => activates(p) || Live(m, i).Any(s => s.State != RecordState.Pending && Of(s) == p))
                    .Select(p => new Call(CallKind.Confirm, p, Attempt: $"{stage.Device}{p}", Sequence: World.SequenceOf(stage.Device))),
            ]
        );

    /// <summary>Mirrors RecoveryFlow.IsWanted. The model's records always have attempts to spare.</summary>
    private static bool IsKnownToHoldTheSame(Stage stage, ModelRecord record) => stage.Opened.Any(o => o.KeptIn.Contains(record));

    /// <summary>Mirrors SettlementFlow.RetireAsync.</summary>
    private (Stage Stage, Memory[] At) Confirmed(Stage stage, Memory[] at)
    {
        RetirementFacts now = SituationOf(RetirementGoal.Recovery, stage, at);
        Verdict verdict = RetirementRule.Decide(rules.RetiresOtherKeys ? now.NamingTheKey() : now);
        bool needsTries = stage.Operation is Operation.Change or Operation.Unlock;
        Stage retiring = stage with { Step = Step.RetiringAfterRecovery, Opened = needsTries ? stage.Opened : [] };
        return Destroy(retiring, at, AfterRecovery(at, verdict.Calls), stage.Given);
    }

    private Verdict AfterRecovery(Memory[] at, IEnumerable<DestructiveCall> calls) =>
        new([], IsRefused: false, rules.LacksCure && at.Count(m => m.Active) < Majority.ToRetire(Nodes, Threshold) ? [] : [.. calls]);

    private RenewalTime RenewalDue(Stage stage, Memory[] at) =>
        RenewalRule.Decide(Set, SituationOf(RetirementGoal.Recovery, stage, at), Now).When;

    private (Stage Stage, Memory[] At) Unlocked(Stage stage, Memory[] at, RenewalTime due) =>
        (stage with { Step = Step.Succeeded, Due = MayRenew(due) ? RenewalTime.Now : due }, at);

    private bool MayRenew(RenewalTime due) => due == RenewalTime.Now || (due == RenewalTime.OnRequest && rules.RenewsWithoutRequest);

    private (Stage Stage, Memory[] At) Settled(Stage stage) =>
        stage.Operation == Operation.Recover
            ? (stage with { Step = Step.Succeeded }, Fill(Memory.Nothing))
            : (stage with { Step = Step.AccountQuery }, DescribeAll());

    /// <summary>The input of the client's own rule.</summary>
    private RetirementFacts SituationOf(RetirementGoal goal, Stage stage, Memory[] at) =>
        new(goal, View(at), stage.Given!.Header)
        {
            Tries =
            [
                .. stage.Opened.Select(o => new RecordTry(
                    o.Header,
                    o.Key == stage.Given.Key ? TryResult.SameKey : TryResult.OtherKey,
                    [.. o.KeptIn.Select(k => k.Id)]
                )),
            ],
            Owns = Owners(stage).Has,
            Size = rules.RetiresAtOnce ? (1, 1) : (Nodes, Threshold),
            Active = NodesWhere(at, m => m.Active),
            Stored = NodesWhere(at, m => m.Took || MayHaveStored(m)),
        };

    private ImmutableArray<NodeId> NodesWhere(Memory[] at, Func<Memory, bool> holds) => [.. Ids.Where((_, i) => holds(at[i]))];

    /// <summary>Mirrors Destruction.RunAsync at every node. <paramref name="active"/> is the record whose owner signs a Retire.</summary>
    private (Stage Stage, Memory[] At) Destroy(Stage stage, Memory[] at, Verdict verdict, ModelRecord? active) =>
        Round(stage, at, (_, i) =>
            [
                .. from call in verdict.At(Ids[i])
                let record = world.RecordOf(call.Record.RecordId)
                select call.DeletesAs is { } state
                    ? new Call(CallKind.Delete, record, Believed: state)
                    : new Call(CallKind.Retire, record, active),
            ]
        );

    private static (Stage Stage, Memory[] At) Fail(Stage stage, Memory[] at) => (stage with { Step = Step.Failed }, at);

    private (Stage Stage, Memory[] At) Round(Stage stage, Memory[] at, Func<Memory, int, ImmutableArray<Call>> calls) =>
        (stage, [.. at.Select((m, i) => m with { Todo = IsAsked(i) ? calls(m, i) : [] })]);

    private bool IsAsked(int node) => IsInSet(node) && !Closed.Contains(node);

    private bool IsInSet(int node) => world.History.StandingOf(era, node) is Standing.Present or Standing.Retired;

    private bool IsPresent(int node) => world.History.StandingOf(era, node) == Standing.Present;

    private bool IsChosen(AccountView view, ModelRecord record) => view.Choice.Chosen is { } chosen && Of(chosen) == record;

    private NodeView? NodeAt(Memory m, int i) => m.View is { } account ? world.View(account, i) : null;

    private ImmutableArray<ReportedRecord> Live(Memory m, int i) => NodeAt(m, i)?.Live ?? [];

    private AccountView View(Memory[] at) => ViewOf([.. at.Select(m => m.View)]);

    private ModelRecord Of(ReportedRecord report) => world.RecordOf(report.Record);

    private ModelRecord Of(HeldRecord record) => world.RecordOf(record.Header.RecordId);

    private Memory[] DescribeAll() => [.. Ids.Select((_, i) => new Memory { Todo = IsAsked(i) ? [new Call(CallKind.Describe)] : [] })];

    private Memory[] Fill(Memory memory) => [.. Enumerable.Repeat(memory, world.Nodes)];
}
