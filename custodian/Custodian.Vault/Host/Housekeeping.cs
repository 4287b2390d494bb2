using Custodian.Server.Log;
using Custodian.Server.Notices;
using Custodian.Server.Replicas;
using Custodian.Vault.Service.Calls;
using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Service.Host;

/// <summary>
/// Deletes old data once an hour: uploads that no Change used, files that no row names, old questions, accounts that were set aside a
/// year ago, and the grants of accounts that were deleted 90 days ago. Data that nobody could bring back expires by the
/// <see cref="TrustedDate"/>. It also tells readers of the resets that have taken effect, and reminds owners of the others. Among
/// replicas, only the leader does this.
/// </summary>
/// <remarks>
/// Each step is a short transaction, and after a crash the next round finds the rest. Each step first asks the <see cref="RollbackGate"/>,
/// because data that has expired in an older database can be in use in the newer one.
/// </remarks>
internal sealed partial class Housekeeping(
    VaultStore store,
    ActiveUploads active,
    AccountRemoval accounts,
    FileRemoval removal,
    Leadership leadership,
    OwnLog ownLog,
    RollbackGate gate,
    TimeProvider time,
    ILogger<Housekeeping> logger
) : BackgroundLoop(logger)
{
    /// <summary>Each turn stores the running time, so that short runs count too. Once an hour, a turn is a whole round.</summary>
    private const int TurnsOfRound = 12;

    private static readonly TimeSpan Interval = TimeSpan.FromHours(1) / TurnsOfRound;
    private static readonly TimeSpan Glance = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan UploadTime = TimeSpan.FromDays(1);
    private static readonly TimeSpan StrayTime = TimeSpan.FromDays(30);
    private static readonly TimeSpan AskTime = TimeSpan.FromDays(90);

    private readonly SteadyClock _clock = new(time);
    private readonly SemaphoreSlim _oneRound = new(1);
    private DateTime _dayOfExpiredKeys;
    private long _turns;

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _oneRound.Dispose();
    }

    /// <summary>Runs every task once. It waits for a round that is running, because two would move the same files.</summary>
    internal Task TidyAsync(CancellationToken stop = default) => TryRunAsync(RunTasksAsync, stop);

    protected override async Task TurnAsync(CancellationToken stop)
    {
        // The start does not wait for a look at every file.
        await Task.Yield();
        while (!leadership.IsLeader || !ownLog.IsWhole)
        {
            await Task.Delay(Glance, TimeProvider.System, stop);
        }

        bool isRound = _turns++ % TurnsOfRound == 0;
        try
        {
            await TryRunAsync(isRound ? RunTasksAsync : end => _clock.AdvanceAsync(store, gate.Require, end), stop);
        }
        catch (Exception failure) when (failure is StorageException or IOException or UnauthorizedAccessException)
        {
            if (isRound)
            {
                LogFailed(Logger, failure.Message);
            }
        }

        await Task.Delay(Interval, time, stop);
    }

    private async Task TryRunAsync(Func<CancellationToken, Task> work, CancellationToken stop)
    {
        await _oneRound.WaitAsync(stop);
        try
        {
            await work(stop);
        }
        catch (RefusedException)
        {
            // The database may be behind. The readiness tells the operator that.
        }
        finally
        {
            _oneRound.Release();
        }
    }

    private async Task RunTasksAsync(CancellationToken stop)
    {
        DateTimeOffset now = time.GetUtcNow();

        // This comes first, so that no failure of another task keeps an owner from learning of a reset.
        await new ResetReminders(store, gate, time, Logger).RunAsync(stop);
        await RepeatAsync(sql => ForgetSomeUploads(sql, now), stop);
        await ForgetAsync("reads", "0", "logged_ms", now - (3 * GrantedReading.Freshness), stop);
        await ForgetAsync("tab_halves", "0", "ends_ms", now, stop);
        // On a full disk, this makes room for the writes that follow.
        await removal.RunAsync(gate.Require);
        DateTimeOffset trusted = await _clock.AdvanceAsync(store, gate.Require, stop);
        await ForgetAsync("asks", "length(ask)", "asked_ms", trusted - AskTime, stop);

        // If two leaders correct the same total, the next round corrects it again.
        foreach (var some in (await store.Database.ScanAsync(AskUsage.FindCorrections, stop)).Chunk(Paging.Size))
        {
            await WriteAsync(sql => Array.ForEach(some, each => AskUsage.Add(sql, each.Asker, each.Bytes)), stop);
        }

        await RepeatAsync(sql => ForgetSomeAccounts(sql, trusted, now), stop);
        if (store.Whole is ContentFolder)
        {
            await TidyFolderAsync(now, trusted, stop);
        }

        await RepeatAsync(sql => EndedGrantTable.ForgetSome(sql, Ms(trusted - EndedGrantTable.KeepTime)), stop);

        // This needs the most room in the database, so everything else is deleted before it.
        await accounts.RunAsync(gate.Require, stop);
        await removal.RunAsync(gate.Require);
        foreach (long account in await store.Database.ReadAsync(sql => GrantEventWriter.ReadUntoldAside(sql, Ms(now)), stop))
        {
            await store.WriteAsync((sql, events) => TellAside(AccountTable.Find(sql, account), events, now), stop);
        }

        // This reads all grants, so it runs only once a day.
        if (_dayOfExpiredKeys != trusted.Date)
        {
            await ExpiredKeys.DeleteAsync(store.Database, step => WriteAsync(step, stop), trusted, stop);
            _dayOfExpiredKeys = trusted.Date;
        }
    }

    private Task WriteAsync(Action<Sql> step, CancellationToken stop) =>
        store.Database.WriteAsync(
            sql =>
            {
                gate.Require();
                step(sql);
            },
            WriteTurn.Patient,
            stop
        );

    /// <param name="step">Returns false if it found nothing to do.</param>
    private async Task RepeatAsync(Func<Sql, bool> step, CancellationToken stop)
    {
        for (bool found = true; found; )
        {
            await WriteAsync(sql => found = step(sql), stop);
        }
    }

    /// <summary>Deletes the rows whose time is over. A reader looks for them, because SQLite has no index for that.</summary>
    /// <param name="length">SQL for the bytes of a row.</param>
    private async Task ForgetAsync(string table, string length, string column, DateTimeOffset before, CancellationToken stop)
    {
        string find = $"SELECT id, {length} FROM {table} WHERE id > ?1 AND {column} < ?2 ORDER BY id";

        // The row may have a new time by then, or a new row may have its key. "+ 0" keeps PostgreSQL from searching by the time.
        string delete = $"DELETE FROM {table} WHERE id = ?1 AND {column} + 0 < ?2";
        long after = RowKeys.Lowest;
        while (await store.Database.ScanAsync(Find, stop) is [.., var last] ids)
        {
            await WriteAsync(sql => ids.ForEach(id => sql.Run(delete, id, Ms(before))), stop);
            after = last;
        }

        List<long> Find(Sql sql) => DeletionStep.Read(sql, find, found => found.Number(0), after, Ms(before));
    }

    private bool ForgetSomeUploads(Sql sql, DateTimeOffset now)
    {
        List<StoredUpload> old = UploadTable.ReadOlder(sql, Ms(now - UploadTime)).FindAll(upload => !active.Contains(upload.File));
        old.ForEach(upload => UploadTable.Forget(sql, upload));
        return old.Count > 0;
    }

    /// <summary>The account may have come back since it was listed.</summary>
    private bool TellAside(AccountHead owner, GrantEventWriter events, DateTimeOffset now)
    {
        gate.Require();
        if (owner.IsAside(Ms(now)))
        {
            events.TellAside(owner, owner.ResetMs);
        }

        return true;
    }

    /// <summary>Deletes the contents of accounts that were set aside a year ago.</summary>
    private bool ForgetSomeAccounts(Sql sql, DateTimeOffset trusted, DateTimeOffset now)
    {
        var log = new VaultLogWriter(sql, store.Vault, Ms(now));
        List<long> due = AccountTable.ReadAside(sql, Ms(trusted - AccountHead.AsideTime));
        foreach (AccountHead head in due.Select(account => AccountTable.Find(sql, account)))
        {
            AccountTable.Write(sql, head with { Keys = [], ResetMs = 0 });
            AccountTable.Remove(sql, head);
            log.Append(head.Row[..AccountRows.Size], new LoggedEvent(VaultEvent.Deleted, Signed: null), login: default);
            if (head.Keys.Length > 0)
            {
                new VaultNotices(sql, store, Ms(now)).Tell(head, NoticeKind.VaultDeleted);
            }
        }

        return due.Count > 0;
    }

    /// <summary>With a bucket, <see cref="BucketHousekeeping"/> and <see cref="UploadSweep"/> do this work.</summary>
    private async Task TidyFolderAsync(DateTimeOffset now, DateTimeOffset trusted, CancellationToken stop)
    {
        store.Contents.Spare.Keep();
        await SetStraysAsideAsync(now, stop);
        foreach (string file in Directory.EnumerateFiles(store.Contents.Aside).Where(file => IsOlder(file, trusted - StrayTime)))
        {
            gate.Require();
            File.Delete(file);
        }
    }

    /// <summary>
    /// Sets files aside that no row names. The vault always writes a file's row before the file. If the row is missing, somebody replaced
    /// the database by an older one, perhaps by mistake.
    /// </summary>
    private async Task SetStraysAsideAsync(DateTimeOffset now, CancellationToken stop)
    {
        int strays = 0;
        foreach (string file in Files().Where(file => IsOlder(file, now - UploadTime)))
        {
            if (!await store.Database.ReadAsync(sql => UploadTable.IsNamed(sql, Path.GetFileName(file)), stop))
            {
                gate.Require();
                store.Contents.SetAside(file, now);
                strays++;
            }
        }

        if (strays > 0)
        {
            LogStrays(Logger, strays, store.Contents.Aside, StrayTime.TotalDays);
        }
    }

    private IEnumerable<string> Files() =>
        Directory.EnumerateFiles(store.Contents.Content).Concat(Directory.EnumerateFiles(store.Contents.Uploads));

    private static bool IsOlder(string file, DateTimeOffset time) => File.GetLastWriteTimeUtc(file) < time.UtcDateTime;

    private static long Ms(DateTimeOffset time) => time.ToUnixTimeMilliseconds();

    [LoggerMessage(
        20,
        LogLevel.Warning,
        "{Files} files that the database does not name were moved to {Folder}; they are deleted after {Days} days"
    )]
    private static partial void LogStrays(ILogger logger, int files, string folder, double days);

    [LoggerMessage(21, LogLevel.Warning, "old data could not be deleted: {Why}; the vault tries again in an hour")]
    private static partial void LogFailed(ILogger logger, string why);
}
