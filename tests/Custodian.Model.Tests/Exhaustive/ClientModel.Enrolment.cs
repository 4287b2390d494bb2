using System.Collections.Immutable;
using Custodian.Client;
using Custodian.Client.Accounts;
using Custodian.Client.Enrolment;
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
            case Operation.Replace or Operation.NewKey:
                return IsChosen(view, stage.Given!) ? BringForward(stage, at) : Fail(stage, at);
            case Operation.Change or Operation.Choose:
                bool isThere = stage.IsFallback ? view.Choice.All.Any(r => Of(r) == stage.Given) : IsChosen(view, stage.Given!);
                return view.Choice.Chosen is not null && isThere ? Plan(stage, at) : Fail(stage, at);
            default:
                bool isShown = stage.Operation == Operation.Delete || RecordChoice.Shown(view.Nodes).Any(r => Of(r) == stage.Given);
                return isShown ? Remove(stage, at) : Fail(stage, at);
        }
    }

    /// <summary>Mirrors ClientFlows.ThrowIfEnrolled and EnrolmentFlow.HasEnoughNodes.</summary>
    private bool IsEnrolled(Stage stage, Memory[] at)
    {
        using OwnerKeyRing none = OwnerKeyRing.None();
        bool isDisplacing = at.Where((m, i) => m.View is not null && !IsLockedIn(m, i, none)).Count() >= Needed;
        return PendingHold.Protected(View(at), isDisplacing, givesUpPending: stage.Operation == Operation.EnrolDisplacing) is not null;
    }

    /// <summary>Mirrors OwnerKeyRing.ActivateAsync. If a record had to be activated, the nodes are asked again.</summary>
    private (Stage Stage, Memory[] At) BringForward(Stage stage, Memory[] at)
    {
        bool[] pending = [.. at.Select((m, i) => Live(m, i).Any(s => s.State == RecordState.Pending && Of(s) == stage.Given))];
        return !pending.Contains(true)
            ? Plan(stage, at)
            : Round(stage with { Step = Step.BringingForward }, at, (_, i) => pending[i] ? [new Call(CallKind.Activate, stage.Given)] : []);
    }

    /// <summary>Mirrors the constructor of EnrolmentFlow, Plan and the start of PrepareAsync.</summary>
    private (Stage Stage, Memory[] At) Plan(Stage stage, Memory[] at)
    {
        AccountView view = View(at);
        OwnerKeyRing owners = Owners(stage);
        CallResult[] results =
        [
            .. at.Select(
                (m, i) =>
                    IsLockedIn(m, i, owners) ? CallResult.Refused
                    : m.View is null ? CallResult.Lost
                    : CallResult.Answered
            ),
        ];
        if (results.Count(w => w == CallResult.Answered) < Needed)
        {
            return Fail(stage, at);
        }

        ImmutableArray<FormerOwnerKey> carried = owners.ToCarry(view, world.Set);
        bool isNewKey = stage.Operation == Operation.NewKey;
        ModelRecord mine = world.Record(
            stage.Device,
            view.Generation.Next,
            [.. carried.Select(c => world.RecordOf(c.Record))],
            secretOf: isNewKey ? stage.Given : null,
            keyOf: isNewKey ? null : stage.Given,
            recovered: stage.Operation is Operation.Change or Operation.Choose ? stage.Given : null
        );
        Memory[] planned =
        [
            .. at.Select((m, i) => m with { Last = results[i], Prepared = false, Took = false, Active = false, Sequence = 0 }),
        ];
        Stage preparing = stage with { Step = Step.Preparing, Mine = mine };
        return rules.IsPartial
            ? Round(preparing, planned, (m, _) => m.Last == CallResult.Answered ? [new Call(CallKind.Prepare)] : [])
            : (preparing, planned);
    }

    private (Stage Stage, Memory[] At) Deposit(Stage stage, Memory[] at)
    {
        Memory[] prepared = [.. at.Select(m => m with { Prepared = m.Last == CallResult.Answered })];
        if (prepared.Count(m => m.Prepared) < Needed)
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
        bool isEnough = at.Count(m => m.Took) + held.Count(h => h) >= Needed;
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
        at.Count(m => m.Took) >= Needed
            ? Round(stage with { Step = Step.Activating }, at, (m, _) =>
                m.Took || MayHaveStored(m) ? [new Call(CallKind.Activate, stage.Mine)] : []
            )
            : Undo(stage, at);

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
        if (at.Count(m => m.Active) < rules.ToRetire(Nodes, Threshold))
        {
            return (after, at);
        }

        OwnerKeyRing owners = Owners(stage);
        return Round(after with { GivesUpKey = stage.Operation == Operation.NewKey }, at, (m, i) => m.Active
                ? [.. Live(m, i).Where(s => s.State != RecordState.Pending).Select(s => new Call(CallKind.Retire, Of(s), stage.Mine))]
            : m.Took || MayHaveStored(m) ? []
            : DeleteOld(m, i, owners));
    }

    private ImmutableArray<Call> DeleteOld(Memory m, int i, OwnerKeyRing owners)
    {
        Header? header = NodeAt(m, i) is { } node ? node.InState(RecordState.Active)?.Header : owners.Replaced;
        return header is not null && owners.Find(header) is not null
            ? [new Call(CallKind.Delete, world.RecordOf(header.RecordId), Believed: RecordState.Active)]
            : [];
    }

    private (Stage Stage, Memory[] At) Remove(Stage stage, Memory[] at)
    {
        OwnerKeyRing owners = Owners(stage);
        return Round(stage with { Step = Step.Removing, Deletes = true }, at, (m, i) =>
            [
                .. Live(m, i)
                    .OrderBy(s => s.State != RecordState.Active)
                    .Where(s => owners.Find(s.Header) is not null)
                    .Select(s => new Call(CallKind.Delete, Of(s), Believed: s.State)),
            ]
        );
    }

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
