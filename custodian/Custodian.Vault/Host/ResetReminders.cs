using Custodian.Server.Notices;
using Custodian.Vault.Service.Calls;

namespace Custodian.Vault.Service.Host;

/// <summary>Tells owners once a week of a reset that has not taken effect yet.</summary>
/// <remarks>One transaction stores the notice and its time in <c>accounts.reminded_ms</c>. So neither a restart nor a second replica
/// reminds twice.</remarks>
internal sealed partial class ResetReminders(VaultStore store, RollbackGate gate, TimeProvider time, ILogger logger)
{
    private const long WeekMs = 7 * TimeSpan.MillisecondsPerDay;

    /// <summary>The reset is at least a week old and running, and so old is the last reminder. <c>?1</c> is the time.</summary>
    private static readonly string IsDue = $"""
        reset_ms <> 0 AND reset_ms > ?1 AND reset_ms <= ?1 + {(long)AccountHead.ResetTime.TotalMilliseconds - WeekMs}
        AND reminded_ms <= ?1 - {WeekMs} AND length(row) = {AccountRows.Size} AND suspended_ms = 0
        """;

    /// <summary>Each account has a write of its own. If one fails, the others go on, and the next run tries it again.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal async Task RunAsync(CancellationToken stop)
    {
        if (store.NoticeWays.AreOff)
        {
            return;
        }

        (int Count, string Why) failed = (0, "");
        await foreach (long account in RowKeys.WalkAsync(1, from => store.Database.ReadAsync(sql => ReadDue(sql, from), stop), id => id))
        {
            try
            {
                await store.Database.WriteAsync(sql => Remind(sql, account), WriteTurn.Patient, stop);
            }
            catch (StorageException failure)
            {
                failed = (failed.Count + 1, failure.Message);
            }
        }

        if (failed.Count > 0)
        {
            LogFailed(logger, failed.Count, failed.Why);
        }
    }

    private List<long> ReadDue(Sql sql, long from) =>
        sql.ReadAll(
            $"SELECT id FROM accounts WHERE {IsDue} AND id >= ?2 ORDER BY id LIMIT {Paging.Size}",
            found => found.Number(0),
            NowMs(),
            from
        );

    /// <summary>The reset may have been cancelled since it was listed.</summary>
    private void Remind(Sql sql, long account)
    {
        gate.Require();
        long nowMs = NowMs();
        if (sql.Finds($"UPDATE accounts SET reminded_ms = ?1 WHERE id = ?2 AND {IsDue} RETURNING id", nowMs, account))
        {
            new VaultNotices(sql, store, nowMs).Tell(AccountTable.Find(sql, account), NoticeKind.VaultReset);
        }
    }

    private long NowMs() => time.GetUtcNow().ToUnixTimeMilliseconds();

    [LoggerMessage(22, LogLevel.Warning, "{Accounts} reminders of a reset could not be stored: {Why}; the vault tries again in an hour")]
    private static partial void LogFailed(ILogger logger, int accounts, string why);
}
