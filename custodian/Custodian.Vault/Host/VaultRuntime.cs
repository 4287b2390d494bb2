using System.Diagnostics.Metrics;
using Custodian.Server.Files;
using Custodian.Server.Health;
using Custodian.Server.Host;
using Custodian.Server.Log;
using Custodian.Vault.Service.Calls;
using Custodian.Vault.Service.Contents;
using Custodian.Vault.Service.Log;
using Microsoft.AspNetCore.Connections;

namespace Custodian.Vault.Service.Host;

/// <summary>The resources of a serving vault: its data folder, locked against other processes, its database and the log's key.</summary>
internal sealed partial class VaultRuntime(VaultConfiguration configuration, VaultStore store, LogKey logKey, DisposalStack opened)
    : ServerRuntime(configuration, new Readiness(), opened)
{
    private static readonly Meter Meter = new(VaultServices.MeterName);

    internal VaultConfiguration Configuration { get; } = configuration;

    internal VaultStore Store => store;

    internal LogKey LogKey => logKey;

    internal override long CreatedMs => store.Identity.CreatedMs;

    /// <exception cref="OperatorException">The data folder has no vault, or another one, or another process serves it. Or an issuer's
    /// subject claim was changed.</exception>
    /// <exception cref="StorageException">The database cannot be opened.</exception>
    internal static async Task<VaultRuntime> OpenAsync(VaultConfiguration configuration, ILogger logger, CancellationToken cancellation)
    {
        configuration.RequireDatabase();

        // A further replica begins with no folder.
        DurableFile.MakeFolder(configuration.DataFolder);
        await using var opened = new DisposalStack();
        opened.Add(
            await DataLock.TryTakeAloneAsync(configuration.DataFolder, TimeSpan.Zero, cancellation)
                ?? throw new OperatorException($"another process serves or restores {configuration.DataFolder}; stop it first")
        );
        LogKey key = opened.Add(configuration.LoadLogKey());
        DatabaseOptions options = configuration.Database;
        BucketContents? bucket = configuration.OpenBucket() is { } configured ? opened.Add(configured) : null;
        if (options.IsShared)
        {
            TryDatabase(options, logger);
        }

        // SQLite needs room to open its file.
        new ReservedDiskSpace(configuration.DataFolder).ReleaseIfNeeded();
        var store = new VaultStore(options, new StoreMetrics(Meter), options.Clock, logger, bucket);
        opened.Defer(store.DisposeAsync);
        store.NoticeWays = configuration.Notices.Ways;
        if (store.Vault != configuration.VaultId)
        {
            string place = options.IsShared ? $"{PostgresSettings.Section}:schema" : "data";
            throw new OperatorException(
                $"{options.Name} is of vault {store.Vault}, not of {configuration.VaultId}; check vault_id and {place}"
            );
        }

        if (options.IsShared)
        {
            await key.ClaimAsync(store.Database, cancellation);
        }

        if (bucket is not null)
        {
            await ExamineAsync(bucket, store, logger, cancellation);
        }

        KeepSubjectClaims(options, configuration, logger);
        return new VaultRuntime(configuration, store, key, opened.Move());
    }

    internal override void AddTo(IServiceCollection services)
    {
        services.AddSingleton<IMemoryPoolFactory<byte>, LargeBlocks>();
        services.AddSingleton(Store.Database.Options.Clock);
        services.AddSingleton(Store);
        services.AddSingleton<ServerStore>(Store);
        services.AddSingleton(LogKey);
        services.AddSingleton<ILogSigner>(LogKey);
        services.AddVaultService(new VaultProfile(Configuration.VaultId, Configuration.Quotas), Configuration.Deadlines.CallWait);
        services.AddLoop<Housekeeping>();
        if (Store.Database.Options.IsShared)
        {
            services.AddLoop<GrantEventWatch>();
        }

        if (Store.Whole is BucketContents bucket)
        {
            services.AddSingleton(bucket);
            services.AddLoop<BucketHousekeeping>();
            services.AddLoop<UploadSweep>();
        }
    }

    internal override void Map(WebApplication app)
    {
        app.MapVaultService();
        Meter meter = app.Services.GetRequiredService<IMeterFactory>().Create(VaultServices.MeterName);
        ReceivedFlow received = app.Services.GetRequiredService<ReceivedFlow>();
        meter.CreateObservableGauge(
            "custodian.received.waiting",
            () => received.Waiting,
            "{call}",
            "Calls that wait for new events about grants. Each process of a business usually has one."
        );
    }

    /// <summary>
    /// The vault starts anyway: on a database that cannot store checkpoints, owners can still read what they have stored.
    /// </summary>
    private static void TryDatabase(DatabaseOptions database, ILogger logger)
    {
        try
        {
            database.Try();
        }
        catch (StorageException unfit)
        {
            LogUnfit(logger, unfit.Message);
        }
    }

    /// <summary>A store that is away must not keep the vault from starting: people can still withdraw their grants.</summary>
    private static async Task ExamineAsync(BucketContents bucket, VaultStore store, ILogger logger, CancellationToken cancellation)
    {
        try
        {
            await bucket.ExamineAsync(cancellation);
            await BucketClaim.RequireAsync(bucket, store.Identity, cancellation);
        }
        catch (BucketException failure) when (failure.IsAway)
        {
            LogBucketAway(logger, failure.Message);
        }
    }

    /// <summary>A full disk must not keep the vault from starting: people can still read.</summary>
    private static void KeepSubjectClaims(DatabaseOptions database, VaultConfiguration configuration, ILogger logger)
    {
        try
        {
            KeptClaims.Keep(database, configuration.Issuers, logger);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            LogClaimsNotKept(logger, FileFailure.Describe(failure));
        }
    }

    [LoggerMessage(34, LogLevel.Error, "the database is unfit, so some calls will fail: {Why}")]
    private static partial void LogUnfit(ILogger logger, string why);

    [LoggerMessage(30, LogLevel.Error, "the vault starts, but cannot store or read contents yet: {Why}")]
    private static partial void LogBucketAway(ILogger logger, string why);

    [LoggerMessage(14, LogLevel.Warning, "the vault may not notice a changed subject_claim: {Why}; it tries again at its next start")]
    private static partial void LogClaimsNotKept(ILogger logger, string why);
}
