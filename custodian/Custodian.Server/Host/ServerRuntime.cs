using Custodian.Server.Health;

namespace Custodian.Server.Host;

/// <summary>A node or a vault whose database is open. It tells <see cref="WebServer"/> what to serve.</summary>
/// <param name="opened">Everything that it has opened. Disposing the runtime closes it.</param>
internal abstract class ServerRuntime(ServerSettings settings, Readiness readiness, DisposalStack opened) : IAsyncDisposable
{
    internal ServerSettings Settings => settings;

    internal Readiness Readiness => readiness;

    /// <summary>When the database was made, in Unix milliseconds.</summary>
    internal abstract long CreatedMs { get; }

    /// <summary>Registers its store, its calls and its background work.</summary>
    internal abstract void AddTo(IServiceCollection services);

    /// <summary>Maps its calls, and adds its own metrics.</summary>
    internal abstract void Map(WebApplication app);

    /// <summary>Whether the server stopped because it lost something other than the database.</summary>
    internal virtual bool HasGivenUp(IServiceProvider services) => false;

    public ValueTask DisposeAsync() => opened.DisposeAsync();
}
