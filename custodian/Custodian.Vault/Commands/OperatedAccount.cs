using System.Diagnostics.Metrics;
using Custodian.Server.Limits;
using Custodian.Server.Operating;
using Custodian.Vault.Service.Calls;
using Custodian.Vault.Service.Host;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Vault.Service.Commands;

/// <summary>What an erasure has left for later.</summary>
/// <param name="WaitingFiles">Files of contents, of any account, that the vault still has to delete. 0 with a bucket.</param>
/// <param name="LogIsErased">Whether SQLite's write-ahead log no longer has the rows.</param>
internal sealed record ErasureRemainder(long WaitingFiles, bool LogIsErased);

/// <summary>One person's accounts, opened by an operator's command. The vault may be serving meanwhile.</summary>
internal sealed class OperatedAccount : IAsyncDisposable
{
    private static readonly Meter UnreadMeter = new(VaultServices.MeterName);

    private readonly VaultConfiguration _configuration;
    private readonly VaultStore _store;
    private readonly byte[] _row;
    private readonly bool _isNamed;

    /// <exception cref="OperatorException">The database is another vault's.</exception>
    /// <exception cref="StorageException">The database cannot be opened, or has an older schema.</exception>
    internal OperatedAccount(VaultConfiguration configuration, Caller person)
    {
        configuration.RequireDatabase();
        DatabaseOptions database = configuration.Database with { Readers = 1 };
        using (Sql sql = database.OpenReader())
        {
            Require(sql, configuration);
        }

        _configuration = configuration;
        _store = new VaultStore(database, new StoreMetrics(UnreadMeter), database.Clock, NullLogger.Instance)
        {
            NoticeWays = configuration.Notices.Ways,
        };
        _row = _store.NameOf(person);
        _isNamed = configuration.Limits.Calls.Accounts.Any(named => named.Key == CallRates.KeyOf(person));
    }

    private TimeProvider Clock => _store.Database.Options.Clock;

    /// <summary>Reads the account in the transaction that logs this. The asks are counted before it, because that reads all asks.</summary>
    internal async Task<AccountView> ShowAsync(CancellationToken cancellation)
    {
        (long Count, long Bytes) asks = await _store.Database.ScanAsync(sql => AskUsage.Count(sql, _row), cancellation);
        return await WriteAsync(
            (sql, writer) =>
            {
                Require(writer.HasRemains || asks.Count > 0);
                writer.NoteShown();
                return AccountView.Read(sql, _row, _configuration.Quotas, asks, _isNamed, NowMs());
            },
            cancellation
        );
    }

    /// <inheritdoc cref="OperatorWriter.Suspend"/>
    internal Task<bool> SuspendAsync(CancellationToken cancellation) =>
        WriteAsync((_, writer) => Require(writer.HasAccount) && writer.Suspend(), cancellation);

    /// <inheritdoc cref="OperatorWriter.Resume"/>
    internal Task<bool> ResumeAsync(CancellationToken cancellation) =>
        WriteAsync((_, writer) => Require(writer.HasAccount) && writer.Resume(), cancellation);

    /// <summary>Erases the accounts.</summary>
    /// <remarks>
    /// A crash before the first commit leaves everything. After it, nobody can read the accounts, and tables list the rows and files
    /// that are left. The vault's housekeeping goes on with those, and so does a second run.
    /// </remarks>
    internal async Task<ErasureRemainder> DestroyAsync(CancellationToken cancellation)
    {
        await _store.Restore.RequireAcceptedAsync(cancellation);
        _store.Contents.Spare.ReleaseIfNeeded();
        List<long> accounts = await WriteAsync((_, writer) => Require(writer.HasRemains) ? writer.Destroy() : [], cancellation);
        var removal = new AccountRemoval(_store, Clock);
        foreach (long account in accounts)
        {
            await removal.RunAsync(account, cancellation);
        }

        // Only the leading replica deletes in a bucket.
        return _configuration.S3 is null ? await DeleteFilesAsync(cancellation) : new ErasureRemainder(WaitingFiles: 0, LogIsErased: true);
    }

    public ValueTask DisposeAsync() => _store.DisposeAsync();

    /// <summary>Opening the store would upgrade a file, although an older vault may be serving it.</summary>
    private static void Require(Sql sql, VaultConfiguration configuration)
    {
        if (VaultDatabase.ReadIdentity(sql).Vault is var found && found != configuration.VaultId)
        {
            throw new OperatorException($"{sql.Name} is of vault {found}, not of {configuration.VaultId}; nothing was changed");
        }

        VaultSchema.Current.RefuseOlder(sql, "custodian-vault serve");
    }

    /// <summary>A mistyped subject must neither look like success nor fill the log.</summary>
    private static bool Require(bool isThere) =>
        isThere
            ? true
            : throw new OperatorException($"the vault holds no account of this user; {LoginOptions.CheckNames}", ExitCode.NotFound);

    private async Task<ErasureRemainder> DeleteFilesAsync(CancellationToken cancellation)
    {
        using var files = new FileRemoval(_store);
        await files.RunAsync();
        return new ErasureRemainder(
            await _store.Database.ReadAsync(sql => sql.Number("SELECT count(*) FROM removals"), cancellation),
            await _store.Database.TryEraseAsync(cancellation)
        );
    }

    private Task<T> WriteAsync<T>(Func<Sql, OperatorWriter, T> write, CancellationToken cancellation) =>
        _store.WriteAsync((sql, events) => write(sql, new OperatorWriter(sql, _store, events, _row, NowMs())), cancellation);

    private long NowMs() => Clock.GetUtcNow().ToUnixTimeMilliseconds();
}
