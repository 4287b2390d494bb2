using Custodian.Node.Log;
using Custodian.Node.Witnessing;
using Custodian.Server.Calls;
using Custodian.Server.Health;
using Custodian.Server.Log;
using Custodian.Server.Revocation;
using Grpc.AspNetCore.Server.Model;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Custodian.Node.Calls;

/// <summary>Adds the custody service to a server.</summary>
internal static class CustodyServices
{
    /// <summary>
    /// Registers the custody service and <c>grpc.health.v1.Health</c>. The server must register IHsm, AccessCheck, and its store as
    /// NodeStore and ServerStore itself. It can register CallLimits and a TimeProvider to replace the defaults.
    /// </summary>
    internal static IServiceCollection AddCustodyService(this IServiceCollection services, NodeProfile profile, TimeSpan? maxWait = null)
    {
        var service = new ServiceProfile(CustodyService.FullName, Refusals.Domain, NodeMeter.Name);
        services.AddCalls(maxWait is { } wait ? service with { LongestWait = wait } : service);
        services.AddHealthService();
        services.TryAddSingleton<HsmLimits>();
        services.AddSingleton(profile);
        services.AddSingleton<HsmCallMetrics>();
        services.AddSingleton<HsmQueue>();
        services.AddSingleton<LoadWatch>();
        services.AddSingleton<CallerWatch>(provider => provider.GetRequiredService<LoadWatch>().Count);
        services.AddSingleton<WriteRate>();
        services.AddSingleton<StorageWatch>();
        services.AddSingleton<CustodyFailures>();
        services.AddSingleton<FailureReading>(provider => provider.GetRequiredService<CustodyFailures>().Read);
        services.AddSingleton<PrepareFlow>();
        services.AddSingleton<DepositFlow>();
        services.AddSingleton<EvaluateFlow>();
        services.AddSingleton<RecordFlow>();
        services.AddSingleton<Outage>();
        services.AddSingleton<DescribeFlow>();
        services.AddSingleton<ILogSigner>(provider => new CheckpointSigner(
            provider.GetRequiredService<NodeStore>(),
            provider.GetRequiredService<IHsm>(),
            provider.GetRequiredService<LogPeers>(),
            provider.GetRequiredService<TimeProvider>()
        )
        {
            IsOnTpm = profile.HsmKind == HsmKind.Tpm,
        });
        services.AddWitnessedLog();
        services.AddSingleton<Witness>();
        services.AddSingleton<HistoryFlow>();
        LoginEnding.Add(services);
        services.AddSingleton<EndLoginsFlow>();
        services.AddSingleton<NoticesFlow>();
        services.AddSingleton<SheetFlow>();
        services.AddSingleton<IKeyDirectory, ClaimKeys>();
        services.AddSingleton<CustodyService>();
        services.AddSingleton<IServiceMethodProvider<CustodyService>>(provider => provider.GetRequiredService<CustodyService>());
        return services;
    }

    /// <summary>Maps the calls that <see cref="AddCustodyService"/> registered.</summary>
    internal static void MapCustodyService(this WebApplication app)
    {
        app.MapCalls<CustodyService>();
        app.MapHealthService();
    }
}
