using System.Diagnostics.Metrics;
using Custodian.Server.Files;
using Custodian.Server.Health;
using Custodian.Server.Log;
using Custodian.Server.Tokens;
using Custodian.Vault.Service.Calls;
using Custodian.Vault.Service.Log;

namespace Custodian.Vault.Service.Host;

/// <summary>The resources of a serving vault: its data folder, locked against other processes, its database and the log's key.</summary>
internal sealed partial class VaultRuntime : IAsyncDisposable
{
    private static readonly Meter Meter = new(VaultServices.MeterName);

    private readonly DataLock _alone;

    private VaultRuntime(VaultConfiguration configuration, DataLock alone, VaultStore store, LogKey logKey) =>
        (Configuration, _alone, Store, LogKey) = (configuration, alone, store, logKey);

    internal VaultConfiguration Configuration { get; }

    internal VaultStore Store { get; }

    internal LogKey LogKey { get; }

    internal Readiness Readiness { get; } = new();

    /// <exception cref="OperatorException">The data folder has no vault, or another one, or another process serves it. Or an issuer's
    /// subject claim was changed.</exception>
    /// <exception cref="StorageException">The database cannot be opened.</exception>
    internal static async Task<VaultRuntime> OpenAsync(VaultConfiguration configuration, ILogger logger, CancellationToken cancellation)
    {
        RequireDatabase(configuration);
        DataLock alone = await DataLock.TryTakeAloneAsync(configuration.DataFolder, TimeSpan.Zero, cancellation)
            ?? throw new OperatorException($"another process serves or restores {configuration.DataFolder}; stop it first");
        LogKey? key = null;
        VaultStore? store = null;
        try
        {
            key = LogKey.Load(configuration.DataFolder, configuration.VaultId);
            SqliteStoreOptions options = VaultDatabase.Options(configuration.DataFolder);
            store = VaultStore.Open(
                options with
                {
                    QueueLength = configuration.DatabaseQueue,
                },
                new StoreMetrics(Meter),
                TimeProvider.System,
                logger
            );
            if (store.Vault != configuration.VaultId)
            {
                throw new OperatorException(
                    $"{options.Path} is of vault {store.Vault}, not of {configuration.VaultId}; check vault_id and data"
                );
            }

            KeepSubjectClaims(configuration, logger);
            return new VaultRuntime(configuration, alone, store, key);
        }
        catch
        {
            await (store?.DisposeAsync() ?? ValueTask.CompletedTask);
            key?.Dispose();
            alone.Dispose();
            throw;
        }
    }

    /// <exception cref="OperatorException">There is no database.</exception>
    internal static void RequireDatabase(VaultConfiguration configuration)
    {
        string path = VaultDatabase.Options(configuration.DataFolder).Path;
        if (!File.Exists(path))
        {
            throw new OperatorException($"there is no database {path}; run 'custodian-vault init' once, or restore a backup");
        }
    }

    /// <summary>Registers the services that the calls need.</summary>
    internal void AddTo(IServiceCollection services)
    {
        services.AddSingleton(Store);
        services.AddSingleton<IWitnessedStore>(Store);
        services.AddSingleton(LogKey);
        services.AddSingleton<ILogSigner>(LogKey);
        services.AddSingleton(Readiness);
        services.AddSingleton(Configuration.Witnesses);
        services.AddSingleton<Housekeeping>();
        services.AddVaultService(new VaultProfile(Configuration.VaultId, Configuration.Quotas), Configuration.Deadlines.CallWait);
    }

    public async ValueTask DisposeAsync()
    {
        await Store.DisposeAsync();
        LogKey.Dispose();
        _alone.Dispose();
    }

    /// <summary>A full disk must not keep the vault from starting: people can still read.</summary>
    private static void KeepSubjectClaims(VaultConfiguration configuration, ILogger logger)
    {
        try
        {
            SubjectClaims.Keep(configuration.DataFolder, configuration.Issuers, DurableFile.Replace, logger);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            LogClaimsNotKept(logger, FileFailure.Describe(failure));
        }
    }

    [LoggerMessage(14, LogLevel.Warning, "the vault may not notice a changed subject_claim: {Why}; it tries again at its next start")]
    private static partial void LogClaimsNotKept(ILogger logger, string why);
}
