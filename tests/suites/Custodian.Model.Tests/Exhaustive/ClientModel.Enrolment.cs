using System.Collections.Immutable;
using Custodian.Client;
using Custodian.Client.Accounts;
using Custodian.Client.Enrolment;
using Custodian.Client.Retirement;
using RecordState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>Enrolments, changes and deletions: what follows once the account is known.</summary>
internal sealed partial class ClientModel
{
    private (Stage Stage, Memory[] At) Queried(Stage stage, Memory[] at)
    {
        AccountView view = View(at);
        switch (stage.Operation)
        {
            case Operation.Enrol or Operation.EnrolDisplacing:
                return IsEnrolled(stage, at) ? Fail(stage, at) : Plan(stage, at);
            case Operation.Replace or Operation.NewKey or Operation.NewKeyAndSecret or Operation.NewKeyBesideFormer:
                return IsChosen(view, stage.Given!) ? BringForward(stage, at) : Fail(stage, at);
            case Operation.Change
            or Operation.Renew
            or Operation.Choose
            or Operation.Retire when !view.ToTry.Any(r => Of(r) == stage.Given):
                return Fail(stage, at);
            case Operation.Change
            or Operation.Renew
            or Operation.Choose when !rules.DisplacesPresent && PendingAt(stage, at).Contains(true):
                return stage.Step == Step.SecondQuery ? Fail(stage, at) : BringForward(stage, at);
            case Operation.Renew when !MayRenew(RenewalDue(stage, at)):
                return Fail(stage, at);
            case Operation.Change or Operation.Renew:
                return Permit(stage, at);
            case Operation.Choose:
                return Plan(stage, at);
            case Operation.Retire:
                Verdict verdict = RetirementRule.Decide(SituationOf(RetirementGoal.Removal, stage, at).NamingTheKey().ActiveAsShown());
                return Destroy(stage with { Step = Step.Removing, GivesUpKey = !verdict.Calls.IsEmpty }, at, verdict, stage.Given);
            default:
                bool isShown = stage.Operation == Operation.Delete || RecordChoice.Shown(view.Nodes).Any(r => Of(r) == stage.Given);
                return isShown ? Remove(stage, at) : Fail(stage, at);
        }
    }

    /// <summary>Mirrors ChangeFlow.PermitAsync. It leaves out tries of the new secret that cannot succeed: they change nothing.</summary>
    private (Stage Stage, Memory[] At) Permit(Stage stage, Memory[] at)
    {
        RetirementFacts now = SituationOf(RetirementGoal.Change, stage, at);
        Verdict verdict = RetirementRule.Decide(
            rules.GivesUpUnopened ? now with { GivenUp = [.. now.Others.Select(Of).Except(stage.Opened).Select(r => r.Id)] } : now
        );
        if (!verdict.IsRefused)
        {
            return Plan(stage, at);
        }

        bool mayProve =
            !stage.IsProving
            && HasEnoughNodes(stage, at, Owners(stage))
            && verdict.Kept.All(r => r.CanBeTried && !now.IsKnownAs(TryResult.OtherKey, r.Header));
        ImmutableArray<ModelRecord> order =
        [
            .. AttemptsOf(now.View).Intersect(verdict.Kept.Select(Of)).Where(r => r.Secret == stage.NewSecret),
        ];
        return mayProve ? TryNext(stage with { IsProving = true, Order = order, RecoveryAttempt = -1 }, at) : Fail(stage, at);
    }

    /// <summary>Mirrors EnrolmentFlow.NodesNeeded.</summary>
    private int Needed(Stage stage) =>
        stage.Operation == Operation.Renew ? Nodes
        : rules.IsOfAccount ? Majority.ToRetire(Nodes, Threshold)
        : rules.ToActivate(Nodes, Threshold, rules.IsPartial);

    /// <summary>Mirrors EnrolmentFlow.ThrowIfTooFewNodes.</summary>
    private bool HasEnoughNodes(Stage stage, Memory[] at, OwnerKeyRing owners) =>
        at.Where((_, i) => IsUsable(at, i, owners)).Count() >= Needed(stage)
        && (rules.IsOfAccount ? ChangeRule.Hindrance(Set, View(at), Needed(stage)) is null : View(at).Unknown.IsEmpty);

    private bool IsUsable(Memory[] at, int i, OwnerKeyRing owners) =>
        IsPresent(i) && View(at).Outcomes[Ids[i]].Condition == NodeCondition.Answered && !IsLockedIn(at[i], i, owners);

    /// <summary>Mirrors FirstEnrolment.ThrowIfEnrolled and EnrolmentFlow.HasEnoughNodes.</summary>
    private bool IsEnrolled(Stage stage, Memory[] at)
    {
        using OwnerKeyRing none = OwnerKeyRing.None();
        bool isDisplacing = HasEnoughNodes(stage, at, none);
        return PendingHold.Protected(View(at), isDisplacing, givesUpPending: stage.Operation == Operation.EnrolDisplacing) is not null;
    }

