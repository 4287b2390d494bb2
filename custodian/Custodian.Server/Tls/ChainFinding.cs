using System.Security.Cryptography.X509Certificates;
using Custodian.Protocol.Sets;

namespace Custodian.Server.Tls;

/// <summary>A certificate file whose chain ends before a root. A browser may fetch the missing intermediate, but other clients do not.</summary>
/// <param name="IsSure">False if the missing issuer may be a private root, which belongs with the clients.</param>
internal sealed record ChainFinding(string Found, bool IsSure)
{
    /// <param name="own">How the set files describe this server, if they do.</param>
    /// <returns>Null if the chain is whole, if clients check only pins, or if the files cannot be loaded.</returns>
    internal static ChainFinding? Of(TlsSettings tls, NodeDraft? own)
    {
        if (own is { Pins.IsEmpty: false, Authorities.IsEmpty: true } || ServerCertificate.TryLoad(tls) is not { } file)
        {
            return null;
        }

        using X509Store system = new(StoreName.Root, StoreLocation.LocalMachine, OpenFlags.ReadOnly);
        X509Certificate2[] sent = [file.Certificate, .. file.Intermediates];
        IEnumerable<X509Certificate2> roots = own is { Authorities.IsEmpty: false } ? own.Authorities : system.Certificates;

        // X509Chain would also use the intermediates that this machine has cached. So this follows the issuers' names.
        HashSet<string> issuers = [file.Certificate.Issuer];
        string last = file.Certificate.Issuer;
        while (sent.FirstOrDefault(next => next.Subject == last && issuers.Add(next.Issuer)) is { } issuer)
        {
            last = issuer.Issuer;
        }

        if (sent.Any(one => one.Subject == last) || roots.Any(root => issuers.Contains(root.Subject)))
        {
            return null;
        }

        // A public authority says where its intermediate can be fetched.
        bool isSure =
            own is not null || (sent.Length == 1 && file.Certificate.Extensions.OfType<X509AuthorityInformationAccessExtension>().Any());
        return new ChainFinding(
            $"{tls.Files[0]} lacks the certificate of the issuer {SafeText.Quote(last)}; unless clients trust that as a root, add this intermediate, or they refuse the server",
            isSure
        );
    }
}
