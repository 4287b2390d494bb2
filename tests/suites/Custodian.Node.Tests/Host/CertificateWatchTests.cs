using System.Diagnostics;
using System.Security.Cryptography.X509Certificates;
using Custodian.Server;
using Custodian.Server.Tls;
using static Custodian.Testing.OwnCertificate;

namespace Custodian.Node.Tests.Host;

public sealed class CertificateWatchTests : IDisposable
{
    private const string Password = "a password";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    private readonly SecretVolume _volume = new();
    private readonly TestClock _clock = new();
    private readonly TestLog _log = new();

    [Fact]
    public void Renewed_LinkInThePathExchanged_IsTheNewCertificateAfterTenSeconds()
    {
        using X509Certificate2 first = Make("first"),
            second = Make("second");
        RenewPem(first.ExportCertificatePem(), KeyOf(first));
        using CertificateWatch watch = Open(new TlsSettings(_volume.PathOf("tls.crt"), _volume.PathOf("tls.key"), null, null));
        RenewPem(second.ExportCertificatePem(), KeyOf(second));
        Assert.Null(watch.Renewed);

        Pass();

        Assert.Equal(second.Thumbprint, watch.Renewed?.TargetCertificate.Thumbprint);
        Assert.True(watch.Renewed!.TargetCertificate.HasPrivateKey);
    }

