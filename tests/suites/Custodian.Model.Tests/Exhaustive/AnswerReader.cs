using Custodian.Client.Accounts;
using RecordState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>Reads an answer as the client does, and keeps only what the client still needs.</summary>
internal sealed class AnswerReader(World world)
{
    /// <summary>Updates the client's knowledge of a node after an answer; null if the answer was lost.</summary>
    internal Memory Heard(Stage stage, Memory memory, Reply? reply)
    {
        Call call = memory.Todo[0];
        bool isAnswer = reply is { Refused: null };
        Memory heard = memory with
        {
            Last =
                reply is null ? CallResult.Lost
                : isAnswer ? CallResult.Answered
                : CallResult.Refused,
            Todo = memory.Todo.RemoveAt(0),
        };
        return call.Kind switch
        {
            CallKind.Describe when stage.Step == Step.AskingAgain => heard with
            {
                Last = memory.Last,
                Keeps = isAnswer && ChangeRule.RulesOutDeletion(world.View(reply!.Shown, 0), stage.Given!.Header, stage.Mine!.Header),
            },
            CallKind.Describe => heard with { View = isAnswer ? reply!.Shown : null },
            CallKind.Deposit => heard with { Took = isAnswer && reply!.State is RecordState.Pending or RecordState.Active },
            CallKind.Evaluate => heard with { Sequence = isAnswer ? reply!.Sequence : 0 },
            CallKind.Confirm when call.Record != stage.Given => heard,
            CallKind.Activate or CallKind.Confirm => heard with { Active = isAnswer && reply!.State == RecordState.Active },
            CallKind.Retire when isAnswer && stage.Operation == Operation.Unlock => heard with
            {
                View = world.Without(memory.View!.Value, call.Record!),
            },
            CallKind.Delete when isAnswer && call.Believed == RecordState.Active => heard with { Todo = [] },
            _ => heard,
        };
    }

    /// <summary>Removes everything that no longer matters in this step, so that equivalent states become equal.</summary>
    internal Memory Kept(Stage stage, Memory m)
    {
        if (world.KeepsAll)
        {
            return m;
        }

        Memory bare = new() { Todo = m.Todo };
        int? states = m.View is { } view ? world.SameStates(view) : null;
        return stage.Step switch
        {
            Step.RecoveryQuery or Step.AccountQuery or Step.SecondQuery => bare with { View = m.View },
            Step.Evaluating => bare with { View = states, Sequence = m.Sequence, Charged = m.Charged },
            Step.Confirming => bare with { View = states, Active = m.Active },
            Step.RetiringAfterRecovery when stage.Operation == Operation.Unlock => bare with { View = states },
            Step.Preparing => bare with { View = m.View, Last = m.Last },
            Step.Depositing or Step.Displacing => bare with { View = states, Last = m.Last, Prepared = m.Prepared, Took = m.Took },
            Step.AskingAgain => bare with { View = states, Last = m.Last, Prepared = m.Prepared, Took = m.Took, Keeps = m.Keeps },
            Step.Activating when m.Active => bare with
            {
                View = states,
                Last = CallResult.Answered,
                Prepared = true,
                Took = true,
                Active = true,
            },
            Step.Activating => bare with { View = states, Last = m.Last, Prepared = m.Prepared, Took = m.Took },
            _ => bare,
        };
    }
}
