using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Client.Testing;

/// <summary>Makes the web servers of test nodes and test vaults.</summary>
internal static class TestServer
{
    /// <summary>How long these servers and their clients wait for each other. A busy machine stays far below it.</summary>
    internal static TimeSpan TimeLimit { get; } = TimeSpan.FromMinutes(3);

    /// <summary>A server that reads no settings, watches no files, logs nothing, and does not drop slow clients.</summary>
    internal static WebApplicationBuilder CreateBuilder()
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Services.AddRoutingCore();
        builder
            .WebHost.UseKestrelCore()
            .ConfigureKestrel(kestrel =>
            {
                kestrel.Limits.RequestHeadersTimeout = TimeLimit;
                kestrel.Limits.MinRequestBodyDataRate = null;
                kestrel.Limits.MinResponseDataRate = null;
            });
        return builder;
    }
}
