using Custodian.Server.Calls;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Custodian.Server.Health;

/// <summary>Adds <c>grpc.health.v1.Health</c> to a server.</summary>
internal static class HealthChecks
{
    /// <summary>Registers the service, and a <see cref="Readiness"/> if the server has none yet.</summary>
    internal static void AddHealthService(this IServiceCollection services)
    {
        services.TryAddSingleton<Readiness>();
        services.AddSingleton<HealthService>();
    }

    /// <summary>
    /// Maps the service. The limits on calls do not apply to it. Otherwise one flooding client could make a load balancer drop the server.
    /// Therefore its requests must be short and arrive soon, because the server holds each in memory until it is complete.
    /// </summary>
    internal static void MapHealthService(this IEndpointRouteBuilder endpoints)
    {
        IServiceProvider services = endpoints.ServiceProvider;
        ServiceProfile service = services.GetRequiredService<ServiceProfile>() with
        {
            MaxRequestBytes = HealthService.MaxRequestBytes,
            LongestWait = HealthService.LongestRequest,
        };
        RequestFraming.Guard(endpoints.MapGrpcService<HealthService>(), service, services.GetRequiredService<TimeProvider>());
    }
}