    /// <summary>Mirrors OwnerKeyRing.ActivateAsync. If a record had to be activated, the nodes are asked again.</summary>
    private (Stage Stage, Memory[] At) BringForward(Stage stage, Memory[] at)
    {
        bool[] pending = PendingAt(stage, at);
        return !pending.Contains(true)
            ? Plan(stage, at)
            : Round(stage with { Step = Step.BringingForward }, at, (_, i) => pending[i] ? [new Call(CallKind.Activate, stage.Given)] : []);
    }

    /// <summary>For each node, whether it shows the replaced record as PENDING. A Deposit would displace it there.</summary>
    private bool[] PendingAt(Stage stage, Memory[] at) =>
        [.. at.Select((m, i) => Live(m, i).Any(s => s.State == RecordState.Pending && Of(s) == stage.Given))];

    internal static bool IsOfNewKey(Operation operation) =>
        operation is Operation.NewKey or Operation.NewKeyAndSecret or Operation.NewKeyBesideFormer;

    /// <summary>Mirrors the constructor of EnrolmentFlow, Plan and the start of PrepareAsync.</summary>
    private (Stage Stage, Memory[] At) Plan(Stage stage, Memory[] at)
    {
        AccountView view = View(at);
        OwnerKeyRing owners = Owners(stage);
        if (!HasEnoughNodes(stage, at, owners))
        {
            return Fail(stage, at);
        }

        ImmutableArray<FormerOwnerKey> carried = owners.ToCarry(view, Set);
        ModelRecord mine = world.Record(
            stage.Device,
            view.Generation.Next,
            [.. carried.Select(c => world.RecordOf(c.Record))],
            stage.NewSecret,
            key: stage.Given is null || IsOfNewKey(stage.Operation) ? LetterOf(stage.Device) : stage.Given.Key,
            recovered: stage.Operation is Operation.Change or Operation.Renew or Operation.Choose or Operation.Delete ? stage.Given : null,
            era
        );
        Memory[] planned =
        [
            .. at.Select(
                (m, i) =>
                    m with
                    {
                        Last = IsUsable(at, i, owners) ? CallResult.Answered : CallResult.None,
                        Prepared = false,
                        Took = false,
                        Active = false,
                        Sequence = 0,
                    }
            ),
        ];
        Stage preparing = stage with { Step = Step.Preparing, Mine = mine, Opened = [], IsProving = false };
        return rules.IsPartial && stage.Operation != Operation.Renew
            ? Round(preparing, planned, (m, _) => m.Last == CallResult.Answered ? [new Call(CallKind.Prepare)] : [])
            : (preparing, planned);
    }

    private (Stage Stage, Memory[] At) Deposit(Stage stage, Memory[] at)
    {
        Memory[] prepared = [.. at.Select(m => m with { Prepared = m.Last == CallResult.Answered })];
        if (prepared.Count(m => m.Prepared) < Needed(stage))
        {
            return Fail(stage, at);
        }

        bool all = rules.DisplacesAtOnce;
        return Round(stage with { Step = Step.Depositing }, prepared, (m, i) =>
            m.Prepared && (all || !IsHeld(m, i)) ? Deposits(stage, m, i) : []
        );
    }

    /// <summary>
    /// Mirrors Deposits.StoreAsync: PENDING records are displaced last, and only if enough nodes then hold the new record.
    /// </summary>
    private (Stage Stage, Memory[] At) Displace(Stage stage, Memory[] at)
    {
        bool[] held = [.. at.Select((m, i) => m.Prepared && IsHeld(m, i) && !rules.DisplacesAtOnce)];
        bool isEnough = at.Count(m => m.Took) + held.Count(h => h) >= Needed(stage);
        Memory[] next = [.. at.Select((m, i) => held[i] && !isEnough ? m with { Prepared = false } : m)];
        return Round(stage with { Step = Step.Displacing }, next, (m, i) => held[i] && isEnough ? Deposits(stage, m, i) : []);
    }

    private ImmutableArray<Call> Deposits(Stage stage, Memory m, int i)
    {
        OwnerKeyRing owners = Owners(stage);
        return
        [
            new Call(
                CallKind.Deposit,
                stage.Mine,
                NodeAt(m, i) is { } node && owners.For(node) is { } old ? world.RecordOf(old.Replaced.RecordId) : null,
                NodeAt(m, i)?.InState(RecordState.Pending) is { } pending ? Of(pending) : null
            ),
        ];
    }

    private bool IsHeld(Memory m, int i) => Live(m, i).Any(s => s.State == RecordState.Pending);

    private (Stage Stage, Memory[] At) Deposited(Stage stage, Memory[] at) =>
        at.Count(m => m.Took) >= Needed(stage) ? AskAgain(stage, at) : Undo(stage, at);