    [Theory]
    [InlineData(true, "certificate and key do not belong together")]
    [InlineData(false, "the key's file has no private key in PEM form without a password")]
    public void Load_KeyOfAnotherKindOrEncrypted_SaysWhatIsWrong(bool isPlain, string why)
    {
        using X509Certificate2 certificate = Make("node");

        // Only the kind of the key matters, and a long one can take seconds to make.
        using var key = RSA.Create(1024);
        var encryption = new PbeParameters(PbeEncryptionAlgorithm.Aes256Cbc, HashAlgorithmName.SHA256, 1);
        RenewPem(
            certificate.ExportCertificatePem(),
            isPlain ? key.ExportPkcs8PrivateKeyPem() : key.ExportEncryptedPkcs8PrivateKeyPem(Password, encryption)
        );

        var failure = Assert.Throws<OperatorException>(() =>
            ServerCertificate.Load(new TlsSettings(_volume.PathOf("tls.crt"), _volume.PathOf("tls.key"), null, null))
        );

        Assert.EndsWith(why, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Renewed_PfxExchanged_IsTheNewCertificate()
    {
        using X509Certificate2 first = Make("first"),
            second = Make("second");
        string pfx = _volume.PathOf("tls.pfx");
        _volume.Renew(("password", Password + "\n"));
        File.WriteAllBytes(pfx, first.Export(X509ContentType.Pfx, Password));
        using CertificateWatch watch = Open(new TlsSettings(null, null, pfx, _volume.PathOf("password")));

        File.WriteAllBytes(pfx, second.Export(X509ContentType.Pfx, Password));
        Pass();

        Assert.Equal(second.Thumbprint, watch.Renewed?.TargetCertificate.Thumbprint);
    }

    [Fact]
    public void Renewed_CertificateComesBeforeItsKey_KeepsTheLastGoodOneUntilBothAreThereAndSaysSoOnce()
    {
        using X509Certificate2 first = Make("first"),
            second = Make("second"),
            third = Make("third");
        RenewPem(first.ExportCertificatePem(), KeyOf(first));
        using CertificateWatch watch = Open(new TlsSettings(_volume.PathOf("tls.crt"), _volume.PathOf("tls.key"), null, null));
        RenewPem(second.ExportCertificatePem(), KeyOf(second));
        Pass();

        RenewPem(third.ExportCertificatePem(), KeyOf(second));
        Pass();
        Pass();
        Assert.Equal(second.Thumbprint, watch.Renewed?.TargetCertificate.Thumbprint);
        Assert.Contains("the last good one stays in use", Assert.Single(_log.TakeWarnings()), StringComparison.Ordinal);

        RenewPem(third.ExportCertificatePem(), KeyOf(third));
        Pass();
        Assert.Equal(third.Thumbprint, watch.Renewed?.TargetCertificate.Thumbprint);
    }

    [Fact]
    public void Renewed_FilesAreTheSame_StaysNull()
    {
        using X509Certificate2 first = Make("first");
        RenewPem(first.ExportCertificatePem(), KeyOf(first));
        using CertificateWatch watch = Open(new TlsSettings(_volume.PathOf("tls.crt"), _volume.PathOf("tls.key"), null, null));

        RenewPem(first.ExportCertificatePem(), KeyOf(first));
        Pass();

        Assert.Null(watch.Renewed);
    }

    /// <summary>The file is a pipe to which nobody writes. So reading hangs, as on a network file system that does not answer.</summary>
    [Fact]
    public async Task Renewed_ReadHangs_LooksAgainOnlyOnceItIsOver()
    {
        using X509Certificate2 first = Make("first"),
            second = Make("second");
        string pfx = _volume.PathOf("tls.pfx");
        File.WriteAllBytes(pfx, first.Export(X509ContentType.Pfx));
        using CertificateWatch watch = Open(new TlsSettings(null, null, pfx, null));
        File.Delete(pfx);
        using (Process made = Process.Start("mkfifo", [pfx]))
        {
            await made.WaitForExitAsync();
        }

        Task look = Task.Run(Pass);

        // This returns as soon as the watch reads the file.
        await using (FileStream pipe = await Task.Run(() => new FileStream(pfx, FileMode.Open, FileAccess.Write, FileShare.ReadWrite)))
        {
            Assert.DoesNotContain(Interval, _clock.Waits);
            pipe.Write(second.Export(X509ContentType.Pfx));
        }

        await look;
        Assert.Equal(second.Thumbprint, watch.Renewed?.TargetCertificate.Thumbprint);
        Assert.Contains(Interval, _clock.Waits);
        File.Delete(pfx);
    }

    public void Dispose()
    {
        _volume.Dispose();
        Assert.Empty(_log.TakeWarnings());
        _log.Dispose();
    }

    [Fact]
    public void Look_CertificateEndsWithin14Days_IsWarnedOfOnceADay()
    {
        using X509Certificate2 first = Make("first");
        RenewPem(first.ExportCertificatePem(), KeyOf(first));
        using CertificateWatch watch = Open(new TlsSettings(_volume.PathOf("tls.crt"), _volume.PathOf("tls.key"), null, null));
        _clock.DateAhead = first.NotAfter.ToUniversalTime() - _clock.GetUtcNow() - TimeSpan.FromDays(15);
        Pass();
        Assert.Empty(_log.TakeWarnings());

        _clock.DateAhead += TimeSpan.FromDays(2);
        Pass();
        Pass();
        Assert.Contains("the TLS certificate ends at", Assert.Single(_log.TakeWarnings()), StringComparison.Ordinal);

        _clock.DateAhead += TimeSpan.FromDays(1);
        Pass();
        Assert.Single(_log.TakeWarnings());
        Assert.InRange(watch.Left, TimeSpan.FromDays(11), TimeSpan.FromDays(12));
    }

    /// <summary>certbot does this unless it runs with <c>--reuse-key</c>.</summary>
    [Fact]
    public void Renewed_KeyIsNotAmongThePins_KeepsTheFormerOneAndSaysSoUntilAListedOneComes()
    {
        using X509Certificate2 first = Make("first"),
            unlisted = Make("unlisted"),
            next = Make("next");
        RenewPem(first.ExportCertificatePem(), KeyOf(first));
        var tls = new TlsSettings(_volume.PathOf("tls.crt"), _volume.PathOf("tls.key"), null, null) { Pins = [PinOf(first), PinOf(next)] };
        using CertificateWatch watch = Open(tls);

        RenewPem(unlisted.ExportCertificatePem(), KeyOf(unlisted));
        Pass();
        Pass();
        Assert.Null(watch.Renewed);
        Assert.True(watch.IsRefused);
        Assert.Contains($"its SPKI pin is {PinOf(unlisted)}", Assert.Single(_log.TakeWarnings()), StringComparison.Ordinal);

        RenewPem(next.ExportCertificatePem(), KeyOf(next));
        Pass();
        Assert.Equal(next.Thumbprint, watch.Renewed?.TargetCertificate.Thumbprint);
        Assert.False(watch.IsRefused);
    }

    [Fact]
    public void Open_KeyIsNotAmongThePins_ServesAndSaysSo()
    {
        using X509Certificate2 first = Make("first");
        RenewPem(first.ExportCertificatePem(), KeyOf(first));
        var tls = new TlsSettings(_volume.PathOf("tls.crt"), _volume.PathOf("tls.key"), null, null)
        {
            Pins = [Convert.ToBase64String(new byte[32])],
        };

        using CertificateWatch watch = Open(tls);
        Assert.True(watch.IsRefused);
        Pass();

        Assert.Contains("is not listed in tls:pins", Assert.Single(_log.TakeWarnings()), StringComparison.Ordinal);
    }

    private static X509Certificate2 Make(string name) => OwnCertificate.Make(name, TimeSpan.FromDays(3650));

    private void RenewPem(string certificates, string key) => _volume.Renew(("tls.crt", certificates), ("tls.key", key));

    private CertificateWatch Open(TlsSettings tls) => new(tls, ServerCertificate.Load(tls), _clock, _log.CreateLogger("host"));

    private void Pass() => _clock.Advance(Interval);
}
