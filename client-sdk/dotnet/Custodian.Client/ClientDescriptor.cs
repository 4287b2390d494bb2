using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Custodian.Client;

/// <summary>A client among an app's services. It remembers the set, so that a client of another set is not taken for the same.</summary>
internal sealed class ClientDescriptor(string? name, CustodianSet custodians, Action<IServiceProvider, CustodianClientOptions> configure)
    : ServiceDescriptor(
        typeof(CustodianClient),
        name,
        (provider, _) => new CustodianClient(custodians, Options(provider, configure)),
        ServiceLifetime.Singleton
    )
{
    internal SetId Set { get; } = custodians.Id;

    /// <summary>Whether the other has the same name, and another set.</summary>
    internal bool IsInTheWayOf(ClientDescriptor other) => Equals(ServiceKey, other.ServiceKey) && Set != other.Set;

    private static CustodianClientOptions Options(IServiceProvider provider, Action<IServiceProvider, CustodianClientOptions> configure)
    {
        CustodianClientOptions options = new();
        options.LoggerFactory = provider.GetService<ILoggerFactory>() ?? options.LoggerFactory;
        options.TimeProvider = provider.GetService<TimeProvider>() ?? options.TimeProvider;
        configure(provider, options);
        return options;
    }
}
