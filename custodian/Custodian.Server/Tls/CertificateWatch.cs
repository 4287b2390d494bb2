using System.Net.Security;
using Custodian.Server.Files;

namespace Custodian.Server.Tls;

/// <summary>
/// Looks at the files of the node's certificate ten seconds after the last look, so that new connections get a renewed one without a
/// restart. Thread-safe.
/// </summary>
internal sealed class CertificateWatch : IDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    /// <summary>
    /// If a certificate ends this soon, the log warns of it. A timer that renews certificates would have renewed it long before.
    /// </summary>
    private static readonly TimeSpan Short = TimeSpan.FromDays(14);

    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    private readonly TlsSettings _tls;
    private readonly ReloadedFromFiles<ServerCertificate> _files;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly ITimer _timer;
    private volatile ServerCertificate _latest;
    private DateTimeOffset? _warned;
    private volatile SslStreamCertificateContext? _renewed;
    private volatile bool _isRefused;

    /// <param name="first">The certificate that the node started with.</param>
    /// <param name="time">Says when to look.</param>
    /// <param name="logger">Is told of renewals, of files that cannot be used, and once a day of a certificate that ends soon.</param>
    internal CertificateWatch(TlsSettings tls, ServerCertificate first, TimeProvider time, ILogger logger)
    {
        (_tls, _latest, _time, _logger) = (tls, first, time, logger);
        _files = new ReloadedFromFiles<ServerCertificate>(
            tls.Files,
            contents => Take(ServerCertificate.Parse(tls, contents)),
            first,
            Refuse
        );
        _isRefused = !tls.Allows(first);
        _timer = time.CreateTimer(_ => Look(), null, Interval, Timeout.InfiniteTimeSpan);
    }

    /// <summary>The certificate for new connections, with its chain; null as long as it is the one of the start.</summary>
    internal SslStreamCertificateContext? Renewed => _renewed;

    /// <summary>How long the certificate is still valid; negative after its end.</summary>
    internal TimeSpan Left => _latest.End - _time.GetUtcNow();

    /// <summary>Whether the files hold a certificate that cannot be used, or that clients would refuse for its key.</summary>
    internal bool IsRefused => _isRefused;

    /// <summary>Looks no more.</summary>
    public void Dispose() => _timer.Dispose();

    /// <summary>
    /// The timer starts again only after the look: if a read hangs, it holds one thread and not one more every ten seconds.
    /// </summary>
    private void Look()
    {
        _files.Read();
        WarnOfEnd();
        _timer.Change(Interval, Timeout.InfiniteTimeSpan);
    }

    private void WarnOfEnd()
    {
        DateTimeOffset now = _time.GetUtcNow();
        if (Left < Short && (_warned is not { } last || now - last >= Day))
        {
            _warned = now;
            TlsLog.CertificateEnds(_logger, _latest.End.UtcDateTime);
        }
    }

    private ServerCertificate Take(ServerCertificate found)
    {
        if (!_tls.Allows(found))
        {
            throw new UnlistedKeyException(found.Pin);
        }

        _isRefused = false;
        if (!found.IsSameAs(_latest))
        {
            _renewed = SslStreamCertificateContext.Create(found.Certificate, found.Intermediates);
            _latest = found;
            TlsLog.CertificateRenewed(_logger, found.End.UtcDateTime, found.Pin);
        }

        return found;
    }

    private void Refuse(Exception failure)
    {
        _isRefused = true;
        if (failure is UnlistedKeyException unlisted)
        {
            TlsLog.KeyUnlisted(_logger, _tls.Files[0], unlisted.Pin);
        }
        else
        {
            TlsLog.CertificateUnusable(_logger, _tls.Files[0], failure);
        }
    }

    /// <summary>Pinned clients would refuse the renewed certificate.</summary>
    private sealed class UnlistedKeyException(string pin) : Exception
    {
        internal string Pin => pin;
    }
}
