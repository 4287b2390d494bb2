using System.Collections.Immutable;
using System.Security.Authentication;
using System.Security.Cryptography;
using Custodian.Server.Settings;

namespace Custodian.Server.Tls;

/// <summary>How a node encrypts, and the certificate it serves with: a PEM chain and key, or a PFX file.</summary>
internal sealed record TlsSettings(string? CertificateFile, string? KeyFile, string? PfxFile, string? PfxPasswordFile)
{
    /// <summary>The versions of TLS that it takes.</summary>
    internal SslProtocols Versions { get; init; } = TlsRules.Versions;

    /// <summary>The pins that clients have of this node's certificates; none if they have none.</summary>
    internal ImmutableArray<string> Pins { get; init; } = [];

    /// <summary>The files that are named: certificate and key, or PFX and, if there is one, its password.</summary>
    internal ImmutableArray<string> Files => [.. new[] { CertificateFile, KeyFile, PfxFile, PfxPasswordFile }.OfType<string>()];

    /// <summary>Reads <c>tls:*</c>, and notes what does not fit together.</summary>
    /// <setting name="tls:certificate">A PEM file with the certificate and its intermediates.</setting>
    /// <setting name="tls:key">A PEM file with the certificate's key.</setting>
    /// <setting name="tls:pfx">Certificate and key as one PFX file, in place of the two PEM files.</setting>
    /// <setting name="tls:pfx_password_file">A file with the password of the PFX file.</setting>
    /// <setting name="tls:minimum">The lowest version of TLS.</setting>
    /// <setting name="tls:pins">The <see href="docs/operators/appendix/sets.md#pins">pins</see> that clients have for this server.
    /// The server does not use a renewed certificate that they would refuse.</setting>
    internal static TlsSettings Read(SettingsReader settings)
    {
        var tls = new TlsSettings(
            settings.OptionalFile("tls:certificate"),
            settings.OptionalFile("tls:key"),
            settings.OptionalFile("tls:pfx"),
            settings.OptionalFile("tls:pfx_password_file")
        )
        {
            Versions = settings.Choice("tls:minimum", "1.2", "1.3") == "1.3" ? SslProtocols.Tls13 : TlsRules.Versions,
            Pins = [.. settings.Values("tls:pins").Select(item => ReadPin(settings, item))],
        };
        bool pem = settings.Optional("tls:certificate") is not null || settings.Optional("tls:key") is not null;
        bool pfx = settings.Optional("tls:pfx") is not null;
        if (pem == pfx)
        {
            settings.Mistake("tls", "name either 'certificate' and 'key' (PEM files) or 'pfx'");
        }
        else if (pem && (settings.Optional("tls:certificate") is null || settings.Optional("tls:key") is null))
        {
            settings.Mistake("tls", "'certificate' and 'key' belong together");
        }

        return tls;
    }

    /// <summary>Whether clients with the pins take this certificate.</summary>
    internal bool Allows(ServerCertificate certificate) => Pins.IsEmpty || Pins.Contains(certificate.Pin);

    private static string ReadPin(SettingsReader settings, string item)
    {
        string text = settings.Required(item, "a pin");
        Span<byte> digest = stackalloc byte[SHA256.HashSizeInBytes];
        if (text.Length > 0 && !(Convert.TryFromBase64String(text, digest, out int length) && length == digest.Length))
        {
            settings.Mistake(item, $"is '{text}'; a pin as in spki_sha256 of the set file: 44 characters of base64");
        }

        // Pins are compared as texts, and this one may have been typed with blanks.
        return Convert.ToBase64String(digest);
    }
}
