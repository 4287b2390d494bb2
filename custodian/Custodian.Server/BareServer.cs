using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;

namespace Custodian.Server;

/// <summary>A web server without settings, log and pages: the base of the service's server and of the one for metrics.</summary>
internal static class BareServer
{
    /// <summary>A builder without settings and without a log.</summary>
    internal static WebApplicationBuilder CreateBuilder()
    {
        // The builder watches its content root for settings files, with all folders in it. The working directory may be the root of the
        // disk.
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder(
            new WebApplicationOptions { Args = [], ContentRootPath = AppContext.BaseDirectory }
        );
        builder.Configuration.Sources.Clear();
        builder.Logging.ClearProviders();
        return builder;
    }

    /// <summary>Starts to take connections.</summary>
    /// <param name="cancellation">Gives up the start.</param>
    /// <param name="setting">The setting that has the address, for messages.</param>
    /// <exception cref="OperatorException">The server cannot listen there.</exception>
    internal static async Task ListenAsync(WebApplication app, IPEndPoint listen, CancellationToken cancellation, string setting = "listen")
    {
        try
        {
            await app.StartAsync(cancellation);
        }
        catch (IOException taken) when (taken.InnerException is AddressInUseException)
        {
            throw new OperatorException(
                $"another process listens at {listen}; name another address as '{setting}', or stop it",
                inner: taken
            );
        }
        catch (SocketException failure)
        {
            throw new OperatorException($"listening at {listen} is not possible: {failure.Message}; check '{setting}'", inner: failure);
        }
    }

    /// <summary>The address that it listens on. Where the configuration says port 0, this has the port that was taken.</summary>
    internal static string AddressOf(WebApplication app) => app.Urls.Single();
}
