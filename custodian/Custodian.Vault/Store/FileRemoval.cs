using Custodian.Server.Files;
using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Service.Store;

/// <summary>
/// Deletes the files that the table <c>removals</c> lists. After a crash at any step, the next run deletes the remaining files. While a
/// backup copies the contents, no file is deleted. Thread-safe.
/// </summary>
/// <remarks>It deletes nothing in a bucket. There, the leader waits until no backup of the database names the object.</remarks>
internal sealed class FileRemoval(VaultStore store) : IDisposable
{
    private const long AtOnce = 1000;

    private readonly SemaphoreSlim _turn = new(1);

    /// <summary>
    /// Deletes the files that are listed now, without the caller. If that fails, the files stay listed, and the next run deletes them.
    /// </summary>
    internal void Start() =>
        _ = Task.Run(async () => await RunAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing), CancellationToken.None);

    /// <summary>Deletes the files that are listed now.</summary>
    /// <param name="require">Runs before each step, and throws to prevent it.</param>
    internal async Task RunAsync(Action? require = null)
    {
        if (store.Whole is not ContentFolder)
        {
            return;
        }

        await _turn.WaitAsync();
        try
        {
            await DeleteAsync(require);
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Waits for a run.</summary>
    public void Dispose()
    {
        _turn.Wait();
        _turn.Dispose();
    }

    private async Task DeleteAsync(Action? require)
    {
        // A deleted account can have thousands of files, which are listed little by little. So nobody waits for files that are listed later.
        long listed = await store.Database.ReadAsync(sql => sql.Number("SELECT count(*) FROM removals"), CancellationToken.None);
        for (; listed > 0; listed -= AtOnce)
        {
            List<string> files = await store.Database.ReadAsync(Read, CancellationToken.None);
            require?.Invoke();
            using DataLock? alone = await DataLock.TryTakeAloneAsync(store.Contents.Aside, TimeSpan.Zero, CancellationToken.None);
            if (alone is null)
            {
                return;
            }

            foreach (string file in files)
            {
                await store.Contents.DeleteAsync(file, CancellationToken.None);
            }

            await store.Database.WriteAsync(sql => Forget(sql, files), CancellationToken.None);
            store.Contents.Spare.Keep();
        }
    }

    private static List<string> Read(Sql sql) =>
        sql.ReadAll("SELECT file FROM removals ORDER BY id LIMIT ?1", found => found.Text(0), AtOnce);

    private static bool Forget(Sql sql, List<string> files)
    {
        files.ForEach(file => sql.Run("DELETE FROM removals WHERE file = ?1", file));
        return true;
    }
}
