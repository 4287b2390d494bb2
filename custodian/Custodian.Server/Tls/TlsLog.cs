namespace Custodian.Server.Tls;

internal static partial class TlsLog
{
    [LoggerMessage(11, LogLevel.Information, "new connections get the renewed certificate, valid until {End:u}; its SPKI pin is {Pin}")]
    internal static partial void CertificateRenewed(ILogger logger, DateTime end, string pin);

    [LoggerMessage(12, LogLevel.Error, "the renewed TLS certificate cannot be loaded from {Path}; the last good one stays in use")]
    internal static partial void CertificateUnusable(ILogger logger, string path, Exception error);

    [LoggerMessage(
        14,
        LogLevel.Error,
        "the key of the TLS certificate in {Path} is not listed in tls:pins, so pinned clients would refuse it; the certificate in use stays; "
            + "its SPKI pin is {Pin}"
    )]
    internal static partial void KeyUnlisted(ILogger logger, string path, string pin);

    [LoggerMessage(13, LogLevel.Warning, "the TLS certificate ends at {End:u}; renew it, or clients refuse this server after that")]
    internal static partial void CertificateEnds(ILogger logger, DateTime end);
}
