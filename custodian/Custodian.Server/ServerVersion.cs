using System.Net;
using System.Reflection;

namespace Custodian.Server;

/// <summary>The version of this program, as <c>--version</c> prints it.</summary>
internal static class ServerVersion
{
    /// <summary>The header of <c>/readyz</c> from which <c>status</c> learns the version of the running server.</summary>
    internal const string Header = "Custodian-Version";

    internal static string Text { get; } =
        typeof(ServerVersion).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion;

    /// <summary>Only callers on this machine get it, which includes a proxy here. So a scan does not find servers that lack an update.</summary>
    internal static void TellOwnMachine(HttpResponse response)
    {
        ConnectionInfo connection = response.HttpContext.Connection;
        if (connection.RemoteIpAddress is { } caller && (IPAddress.IsLoopback(caller) || caller.Equals(connection.LocalIpAddress)))
        {
            response.Headers[Header] = Text;
        }
    }
}
