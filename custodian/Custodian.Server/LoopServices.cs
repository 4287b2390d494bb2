namespace Custodian.Server;

/// <summary>Adds background work to a server.</summary>
internal static class LoopServices
{
    /// <summary>Registers a loop that the host runs, and that other services can ask.</summary>
    /// <param name="make">Null if its constructor takes only services.</param>
    internal static void AddLoop<TLoop>(this IServiceCollection services, Func<IServiceProvider, TLoop>? make = null)
        where TLoop : BackgroundLoop
    {
        services.AddSingleton(make ?? (provider => ActivatorUtilities.CreateInstance<TLoop>(provider)));
        services.AddHostedService(provider => provider.GetRequiredService<TLoop>());
    }
}
