using Custodian.Client;

namespace Custodian.Vault.Unlocking;

/// <summary>
/// A recovered key. It is endangered if the recovery used the record's last attempt, and too few nodes have reset their counters: the key
/// may then not be recoverable again.
/// </summary>
internal sealed record Recovery(RecoverResult Result, bool IsEndangered)
{
    /// <summary>
    /// Recovers the key. If the secret opens several keys, returns the key that <paramref name="fits"/> accepts, or else the newest key.
    /// </summary>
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
            if (!needsChoice)
            {
                return newest;
            }

            foreach (RecoveredKey other in newest.Result.OtherKeys)
            {
                if (await fits(other.PrivateKey).ConfigureAwait(false))
                {
                    // The matching key is recovered again from its own record. A later change keeps only the main record of the recovery
                    // that it is given, and destroys the others.
                    await newest.Result.Settlement.ConfigureAwait(false);
                    Recovery fitting = await RunAtAsync(other.Record.Id).ConfigureAwait(false);
                    newest.Result.Dispose();
                    return fitting;
                }
            }
        }
        catch (Exception) when (newest.IsEndangered)
        {
            // The newest key is returned despite the failure. Its record may have no attempts left, so this device may have the only copy.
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
            bool wasLast = before.Attempts.Any(at => at.Record.Id == result.Record.Id && at.AttemptsLeft + at.AttemptsLater == 1);
            if (!wasLast)
            {
                return new(result, IsEndangered: false);
            }

            SettlementReport settled = await result.Settlement.ConfigureAwait(false);
            return new(result, IsEndangered: settled.Confirmed.Length < result.Record.Threshold);
        }
    }
}
