using System.Diagnostics.Metrics;
using Custodian.Server.Health;
using Custodian.Server.Tls;
using Custodian.Server.Tokens;

namespace Custodian.Server.Metrics;

/// <summary>Measures what any server needs to go on serving: its readiness, its certificate and the keys of its issuers.</summary>
internal static class ServerMetrics
{
    /// <summary>Adds the gauges to the service's meter. The server must have been built by <see cref="Host.WebServer"/>.</summary>
    internal static void Measure(IServiceProvider services)
    {
        Meter meter = services.GetRequiredService<IMeterFactory>().Create(services.GetRequiredService<ServiceProfile>().MeterName);
        Readiness readiness = services.GetRequiredService<Readiness>();
        CertificateWatch certificate = services.GetRequiredService<CertificateWatch>();
        TokenAccess access = services.GetRequiredService<TokenAccess>();
        meter.CreateObservableGauge(
            "custodian.ready",
            () => readiness.Current.IsReady ? 1 : 0,
            null,
            "1 if the server is ready for calls, else 0."
        );
        meter.CreateObservableGauge(
            "custodian.build.info",
            () => new Measurement<int>(1, new KeyValuePair<string, object?>("version", ServerVersion.Text)),
            "{build}",
            "Always 1. Its label has the version of the running program. Labels: version."
        );
        meter.CreateObservableGauge(
            "custodian.certificate.left",
            () => certificate.Left.TotalDays,
            "d",
            "Days until the TLS certificate ends; negative after that."
        );
        meter.CreateObservableGauge(
            "custodian.certificate.refused",
            () => certificate.IsRefused ? 1 : 0,
            null,
            "1 while the certificate in the files cannot be used or has a key that tls:pins does not list, else 0."
        );
        meter.CreateObservableGauge(
            "custodian.issuer.keys",
            () => access.Issuers.Select(issuer => Of(issuer, issuer.Keys.Current.Count)),
            "{key}",
            "Usable keys of an issuer. Without any, its tokens are rejected. Labels: issuer."
        );
        meter.CreateObservableGauge(
            "custodian.issuer.age",
            () => from issuer in access.Issuers let age = issuer.Keys.Age where age is not null select Of(issuer, age.Value.TotalSeconds),
            "s",
            "Time since an issuer's OpenID provider gave its keys. Labels: issuer."
        );
    }

    private static Measurement<T> Of<T>(TrustedIssuer issuer, T value)
        where T : struct => new(value, new KeyValuePair<string, object?>("issuer", issuer.Name));
}
