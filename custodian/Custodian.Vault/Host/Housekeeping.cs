using Custodian.Server.Notices;
using Custodian.Server.Replicas;
using Custodian.Vault.Service.Calls;
using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Service.Host;

/// <summary>
/// Deletes old data once an hour: uploads that no Change used, files that no row names, old questions, accounts that were set aside a
/// year ago, and the grants of accounts that were deleted 90 days ago. Everything but the uploads waits until the clock is steady, because
/// nobody could bring it back. It also tells readers of the resets that have taken effect, and reminds owners of the others. Among
/// replicas, only the leader does this.
/// </summary>
internal sealed partial class Housekeeping : BackgroundLoop
{
    private static readonly TimeSpan Interval = TimeSpan.FromHours(1);
    private static readonly TimeSpan Glance = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan UploadTime = TimeSpan.FromDays(1);
    private static readonly TimeSpan StrayTime = TimeSpan.FromDays(30);
    private static readonly TimeSpan AskTime = TimeSpan.FromDays(90);

    private readonly VaultStore _store;
    private readonly ActiveUploads _active;
    private readonly AccountRemoval _accounts;
    private readonly FileRemoval _removal;
    private readonly Leadership _leadership;
    private readonly TimeProvider _time;
    private readonly SteadyClock _clock;
    private readonly SemaphoreSlim _oneRound = new(1);
    private DateTime _dayOfExpiredKeys;

    public Housekeeping(
        VaultStore store,
        ActiveUploads active,
        AccountRemoval accounts,
        FileRemoval removal,
        Leadership leadership,
        TimeProvider time,
        ILogger<Housekeeping> logger
    )
        : base(logger)
    {
        (_store, _active, _accounts, _removal, _leadership, _time) = (store, active, accounts, removal, leadership, time);
        _clock = new SteadyClock(time);
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _oneRound.Dispose();
    }

    /// <summary>Runs every task once. It waits for a round that is running, because two would move the same files.</summary>
    internal async Task TidyAsync(CancellationToken stop = default)
    {
        await _oneRound.WaitAsync(stop);
        try
        {
            await RunTasksAsync(stop);
        }
        finally
        {
            _oneRound.Release();
        }
    }

    private async Task RunTasksAsync(CancellationToken stop)
    {
        DateTimeOffset now = _time.GetUtcNow();
        bool isSteady = _clock.IsSteady();

        // This comes first, so that no failure of another task keeps an owner from learning of a reset.
        await new ResetReminders(_store, _time, Logger).RunAsync(stop);
        while (await _store.Database.WriteAsync(sql => ForgetSomeUploads(sql, now), stop)) { }

        await _store.Database.WriteAsync(sql => Forget(sql, now, isSteady), stop);
        if (_store.Whole is ContentFolder)
        {
            await TidyFolderAsync(now, isSteady, stop);
        }

        if (isSteady)
        {
            while (await _store.Database.WriteAsync(sql => EndedGrantTable.ForgetSome(sql, Ms(now - EndedGrantTable.KeepTime)), stop)) { }
        }

        // This needs the most room in the database, so everything else is deleted before it.
        await _accounts.RunAsync(stop);
        await _removal.RunAsync();
        foreach (long account in await _store.Database.ReadAsync(sql => GrantEventWriter.ReadUntoldAside(sql, Ms(now)), stop))
        {
            await _store.WriteAsync((sql, events) => TellAside(AccountTable.Find(sql, account), events, now), stop);
        }

        // This reads all grants, so it runs only once a day.
        if (isSteady && _dayOfExpiredKeys != now.Date)
        {
            await ExpiredKeys.DeleteAsync(_store.Database, now, stop);
            _dayOfExpiredKeys = now.Date;
        }
    }

    protected override async Task TurnAsync(CancellationToken stop)
    {
        // The start does not wait for a look at every file.
        await Task.Yield();
        while (!_leadership.IsLeader)
        {
            await Task.Delay(Glance, TimeProvider.System, stop);
        }

        try
        {
            await TidyAsync(stop);
        }
        catch (Exception failure) when (failure is StorageException or IOException or UnauthorizedAccessException)
        {
            LogFailed(Logger, failure.Message);
        }

        await Task.Delay(Interval, _time, stop);
    }

    /// <returns>False if there were none.</returns>
    private bool ForgetSomeUploads(Sql sql, DateTimeOffset now)
    {
        List<StoredUpload> old = UploadTable.ReadOlder(sql, Ms(now - UploadTime)).FindAll(upload => !_active.Contains(upload.File));
        old.ForEach(upload => UploadTable.Forget(sql, upload));
        return old.Count > 0;
    }

    private bool Forget(Sql sql, DateTimeOffset now, bool isSteady)
    {
        sql.Run("DELETE FROM reads WHERE logged_ms < ?1", Ms(now - (3 * GrantedReading.Freshness)));
        TabHalfTable.DeleteEnded(sql, Ms(now));
        if (isSteady)
        {
            sql.Run("DELETE FROM asks WHERE asked_ms < ?1", Ms(now - AskTime));
            ForgetAccounts(sql, now);
        }

        return true;
    }

    /// <summary>The account may have come back since it was listed.</summary>
    private static bool TellAside(AccountHead owner, GrantEventWriter events, DateTimeOffset now)
    {
        if (owner.IsAside(Ms(now)))
        {
            events.TellAside(owner, owner.ResetMs);
        }

        return true;
    }

    /// <summary>Deletes the contents of accounts that were set aside a year ago.</summary>
    private void ForgetAccounts(Sql sql, DateTimeOffset now)
    {
        var log = new VaultLogWriter(sql, _store.Vault, Ms(now));
        foreach (AccountHead head in AccountTable.ReadAside(sql, Ms(now - AccountHead.AsideTime)))
        {
            AccountTable.Write(sql, head with { Keys = [], ResetMs = 0 });
            AccountTable.Remove(sql, head);
            log.Append(head.Row[..AccountRows.Size], new LoggedEvent(VaultEvent.Deleted, Signed: null), login: default);
            if (head.Keys.Length > 0)
            {
                new VaultNotices(sql, _store, Ms(now)).Tell(head, NoticeKind.VaultDeleted);
            }
        }
    }

    /// <summary>With a bucket, <see cref="BucketHousekeeping"/> and <see cref="UploadSweep"/> do this work.</summary>
    private async Task TidyFolderAsync(DateTimeOffset now, bool isSteady, CancellationToken stop)
    {
        _store.Contents.Spare.Keep();
        await _removal.RunAsync();
        await SetStraysAsideAsync(now, stop);
        if (isSteady)
        {
            foreach (string file in Directory.EnumerateFiles(_store.Contents.Aside).Where(file => IsOlder(file, now - StrayTime)))
            {
                File.Delete(file);
            }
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
            if (!await _store.Database.ReadAsync(sql => UploadTable.IsNamed(sql, Path.GetFileName(file)), stop))
            {
                _store.Contents.SetAside(file, now);
                strays++;
            }
        }

        if (strays > 0)
        {
            LogStrays(Logger, strays, _store.Contents.Aside, StrayTime.TotalDays);
        }
    }

    private IEnumerable<string> Files() =>
        Directory.EnumerateFiles(_store.Contents.Content).Concat(Directory.EnumerateFiles(_store.Contents.Uploads));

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
