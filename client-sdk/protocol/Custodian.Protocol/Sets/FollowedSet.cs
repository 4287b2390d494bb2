using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Custodian.Protocol.Sets;

/// <summary>A node's answer to the question which set its operator has installed (sets.md section 1). Pure.</summary>
internal static class FollowedSet
{
    internal const string Path = "/setz";
    internal const string Parameter = "set_id";

    /// <summary>The node's files lack the set or differ about it, or the node does not serve it.</summary>
    internal const string Other = "other";

    /// <summary>The node has no file with a set.</summary>
    internal const string None = "none";

    internal static string Answer(string asked, IEnumerable<SetId> served, ImmutableArray<SetDraft> installed)
    {
        if (installed.IsEmpty)
        {
            return None;
        }

        string[] digests = [.. installed.Where(set => set.Id?.Value == asked).Select(DigestOf).Distinct()];
        return digests is [var only] && served.Any(set => set.Value == asked) ? only : Other;
    }

    /// <summary>It has all 256 bits, because a publisher who writes two sets could make their fingerprints collide.</summary>
    internal static string DigestOf(SetDraft set) => Convert.ToHexStringLower(Encode(set).Sha256());

    /// <summary>
    /// All that a client uses of a set. A fingerprint begins with it. So a field that a later version adds goes to the end, and only where
    /// it is set.
    /// </summary>
    internal static LengthPrefixed Encode(SetDraft set)
    {
        LengthPrefixed content = new("custodian/v1 fingerprint");
        content.Lp(set.Id!.Value.Value).U32((uint)set.Threshold!).U32((uint)set.LowestThreshold!).U32((uint)set.Nodes.Length);
        foreach (NodeDraft node in set.Nodes)
        {
            content.Lp(node.Id!.Value.Value).Lp(Encoding.UTF8.GetBytes(node.Region!)).Lp(Encoding.UTF8.GetBytes(node.Operator!));
            content.Lp(node.CanonicalAddress!).U8(node.Retired ? (byte)1 : (byte)0).U32((uint)node.Pins.Length);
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

        return content;
    }
}
