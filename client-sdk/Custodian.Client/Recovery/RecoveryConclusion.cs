using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Retirement;

namespace Custodian.Client.Recovery;

/// <summary>
/// Makes the caller's result from the records that a secret opened, and starts their settlements. The newest record that can be read
/// counts: only its settlement puts a record into effect or retires others. Every record gets its attempts back.
/// </summary>
/// <param name="operation">The calls, for one user.</param>
/// <param name="query">The nodes' accounts. Slow nodes may still answer.</param>
/// <param name="flow">The tries, which are over.</param>
internal sealed class RecoveryConclusion(Operation operation, AccountQuery query, RecoveryFlow flow)
{
    /// <summary>The account as the nodes have shown it by now. A newer record may have turned up since the tries.</summary>
    private readonly AccountView _view = query.View();

    /// <summary>Takes over the records that the secret opened.</summary>
    /// <param name="opened">At least one, newest first.</param>
    /// <param name="isAwaited">Whether the caller's call waits for the settlement.</param>
    /// <exception cref="DamagedRecordException">None of them can be read.</exception>
    internal async Task<RecoverResult> ConcludeAsync(ImmutableArray<OpenedRecord> opened, bool isAwaited)
    {
        try
        {
            return opened.FirstOrDefault(o => o.Payload is not null) is { } main
                ? Result(main, [.. opened.Where(o => o != main)], isAwaited)
                : throw await DamagedAsync(opened).ConfigureAwait(false);
        }
        finally
        {
            foreach (OpenedRecord record in opened)
            {
                record.Dispose();
            }
        }
    }

    private RecoverResult Result(OpenedRecord main, ImmutableArray<OpenedRecord> others, bool isAwaited)
    {
        var foreign = ForeignAttemptCount.Of(operation.Core, main.Attempt);
        var foreignAtOthers = others.Select(o => ForeignAttemptCount.Of(operation.Core, o.Attempt)).ToImmutableArray();
        RetirementFacts now = new(RetirementGoal.Recovery, _view, main.Header) { Tries = flow.Tries(main.HoldsKeyOf) };
        ImmutableArray<LeftoverRecord> leftovers = Leftovers.Kept(now.ActiveAsShown());

        // The settlements dispose the attempts, so they start last.
        return new RecoverResult(main, others)
        {
            IsOlderRecord = _view.Choice.Chosen?.Header.Generation > main.Header.Generation,
            Leftovers = leftovers,
            HasFormerRecord = leftovers.Any(l =>
                l
                    is {
                        IsNewer: false,
                        IsHeld: true,
                        Reason: LeftoverReason.OtherSecret or LeftoverReason.FewAttempts or LeftoverReason.NotTried
                    }
            ),
            HasUnreadableRecord = others.Any(o => o.Payload is null),
            NewerRecordError = flow.ExplainUntried(_view, main.Header, isNewer: true),
            OlderRecordError = flow.ExplainUntried(_view, main.Header, isNewer: false),
            Nodes = Outcomes(main.Attempt),
            ForeignAttempts = ForeignAttemptCount.Sum([foreign, .. foreignAtOthers]),
            Tries = now.Tries,
            Held = [.. _view.ToTry.Select(r => r.Header)],
            MissingAt = _view.Lacking(operation.Set, main.Header),
            Settlement = operation.Core.Track(
                SettleAsync(
                    SettlementFlow.RunAsync(operation, query, main.Attempt, foreign, now.Tries, isAwaited),
                    [.. others.Select((o, i) => SettlementFlow.GiveBackAsync(operation, query, o.Attempt, foreignAtOthers[i]))]
                )
            ),
        };
    }

    /// <summary>Gives the attempts back first: after the exception, a program may end at once.</summary>
    private async Task<DamagedRecordException> DamagedAsync(ImmutableArray<OpenedRecord> opened)
    {
        DamagedRecordException damaged = new(Outcomes(opened[0].Attempt));
        await Task.WhenAll(
                opened
                    .Select(o => o.Attempt)
                    .Select(a =>
                        operation.Core.Track(SettlementFlow.GiveBackAsync(operation, query, a, ForeignAttemptCount.Of(operation.Core, a)))
                    )
            )
            .ConfigureAwait(false);
        return damaged;
    }

    private ImmutableDictionary<NodeId, NodeOutcome> Outcomes(RecoveryAttempt attempt) =>
        _view.Outcomes.SetItems(attempt.Header.Participants.Select(p => KeyValuePair.Create(p.Node, attempt.Outcomes[p.Node])));

    /// <summary>The report of the record that counts, with the foreign attempts at all of them.</summary>
    private static async Task<SettlementReport> SettleAsync(Task<SettlementReport> main, ImmutableArray<Task<SettlementReport>> others)
    {
        SettlementReport report = await main.ConfigureAwait(false);
        SettlementReport[] rest = await Task.WhenAll(others).ConfigureAwait(false);
        return report with { ForeignAttempts = ForeignAttemptCount.Sum([report.ForeignAttempts, .. rest.Select(r => r.ForeignAttempts)]) };
    }
}
