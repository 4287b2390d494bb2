using Custodian.Server.Data;

namespace Custodian.Server.Replicas;

/// <summary>Adds a replica's heartbeat to a server.</summary>
internal static class ReplicaServices
{
    /// <summary>Registers <see cref="Presence"/> and <see cref="Leadership"/>. Call this before adding a loop that asks who leads.</summary>
    /// <param name="storeOf">Finds the server's database, and what its writer remembers of the replica's row.</param>
    internal static void AddPresence(this IServiceCollection services, Func<IServiceProvider, (DatabaseOptions, Membership)> storeOf)
    {
        services.AddLoop(provider =>
        {
            (DatabaseOptions options, Membership membership) = storeOf(provider);
            return ActivatorUtilities.CreateInstance<Presence>(provider, options, membership);
        });
        services.AddSingleton(provider => provider.GetRequiredService<Presence>().Leadership);
    }
}
