using Custodian.Server.Log;
using Custodian.Vault.Service.Calls;
using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Service.Host;

/// <summary>
/// Deletes this replica's files of uploads that another replica has finished, or whose rows are gone. No other replica can reach them. They
/// are never the only copy of something that the vault has promised to keep: a whole upload is in the bucket.
/// </summary>
internal sealed partial class UploadSweep(VaultStore store, ActiveUploads active, OwnLog log, ILogger<UploadSweep> logger)
    : BackgroundLoop(logger)
{
    private const int AtOnce = 1000;

    /// <summary>It is short, because the quota no longer counts these files.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    /// <summary>After this time, the file of a <see cref="Spool"/> was left by a crash.</summary>
    private static readonly TimeSpan SpoolTime = TimeSpan.FromDays(1);

    /// <summary>An upload gets its row before its file. So the files are listed first, and then their rows are read.</summary>
    internal async Task SweepAsync(CancellationToken stop = default)
    {
        DateTime old = (TimeProvider.System.GetUtcNow() - SpoolTime).UtcDateTime;
        foreach (FileInfo[] files in new DirectoryInfo(store.Contents.Uploads).EnumerateFiles().Chunk(AtOnce))
        {
            IEnumerable<string> names = files.Select(file => file.Name).Where(ContentFolder.IsName);
            HashSet<string> unfinished = await store.Database.ReadAsync(sql => UploadTable.FindUnfinished(sql, names), stop);
            if (!log.IsWhole)
            {
                // The newer database may have these uploads.
                return;
            }

            foreach (FileInfo file in files.Where(file => !unfinished.Contains(file.Name) && !active.Contains(file.Name)))
            {
                if (ContentFolder.IsName(file.Name) || file.LastWriteTimeUtc < old)
                {
                    file.Delete();
                }
            }
        }
    }

    protected override async Task TurnAsync(CancellationToken stop)
    {
        await Task.Yield();
        try
        {
            await SweepAsync(stop);
        }
        catch (Exception failure) when (failure is StorageException or IOException or UnauthorizedAccessException)
        {
            LogFailed(Logger, failure.Message);
        }

        await Task.Delay(Interval, TimeProvider.System, stop);
    }

    [LoggerMessage(34, LogLevel.Warning, "files of old uploads could not be deleted: {Why}; the vault tries again in a minute")]
    private static partial void LogFailed(ILogger logger, string why);
}
