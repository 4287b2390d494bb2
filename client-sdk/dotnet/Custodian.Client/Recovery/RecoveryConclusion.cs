using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Retirement;

namespace Custodian.Client.Recovery;

/// <summary>
/// Builds the caller's result from the records that a secret opened, and starts the follow-up calls that reset their attempt counters. The
/// newest readable record is the main record: only its follow-up activates a record or destroys others.
/// </summary>
/// <param name="operation">Sends the calls to the nodes, for one user.</param>
/// <param name="query">The nodes' answers to Describe. Slow nodes may still add theirs.</param>
/// <param name="flow">The recovery, which has finished trying the secret.</param>
internal sealed class RecoveryConclusion(Operation operation, AccountQuery query, RecoveryFlow flow)
{
    /// <summary>The account as the nodes have shown it by now. A newer record may have turned up since the tries.</summary>
    private readonly AccountView _view = query.View();

    /// <summary>Builds the result from the records that the secret opened, and disposes them.</summary>
    /// <param name="opened">The records that the secret opened, newest first. There must be at least one.</param>
    /// <param name="isAwaited">Whether the caller's call waits until attempt counters are reset and replaced records are destroyed.</param>
    /// <exception cref="DamagedRecordException">No opened record has a readable envelope.</exception>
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

        // The property Settlement must be the last member of this initializer. Its task disposes the attempts, which the other members
        // still read.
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

    /// <summary>
    /// Makes the error for records that opened but cannot be read. It first waits until the nodes have reset the attempt counters, because
    /// the program may exit as soon as it gets the error.
    /// </summary>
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

    /// <summary>
    /// Waits for the calls that reset attempt counters and destroy replaced records. Returns the main record's report, with other devices'
    /// attempts summed over all opened records.
    /// </summary>
    private static async Task<SettlementReport> SettleAsync(Task<SettlementReport> main, ImmutableArray<Task<SettlementReport>> others)
    {
        SettlementReport report = await main.ConfigureAwait(false);
        SettlementReport[] rest = await Task.WhenAll(others).ConfigureAwait(false);
        return report with { ForeignAttempts = ForeignAttemptCount.Sum([report.ForeignAttempts, .. rest.Select(r => r.ForeignAttempts)]) };
    }
}
