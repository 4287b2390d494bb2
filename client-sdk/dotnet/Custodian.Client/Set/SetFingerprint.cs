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
        LengthPrefixed content = FollowedSet.Encode(set.Draft);
        if (login is not null)
        {
            Add(content, set, login);
        }

        return FingerprintText.Of(content);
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
