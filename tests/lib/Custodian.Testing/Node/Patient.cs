using System.Globalization;
using Custodian.Server.Tokens;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Data.Sqlite;

namespace Custodian.Node.Tests;

/// <summary>
/// Sets the time-outs that run on the real clock to <see cref="Patience.Limit"/>, so that none ends on a busy machine. Time-outs that run
/// on a <see cref="TestClock"/> keep their defaults.
/// </summary>
internal static class Patient
{
    private static readonly string Seconds = Patience.Limit.TotalSeconds.ToString(CultureInfo.InvariantCulture);

    /// <summary>The settings of a node's web server, as <c>name=value</c>.</summary>
    internal static IEnumerable<string> Settings =>
        from limit in (string[])["handshake", "headers", "keep_alive", "ping_answer"]
        select $"limits:{limit}_s={Seconds}";

    internal static DatabaseOptions Store(string path) => NodeDatabase.Options(path) with { BusyTimeout = Patience.Limit };

    /// <summary>Opens a connection to a database, as another program would.</summary>
    internal static SqliteConnection Connect(string path)
    {
        var connection = new SqliteConnection($"Data Source={path};Pooling=False;Default Timeout={Seconds}");
        connection.Open();
        return connection;
    }

    internal static IssuerSettings Issuer(IssuerSettings issuer) => issuer with { DocumentWait = Patience.Limit };

    /// <summary>For a web server that has no <see cref="Settings"/>. It must be called before the endpoints are added.</summary>
    internal static void Kestrel(KestrelServerOptions kestrel)
    {
        kestrel.ConfigureHttpsDefaults(https => https.HandshakeTimeout = Patience.Limit);
        kestrel.Limits.RequestHeadersTimeout = Patience.Limit;
        kestrel.Limits.KeepAliveTimeout = Patience.Limit;
        kestrel.Limits.MinRequestBodyDataRate = null;
        kestrel.Limits.MinResponseDataRate = null;
    }

    internal static HttpClient Http(HttpMessageHandler handler) => new(handler) { Timeout = Patience.Limit };
}