    /// <summary>Mirrors EnrolmentFlow.RequireNotDeletedAsync, and the same step in enrolment.ts. A first enrolment asks no node.</summary>
    private (Stage Stage, Memory[] At) AskAgain(Stage stage, Memory[] at) =>
        Round(stage with { Step = Step.AskingAgain }, at, (m, i) =>
            Live(m, i).Any(s => Of(s) == stage.Given) ? [new Call(CallKind.Describe)] : []
        );

    private bool IsWithdrawn(Stage stage, Memory[] at) => stage.Given is not null && at.Count(m => m.Keeps) < Threshold;

    private (Stage Stage, Memory[] At) Activate(Stage stage, Memory[] at) =>
        Round(stage with { Step = Step.Activating }, at, (m, _) =>
            m.Took || MayHaveStored(m) ? [new Call(CallKind.Activate, stage.Mine)] : []
        );

    private (Stage Stage, Memory[] At) Undo(Stage stage, Memory[] at)
    {
        bool[] held = [.. at.Select(IsHeld)];
        bool displaced = at.Where((m, i) => held[i] && MayHaveStored(m)).Any();
        bool stays = displaced && !rules.DisplacesAtOnce && at.Where((m, i) => m.Prepared && !held[i]).Count() < Threshold;
        return Round(stage with { Step = Step.Undoing }, at, (m, i) =>
            MayHaveStored(m) && !(stays && !held[i]) ? [new Call(CallKind.Delete, stage.Mine, Believed: RecordState.Pending)] : []
        );
    }

    /// <summary>Mirrors ReplacedRecordCleanup.RunAsync.</summary>
    private (Stage Stage, Memory[] At) Activated(Stage stage, Memory[] at)
    {
        if (at.Count(m => m.Active || MayHaveStored(m)) < Threshold)
        {
            return Fail(stage, at);
        }

        Stage after = stage with { Step = Step.ReplacedRecordCleanup, IsInEffect = at.Count(m => m.Active) >= Threshold };
        if (stage.Given is null)
        {
            return (after, at);
        }

        // The change was let begin, so every other record may go.
        RetirementGoal goal = stage.Operation == Operation.NewKeyBesideFormer ? RetirementGoal.ChangeKeepingFormer : RetirementGoal.Change;
        Verdict verdict = RetirementRule.Decide(SituationOf(goal, stage, at).NamingTheKey());
        bool givesUpKey = goal == RetirementGoal.Change && IsOfNewKey(stage.Operation) && !verdict.Calls.IsEmpty;
        return Destroy(after with { GivesUpKey = givesUpKey }, at, verdict, stage.Mine);
    }

    /// <summary>Mirrors CustodianClient.DeleteAsync: a former secret first replaces the newer record.</summary>
    private (Stage Stage, Memory[] At) Remove(Stage stage, Memory[] at)
    {
        Verdict verdict = RetirementRule.Decide(SituationOf(RetirementGoal.Deletion, stage, at));
        Stage deleting = stage with { Deletes = true, IsOlderRecord = false };
        return !stage.IsOlderRecord || verdict.Kept.IsEmpty ? Destroy(deleting with { Step = Step.Removing }, at, verdict, active: null)
            : View(at).ToTry.Any(r => Of(r) == stage.Given) ? Plan(deleting with { NewSecret = stage.Given!.Secret }, at)
            : Fail(stage, at);
    }

    private (Stage Stage, Memory[] At) DeleteMine(Stage stage) =>
        (
            stage with
            {
                Operation = Operation.DeleteOwned,
                Step = Step.AccountQuery,
                Given = stage.Mine,
                Ring = [stage.Mine!],
                IsInEffect = false,
            },
            DescribeAll()
        );

    private bool IsLockedIn(Memory m, int i, OwnerKeyRing owners) =>
        NodeAt(m, i) is { } node && node.Live.Any(s => s.State != RecordState.Pending) && owners.For(node) is null;

    /// <summary>Mirrors Deposits.MayHold. If a node was asked to store the record, only a refusal by rule proves that it did not.</summary>
    private static bool MayHaveStored(Memory m) => m.Prepared && (m.Last == CallResult.Lost || (m.Last == CallResult.Answered && m.Took));

    /// <summary>The owner keys that a device knows. Made once for each group of records, because a key costs more than a step.</summary>
    private OwnerKeyRing Owners(Stage stage)
    {
        string key = string.Join(',', stage.Ring);
        if (!_owners.TryGetValue(key, out OwnerKeyRing? owners))
        {
            _owners[key] = owners = MakeOwners(stage.Ring);
        }

        return owners;
    }

    private static OwnerKeyRing MakeOwners(ImmutableArray<ModelRecord> records)
    {
        if (records.IsEmpty)
        {
            return OwnerKeyRing.None();
        }

        using SecretBytes key = records[0].OwnerKey();
        return OwnerKeyRing.Of(records[0].Header, key, [.. records.Skip(1).Select(r => r.FormerOwner())]);
    }
}
