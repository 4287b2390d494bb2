using Custodian.Client;

namespace Custodian.Vault.Unlocking;

/// <summary>A key that is back. It is endangered if it took the last attempt, and too few nodes have given that back.</summary>
internal sealed record Recovery(RecoverResult Result, bool IsEndangered)
{
    /// <summary>The secret may open several keys. It gives the one that fits, or else the newest.</summary>
    internal static async Task<Recovery> RunAsync(
        CustodianClient client,
        TypedSecret secret,
        Func<SecretBytes, Task<bool>> fits,
        IProgress<CustodyProgress>? progress,
        CancellationToken cancellation
    )
    {
        Recovery newest = await RunAtAsync(record: null).ConfigureAwait(false);
        try
        {
            bool needsChoice = !newest.Result.OtherKeys.IsEmpty && !await fits(newest.Result.PrivateKey).ConfigureAwait(false);
            foreach (RecoveredKey other in needsChoice ? newest.Result.OtherKeys : [])
            {
                if (await fits(other.PrivateKey).ConfigureAwait(false))
                {
                    // A change keeps only the record of its recovery.
                    await newest.Result.Settlement.ConfigureAwait(false);
                    Recovery fitting = await RunAtAsync(other.Record.Id).ConfigureAwait(false);
                    newest.Result.Dispose();
                    return fitting;
                }
            }
        }
        catch (Exception) when (newest.IsEndangered)
        {
            // This device may have the only copy of that key.
        }
        catch
        {
            newest.Result.Dispose();
            throw;
        }

        return newest;

        async Task<Recovery> RunAtAsync(RecordId? record)
        {
            using RecoverySession session = await client.PrepareRecoveryAsync(progress, cancellation).ConfigureAwait(false);
            session.OnlyRecord = record;
            AccountDescription before = session.Account;
            RecoverResult result = await session.RecoverAsync(secret.Span, cancellation).ConfigureAwait(false);
            bool wasLast = before.Attempts.Any(at => at.Record.Id == result.Record.Id && at.AttemptsLeft == 1);
            return new(result, wasLast && (await result.Settlement.ConfigureAwait(false)).Confirmed.Length < result.Record.Threshold);
        }
    }
}
