using Custodian.Server.Limits;
using Grpc.AspNetCore.Server;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Custodian.Server.Calls;

/// <summary>Adds to a server what every gRPC service of ours needs.</summary>
internal static class CallServices
{
    /// <summary>
    /// Registers gRPC, <see cref="CallPipeline"/> and the limits. The service registers its <see cref="FailureReading"/> and the
    /// <see cref="Tokens.EndedLogins"/> itself.
    /// </summary>
    internal static void AddCalls(this IServiceCollection services, ServiceProfile service)
    {
        services.AddMetrics();
        services.AddGrpc(options => Configure(options, service));
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton<CallLimits>();
        services.TryAddSingleton(WebOrigins.None);
        services.AddSingleton(service);
        services.AddSingleton<BrowserGate>();
        services.AddSingleton<CallMetrics>();
        services.AddSingleton<CallRates>();
        services.AddSingleton<KeyGate>();
        services.AddSingleton<CallGate>();
        services.AddSingleton<AnonymousRequestGate>();
        services.AddSingleton<BoundedCallLog>();
        services.AddSingleton<CallPipeline>();
    }

    /// <summary>Serves a service over gRPC and gRPC-web, behind the limits and <see cref="RequestFraming"/>.</summary>
    internal static void MapCalls<TService>(this WebApplication app)
        where TService : class
    {
        IServiceProvider services = app.Services;
        app.Use(ForbidCaching);
        app.Use(services.GetRequiredService<BrowserGate>().InvokeAsync);
        app.UseGrpcWeb();
        GrpcServiceEndpointConventionBuilder methods = app.MapGrpcService<TService>().EnableGrpcWeb();
        RequestFraming.Guard(methods, services.GetRequiredService<ServiceProfile>(), services.GetRequiredService<TimeProvider>());
        services.GetRequiredService<CallGate>().Guard(methods);
    }

    /// <summary>Guards endpoints that are no gRPC methods by <see cref="AnonymousRequestGate"/>.</summary>
    internal static void GuardPlainCalls(this IEndpointConventionBuilder endpoints, IServiceProvider services) =>
        services.GetRequiredService<AnonymousRequestGate>().Guard(endpoints);

    /// <summary>No cache may keep an answer. Without this header, Chromium also reads a download ahead of the page, into memory.</summary>
    private static Task ForbidCaching(HttpContext context, RequestDelegate next)
    {
        context.Response.Headers.CacheControl = "no-store";
        return next(context);
    }

    private static void Configure(GrpcServiceOptions options, ServiceProfile service)
    {
        options.EnableDetailedErrors = false;
        options.MaxReceiveMessageSize = service.MaxMessageBytes;

        // The length of a compressed answer tells something of the secrets in it. RequestFraming refuses compressed requests: clearing
        // the list of providers would not, since gRPC puts its own back.
        options.ResponseCompressionAlgorithm = null;
    }
}
