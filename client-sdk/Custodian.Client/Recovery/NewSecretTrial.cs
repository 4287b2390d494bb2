using System.Collections.ObjectModel;
using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Retirement;

namespace Custodian.Client.Recovery;

/// <summary>
/// The tries of a change's new secret at the records that are in its way (protocol.md section 14). If the same change was interrupted
/// before, its record opens, and holds the same key.
/// </summary>
/// <param name="Tries">The results.</param>
/// <param name="ForeignAttempts">The attempts of others at the records that opened. The Confirms have erased them.</param>
internal sealed record NewSecretTrial(ImmutableArray<RecordTry> Tries, IReadOnlyDictionary<NodeId, int> ForeignAttempts)
{
    /// <summary>Nothing was tried.</summary>
    internal static NewSecretTrial None { get; } = new([], ReadOnlyDictionary<NodeId, int>.Empty);

    /// <summary>
    /// Tries the secret, and gives the attempts back where it was right. A record with the same key gets its Confirm also where it is
    /// PENDING, as in any recovery with that secret. Otherwise each repeated change would use up two of its attempts.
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
