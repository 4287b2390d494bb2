using Custodian.Server.Health;
using Custodian.Server.Log;
using Custodian.Server.Revocation;
using Grpc.AspNetCore.Server.Model;

namespace Custodian.Vault.Service.Calls;

/// <summary>Adds the vault's service to a server.</summary>
internal static class VaultServices
{
    /// <summary>The name of the vault's meter.</summary>
    internal const string MeterName = "Custodian.Vault";

    /// <summary>
    /// Registers the vault's service and <c>grpc.health.v1.Health</c>. The server must register AccessCheck, VaultStore (also as
    /// ServerStore) and LogKey (also as ILogSigner).
    /// </summary>
    internal static void AddVaultService(this IServiceCollection services, VaultProfile profile, TimeSpan maxWait)
    {
        services.AddCalls(
            new ServiceProfile(VaultService.FullName, Refusals.VaultDomain, MeterName)
            {
                LongestWait = maxWait,
                MaxMessageBytes = ChangeFlow.MaxRequestBytes,
            }
        );
        services.AddHealthService();
        services.AddSingleton(profile);
        services.AddSingleton<BucketMetrics>();
        services.AddSingleton<VaultFailures>();
        services.AddSingleton<FailureReading>(provider => provider.GetRequiredService<VaultFailures>().Read);
        services.AddSingleton<ActiveUploads>();
        services.AddSingleton<AccountRemoval>();
        services.AddSingleton<FileRemoval>();
        services.AddWitnessedLog();
        services.AddSingleton<RollbackGate>();
        services.AddSingleton<SuspensionGate>();
        services.AddSingleton<CallerCheck>(provider => provider.GetRequiredService<SuspensionGate>().CheckAsync);
        services.AddSingleton<FailoverGuard>();
        services.AddSingleton<LongReadLimit>();
        services.AddSingleton<PassAccess>();
        services.AddSingleton<IKeyDirectory>(provider => provider.GetRequiredService<PassAccess>());
        services.AddSingleton<OpenFlow>();
        services.AddSingleton<UploadFlow>();
        services.AddSingleton<ChangeFlow>();
        services.AddSingleton<ReadFlow>();
        services.AddSingleton<AccountFlow>();
        services.AddSingleton<HistoryFlow>();
        services.AddSingleton<ReceivedFlow>();
        services.AddSingleton<GetGrantFlow>();
        services.AddSingleton<SlotFlow>();
        LoginEnding.Add(services);
        services.AddSingleton<EndLoginsFlow>();
        services.AddSingleton<NoticesFlow>();
        services.AddSingleton<IndexFlow>();
        services.AddSingleton<TabHalfFlow>();
        services.AddSingleton<VaultService>();
        services.AddSingleton<IServiceMethodProvider<VaultService>>(provider => provider.GetRequiredService<VaultService>());
    }

    /// <summary>Maps the calls that <see cref="AddVaultService"/> registered.</summary>
    internal static void MapVaultService(this WebApplication app)
    {
        app.MapCalls<VaultService>();
        app.MapHealthService();
    }
}
