using System.Net;

namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>Where nginx serves one origin, and with which certificate.</summary>
/// <param name="Origin">The address as browsers send it.</param>
/// <param name="Listen">The one address of nginx; null for all addresses of its machine.</param>
internal sealed record WebHost(string Origin, IPEndPoint? Listen, string Certificate, string Key)
{
    /// <summary>A host with the certificate that certbot gets for it.</summary>
    internal static WebHost WithCertbot(string origin, IPEndPoint? listen)
    {
        string folder = $"/etc/letsencrypt/live/{new Uri(origin).Host}";
        return new WebHost(origin, listen, $"{folder}/fullchain.pem", $"{folder}/privkey.pem");
    }

    /// <summary>This host with the certificate that the section names, if it names one.</summary>
    internal WebHost WithTlsOf(Section section) =>
        this with
        {
            Certificate = ReadTlsFile(section, "tls_certificate", "tls_key") ?? Certificate,
            Key = ReadTlsFile(section, "tls_key", "tls_certificate") ?? Key,
        };

    /// <summary>Another origin on the same machine. It has this certificate if only its port differs.</summary>
    internal WebHost Beside(string origin)
    {
        (Uri own, Uri other) = (new Uri(Origin), new Uri(origin));
        IPEndPoint? listen = Listen is null || other.Port == own.Port ? Listen : new IPEndPoint(Listen.Address, other.Port);
        return other.Host == own.Host ? this with { Origin = origin, Listen = listen } : WithCertbot(origin, listen);
    }

    private static string? ReadTlsFile(Section app, string field, string other) =>
        app.Text(field, $"a file {ServerBlock.PathForm}", name => ServerBlock.Takes(app.PathOf(name))) is { } file ? app.PathOf(file)
        : app.Json.ContainsKey(other) ? throw app.Wrong(field, $"there, because {other} is")
        : null;
}
