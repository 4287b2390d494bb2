using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Vault;

/// <summary>Puts a <see cref="BusinessClient"/> into a service collection.</summary>
public static class BusinessServiceCollectionExtensions
{
    /// <summary>Adds a client as a singleton. If the options name no clock of their own, it takes that of the services.</summary>
    /// <param name="services">The services.</param>
    /// <param name="site">The business's website.</param>
    /// <param name="root">Gives the key that opens the business's account, in a new array. The array is zeroed afterwards.</param>
    /// <param name="options">Gives the vault's address and the client's settings, such as by <see cref="VaultPlace.ToOptions"/>.</param>
    /// <exception cref="ArgumentException">The domain is wrong.</exception>
    /// <exception cref="InvalidOperationException">The services have a client already.</exception>
    public static IServiceCollection AddBusinessClient(
        this IServiceCollection services,
        BusinessSite site,
        Func<IServiceProvider, byte[]> root,
        Func<IServiceProvider, VaultOptions> options
    )
    {
        ArgumentNullException.ThrowIfNull(services);
        ArgumentNullException.ThrowIfNull(root);
        ArgumentNullException.ThrowIfNull(options);
        Business.RequestSigning.DomainOf(site);
        return services.Any(present => !present.IsKeyedService && present.ServiceType == typeof(BusinessClient))
            ? throw new InvalidOperationException("the services have a BusinessClient already; add further ones by AddKeyedSingleton")
            : services.AddSingleton(provider => Create(WithClock(options(provider), provider), site, root(provider)));
    }

    private static VaultOptions WithClock(VaultOptions options, IServiceProvider provider) =>
        options.TimeProvider == TimeProvider.System && provider.GetService<TimeProvider>() is { } time
            ? options with
            {
                TimeProvider = time,
            }
            : options;

    private static BusinessClient Create(VaultOptions options, BusinessSite site, byte[] root)
    {
        try
        {
            return new BusinessClient(root, options, site);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(root);
        }
    }
}
