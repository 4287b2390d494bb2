using System.Collections.ObjectModel;
using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Retirement;

namespace Custodian.Client.Recovery;

/// <summary>
/// Tries a change's new secret at the other records that block the change (protocol.md section 14). A record that an interrupted run of the
/// same change has left opens with that secret. That proves that it holds the same key, so it may be replaced.
/// </summary>
/// <param name="Tries">The result at each record that was tried.</param>
/// <param name="ForeignAttempts">
/// Other devices' attempts at the records that opened. The nodes no longer show them, because the Confirms have reset the counters.
/// </param>
internal sealed record NewSecretTrial(ImmutableArray<RecordTry> Tries, IReadOnlyDictionary<NodeId, int> ForeignAttempts)
{
    /// <summary>Nothing was tried.</summary>
    internal static NewSecretTrial None { get; } = new([], ReadOnlyDictionary<NodeId, int>.Empty);

    /// <summary>
    /// Tries the new secret, and resets the attempt counters of the records that it opens. A record with the same key gets its Confirm even
    /// where it is PENDING, as in any recovery with that secret. Otherwise each repeat of the change would use up two of that record's
    /// attempts.
    /// </summary>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    internal static async Task<NewSecretTrial> RunAsync(
        Operation operation,
        AccountQuery query,
        ImmutableArray<HeldRecord> records,
        SecretBytes utf8,
        Func<EnvelopePayload, bool> isSameKey,
        CancellationToken cancellation
    )
    {
        RecoveryFlow flow = new(operation, query, triesOlder: true);
        ImmutableArray<OpenedRecord> opened = await flow.RunAtAsync(records, utf8, cancellation).ConfigureAwait(false);
        ImmutableArray<RecordTry> tries = flow.Tries(isSameKey);
        List<Task<SettlementReport>> settlements = [];
        foreach (OpenedRecord record in opened)
        {
            using (record)
            {
                bool activates = record.Payload is not null && isSameKey(record.Payload);
                var foreign = ForeignAttemptCount.Of(operation.Core, record.Attempt);
                settlements.Add(operation.Core.Track(SettlementFlow.GiveBackAsync(operation, query, record.Attempt, foreign, activates)));
            }
        }

        SettlementReport[] reports = await Task.WhenAll(settlements).WaitAsync(cancellation).ConfigureAwait(false);
        return new NewSecretTrial(tries, ForeignAttemptCount.Sum(reports.Select(r => r.ForeignAttempts)));
    }
}
