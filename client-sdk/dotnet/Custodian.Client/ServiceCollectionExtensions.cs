using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Custodian.Client;

/// <summary>Puts a <see cref="CustodianClient"/> into a service collection.</summary>
public static class ServiceCollectionExtensions
{
    /// <summary>
    /// Adds a client as a singleton. Logger factory and time provider come from the services when they are there, and the options may
    /// change both. If the services have a client of the same set already, that one stays.
    /// </summary>
    /// <param name="services">The services.</param>
    /// <param name="custodians">The set.</param>
    /// <param name="configure">Sets the options; <see cref="CustodianClientOptions.Token"/> is required.</param>
    /// <exception cref="InvalidOperationException">The services have a client of another set: give each further client a name.</exception>
    public static IServiceCollection AddCustodianClient(
        this IServiceCollection services,
        CustodianSet custodians,
        Action<CustodianClientOptions> configure
    )
    {
        ArgumentNullException.ThrowIfNull(configure);
        return Add(services, null, custodians, (_, options) => configure(options));
    }

    /// <inheritdoc cref="AddCustodianClient(IServiceCollection, CustodianSet, Action{CustodianClientOptions})"/>
    /// <param name="services">The services.</param>
    /// <param name="custodians">The set.</param>
    /// <param name="configure">Sets the options with other services, such as one that gives tokens.</param>
    public static IServiceCollection AddCustodianClient(
        this IServiceCollection services,
        CustodianSet custodians,
        Action<IServiceProvider, CustodianClientOptions> configure
    ) => Add(services, null, custodians, configure);

    /// <summary>
    /// Adds a client under a name, for apps that use several sets. Resolve it by that key:
    /// <c>services.GetRequiredKeyedService&lt;CustodianClient&gt;(name)</c>, or a parameter with <c>[FromKeyedServices(name)]</c>.
    /// </summary>
    /// <param name="services">The services.</param>
    /// <param name="name">The name; not empty.</param>
    /// <param name="custodians">The set.</param>
    /// <param name="configure">Sets the options; <see cref="CustodianClientOptions.Token"/> is required.</param>
    /// <exception cref="InvalidOperationException">The services have a client of another set under this name.</exception>
    public static IServiceCollection AddCustodianClient(
        this IServiceCollection services,
        string name,
        CustodianSet custodians,
        Action<CustodianClientOptions> configure
    )
    {
        ArgumentNullException.ThrowIfNull(configure);
        return services.AddCustodianClient(name, custodians, (_, options) => configure(options));
    }

    /// <inheritdoc cref="AddCustodianClient(IServiceCollection, string, CustodianSet, Action{CustodianClientOptions})"/>
    /// <param name="services">The services.</param>
    /// <param name="name">The name; not empty.</param>
    /// <param name="custodians">The set.</param>
    /// <param name="configure">Sets the options with other services, such as one that gives tokens.</param>
    public static IServiceCollection AddCustodianClient(
        this IServiceCollection services,
        string name,
        CustodianSet custodians,
        Action<IServiceProvider, CustodianClientOptions> configure
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        return Add(services, name, custodians, configure);
    }

    private static IServiceCollection Add(
        IServiceCollection services,
        string? name,
        CustodianSet custodians,
        Action<IServiceProvider, CustodianClientOptions> configure
    )
    {
        ArgumentNullException.ThrowIfNull(services);
        ArgumentNullException.ThrowIfNull(custodians);
        ArgumentNullException.ThrowIfNull(configure);
        ClientDescriptor added = new(name, custodians, configure);
        if (services.OfType<ClientDescriptor>().FirstOrDefault(present => present.IsInTheWayOf(added)) is { } other)
        {
            throw new InvalidOperationException(
                $"the services have a CustodianClient {(name is null ? "without a name" : $"named {name}")} already, for the set {other.Set}. "
                    + $"Add the one for {added.Set} under a name of its own, such as AddCustodianClient(\"{added.Set}\", ...), and resolve it by that key"
            );
        }

        services.TryAdd(added);
        return services;
    }
}
