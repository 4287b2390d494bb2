using System.Security.Cryptography.X509Certificates;
using System.Text;
using Custodian.Protocol.Sets;

namespace Custodian.Client.Set;

/// <summary>
/// A short name for all that a client uses of a set and its login, to be read to somebody or typed from paper. Blanks, line ends and the
/// order of fields in the files do not count.
/// </summary>
internal static class SetFingerprint
{
    /// <summary>The fingerprint, in groups of four characters with hyphens between them.</summary>
    internal static string Of(CustodianSet set, CustodianLogin? login)
    {
        LengthPrefixed content = new("custodian/v1 fingerprint");
        Add(content, set);
        if (login is not null)
        {
            Add(content, set, login);
        }

        return FingerprintText.Of(content);
    }

    // A field that a later version adds goes to the end, and only where it is set: the fingerprints of today's files must stay.
    private static void Add(LengthPrefixed content, CustodianSet set)
    {
        content.Lp(set.Id.Value).U32((uint)set.Threshold).U32((uint)set.MinThreshold).U32((uint)set.Listed.Length);
        foreach (CustodianNode node in set.Listed)
        {
            content.Lp(node.Id.Value).Lp(Encoding.UTF8.GetBytes(node.Region)).Lp(Encoding.UTF8.GetBytes(node.Operator));
            content.Lp(node.Address.AbsoluteUri).U8(node.Retired ? (byte)1 : (byte)0).U32((uint)node.Pins.Length);
            foreach (string pin in node.Pins)
            {
                content.Lp(pin);
            }

            content.U32((uint)node.Authorities.Length);
            foreach (X509Certificate2 authority in node.Authorities)
            {
                content.Lp(authority.RawData);
            }
        }
    }

    private static void Add(LengthPrefixed content, CustodianSet set, CustodianLogin login)
    {
        content.Lp(login.Issuer).Lp(login.ClientId).Lp(login.SubjectClaim);
        foreach (CustodianNode node in set.Listed.Where(node => login.Nodes.ContainsKey(node.Id)))
        {
            NodeLogin parameters = login.Nodes[node.Id];
            content.Lp(parameters.Audience).Lp(parameters.Resource ?? "").Lp(parameters.Scope);
        }

        // The scope decides what the servers read in the ID token. The other fields decide nothing that a user must trust.
        if (login.Bound is { } bound)
        {
            content.Lp("bound").Lp(bound.Scope);
        }

        if (login.Continues is { } former)
        {
            content.Lp("continues").Lp(former.Issuer).Lp(former.SubjectClaim);
        }
    }
}
