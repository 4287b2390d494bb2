using System.CommandLine;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using Custodian.Protocol.Sets;
using Custodian.Server.Tls;

namespace Custodian.Server.Host;

/// <summary>The options that say on a server's card where clients reach it, and which certificate they trust.</summary>
/// <param name="server">What help and messages call the server.</param>
internal sealed class CardOptions(string server)
{
    /// <param name="Pins">Null if clients pin no key.</param>
    /// <param name="Ca">PEM certificates; null for the roots of the client's system.</param>
    /// <param name="Advice">What the operator should know about this choice; null if nothing.</param>
    internal sealed record Reach(string Address, IReadOnlyList<string>? Pins, string? Ca, string? Advice)
    {
        /// <summary>Prints a card that has these values.</summary>
        internal void Print(object card)
        {
            Console.Out.WriteLine(JsonSerializer.Serialize(card, Terminal.Readable));
            if (Advice is not null)
            {
                Terminal.Note(Advice);
            }
        }
    }

    internal Option<string?> Address { get; } =
        new("--address")
        {
            Description =
                $"https://host:port where clients reach the {server} (default: the certificate's only host name, and the port of 'listen')",
        };

    internal Option<string?> Ca { get; } =
        new("--ca")
        {
            Description = $"a PEM file with the root of the {server}'s certificates; clients then trust that root instead of a single key",
        };

    internal Option<bool> Pin { get; } =
        new("--pin") { Description = "let clients pin the key of the present certificate; keep that key at each renewal" };

    internal IEnumerable<Option> All => [Address, Ca, Pin];

    /// <summary>The only host name of a certificate; null if it has none, several, or one with a wildcard.</summary>
    internal static string? HostOf(ServerCertificate certificate) =>
        certificate
            .Certificate.Extensions.OfType<X509SubjectAlternativeNameExtension>()
            .SelectMany(names => names.EnumerateDnsNames())
            .ToArray()
            is [var host]
        && !host.StartsWith('*')
            ? host
            : null;

    /// <summary>For a card of a deployment. It has a pin only on request, and its address has the form that a set file needs.</summary>
    /// <exception cref="OperatorException">Clients would refuse the address or the certificate.</exception>
    internal Reach Read(ParseResult parsed, ServerSettings settings)
    {
        var certificate = ServerCertificate.Load(settings.Tls);
        Reach reach = Read(parsed, settings, certificate, parsed.GetValue(Pin));
        var address = new Uri(reach.Address);
        if (!SetRules.IsAddress(address))
        {
            throw new OperatorException($"--address is '{reach.Address}'; it should be {SetRules.AddressForm}");
        }

        if (certificate.End < TimeProvider.System.GetUtcNow())
        {
            throw new OperatorException($"the certificate ended at {certificate.End:u}, so clients would refuse it");
        }

        string? distrust = reach is { Pins: null, Ca: null } ? FindDistrust(certificate, roots: null) : null;
        return reach with
        {
            Address = $"https://{address.Host}:{address.Port}",
            Advice = distrust is null
                ? reach.Advice
                : $"warning: this machine does not trust the certificate ({distrust}); if clients do not either, add --ca or --pin",
        };
    }

    /// <exception cref="OperatorException">Clients would refuse the address or the certificate.</exception>
    internal Reach Read(ParseResult parsed, ServerSettings settings, ServerCertificate certificate, bool pins)
    {
        string? roots = parsed.GetValue(Ca) is { } file ? RootsOf(file, certificate) : null;
        string? advice =
            pins && !settings.Tls.Pins.Contains(certificate.Pin)
                ? "clients with this card refuse a certificate with another key; keep the key at each renewal, and add "
                    + $"\"pins\": [\"{certificate.Pin}\"] to 'tls' in the {server}'s settings, so that the {server} takes no other"
                : null;
        return new Reach(AddressOf(parsed.GetValue(Address), settings, certificate), pins ? [certificate.Pin] : null, roots, advice);
    }

    private string AddressOf(string? given, ServerSettings settings, ServerCertificate certificate)
    {
        if (given is not null)
        {
            return !Uri.TryCreate(given, UriKind.Absolute, out Uri? address) || address.Scheme != Uri.UriSchemeHttps
                    ? throw new OperatorException($"--address is '{given}'; it should be https://host:port")
                : certificate.Certificate.MatchesHostname(address.IdnHost) ? given
                : throw new OperatorException($"the {server}'s certificate is not for {address.Host}, so clients would refuse it");
        }

        return HostOf(certificate) is { } host && settings.Listen.Port != 0
            ? $"https://{host}:{settings.Listen.Port}"
            : throw new OperatorException("the certificate and 'listen' do not give a single address; add --address https://host:port");
    }

    private string RootsOf(string file, ServerCertificate own)
    {
        X509Certificate2Collection roots = [];
        try
        {
            roots.ImportFromPemFile(file);
        }
        catch (CryptographicException)
        {
            throw new OperatorException($"{file} is no PEM file of certificates");
        }

        return FindDistrust(own, roots) is { } why
            ? throw new OperatorException($"the {server}'s certificate does not lead to {file}: {why}")
            : string.Join('\n', roots.Select(root => root.ExportCertificatePem())) + "\n";
    }

    /// <summary>Why a certificate does not lead to a root; null if it does.</summary>
    /// <param name="roots">Null for those of the system.</param>
    private static string? FindDistrust(ServerCertificate own, X509Certificate2Collection? roots)
    {
        using X509Chain chain = new();
        chain.ChainPolicy.TrustMode = roots is null ? X509ChainTrustMode.System : X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.AddRange(roots ?? []);
        chain.ChainPolicy.ExtraStore.AddRange(own.Intermediates);
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.DisableCertificateDownloads = true;
        return chain.Build(own.Certificate) ? null : chain.ChainStatus[0].StatusInformation.TrimEnd('.', '\n');
    }
}
