using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Encodings.Web;
using System.Text.Json;
using Custodian.Server.Tls;

namespace Custodian.Node.Commands;

/// <summary>
/// <c>custodian card</c>: prints the node's entry for a set file. <c>custody set make</c> makes a set file from such entries.
/// </summary>
internal static class CardCommand
{
    /// <param name="Sets">The sets that the node serves.</param>
    /// <param name="Node">The entry, as a set file has it.</param>
    /// <param name="Ca">PEM certificates for the entry's <c>ca_file</c>.</param>
    private sealed record Card(IReadOnlyList<string> Sets, Entry Node, string? Ca);

    private sealed record Entry(string NodeId, string Region, string Operator, string Address, IReadOnlyList<string>? SpkiSha256);

    /// <summary>For people: indented, and without escapes for the plus signs of base64.</summary>
    private static readonly JsonSerializerOptions Readable = new(Terminal.Json)
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    internal static Command Build()
    {
        var common = new CommonOptions();
        var region = new Option<string>("--region") { Description = "the region of the node, such as eu-west", Required = true };
        var name = new Option<string>("--operator")
        {
            Description = "the operator of the node; use the same name on all your nodes",
            Required = true,
        };
        var address = new Option<string?>("--address")
        {
            Description =
                "https://host:port where clients reach the node (default: the certificate's only host name, and the port of 'listen')",
        };
        var ca = new Option<string?>("--ca")
        {
            Description = "a PEM file with the root of the node's certificates; clients then trust that root instead of a single key",
        };
        var noPin = new Option<bool>("--no-pin")
        {
            Description =
                "let clients trust every certificate under a root of their system; for certificates that get a new key when they are renewed",
        };
        return common.Build(
            "card",
            """
            Prints this node's card, which is its entry for the set file, as JSON. It holds nothing secret. Send it to the person who makes the set file.
            By default clients pin the key of the present certificate, so keep that key when you renew the certificate, and name the pin in tls:pins.
            """,
            [region, name, address, ca, noPin],
            (parsed, configuration, _) =>
            {
                var certificate = ServerCertificate.Load(configuration.Tls);
                string? roots = parsed.GetValue(ca) is { } file ? RootsOf(file, certificate) : null;
                var entry = new Entry(
                    configuration.NodeId.Value,
                    parsed.GetValue(region)!,
                    parsed.GetValue(name)!,
                    AddressOf(parsed.GetValue(address), configuration, certificate.Certificate),
                    roots is null && !parsed.GetValue(noPin) ? [certificate.Pin] : null
                );
                var card = new Card([.. configuration.Sets.Select(s => s.Value)], entry, roots);
                Console.Out.WriteLine(JsonSerializer.Serialize(card, Readable));
                if (entry.SpkiSha256 is not null && !configuration.Tls.Pins.Contains(certificate.Pin))
                {
                    Terminal.Note(
                        "clients with this card refuse a certificate with another key; keep the key at each renewal, and add "
                            + $"\"pins\": [\"{certificate.Pin}\"] to 'tls' in the node's settings, so that the node takes no other"
                    );
                }

                return Task.FromResult(ExitCode.Done);
            },
            sectionsWithFiles: ["tls"]
        );
    }

    /// <exception cref="OperatorException">There is no address, or the certificate is for another host.</exception>
    private static string AddressOf(string? given, NodeConfiguration configuration, X509Certificate2 certificate)
    {
        if (given is not null)
        {
            return !Uri.TryCreate(given, UriKind.Absolute, out Uri? address) || address.Scheme != Uri.UriSchemeHttps
                    ? throw new OperatorException($"--address is '{given}'; it should be https://host:port")
                : certificate.MatchesHostname(address.Host) ? given
                : throw new OperatorException($"the node's certificate is not for {address.Host}, so clients would refuse it");
        }

        string[] hosts =
        [
            .. certificate.Extensions.OfType<X509SubjectAlternativeNameExtension>().SelectMany(names => names.EnumerateDnsNames()),
        ];
        return hosts is [var host] && !host.StartsWith('*') && configuration.Listen.Port != 0
            ? $"https://{host}:{configuration.Listen.Port}"
            : throw new OperatorException("the certificate and 'listen' do not give a single address; add --address https://host:port");
    }

    /// <exception cref="OperatorException">The file has no such root.</exception>
    private static string RootsOf(string file, ServerCertificate own)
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

        using X509Chain chain = new();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.AddRange(roots);
        chain.ChainPolicy.ExtraStore.AddRange(own.Intermediates);
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.DisableCertificateDownloads = true;
        return chain.Build(own.Certificate)
            ? string.Join('\n', roots.Select(root => root.ExportCertificatePem())) + "\n"
            : throw new OperatorException(
                $"the node's certificate does not lead to {file}: {chain.ChainStatus[0].StatusInformation.TrimEnd('.', '\n')}"
            );
    }
}
