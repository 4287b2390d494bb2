using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Custodian.Client.Set;

/// <summary>
/// A short name for all that a client uses of a set and its login, to be read to somebody or typed from paper. Blanks, line ends and the
/// order of fields in the files do not count.
/// </summary>
internal static class SetFingerprint
{
    private const int Length = 20;
    private const int GroupLength = 4;
    private const int BitsPerCharacter = 5;

    // Crockford's base 32: it has no I, L, O and U, so that a misread character has one meaning.
    private const string Alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

    /// <summary>The fingerprint, in groups of four characters with hyphens between them.</summary>
    internal static string Of(CustodianSet set, CustodianLogin? login)
    {
        LengthPrefixed content = new("custodian/v1 fingerprint");
        Add(content, set);
        if (login is not null)
        {
            Add(content, set, login);
        }

        IEnumerable<char[]> groups = Characters(content.Sha256()).Chunk(GroupLength);
        return string.Join('-', groups.Select(group => new string(group)));
    }

    /// <summary>Whether a person has typed this fingerprint. Case, blanks and hyphens do not count; O is 0, I and L are 1.</summary>
    internal static bool Matches(string fingerprint, string typed) => Plain(fingerprint) == Plain(typed);

    // A field that a later version adds goes to the end, and only where it is set: the fingerprints of today's files must stay.
    private static void Add(LengthPrefixed content, CustodianSet set)
    {
        content.Lp(set.Id.Value).U32((uint)set.Threshold).U32((uint)set.MinThreshold).U32((uint)set.Nodes.Length);
        foreach (CustodianNode node in set.Nodes)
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
        foreach (CustodianNode node in set.Nodes)
        {
            NodeLogin parameters = login.Nodes[node.Id];
            content.Lp(parameters.Audience).Lp(parameters.Resource ?? "").Lp(parameters.Scope);
        }
    }

    private static IEnumerable<char> Characters(byte[] hash) =>
        from character in Enumerable.Range(0, Length)
        let value = Enumerable
            .Range(character * BitsPerCharacter, BitsPerCharacter)
            .Aggregate(0, (bits, i) => (bits << 1) | ((hash[i / 8] >> (7 - (i % 8))) & 1))
        select Alphabet[value];

    private static string Plain(string text) =>
        string.Concat(
            from character in text
            where character != '-' && !char.IsWhiteSpace(character)
            select char.ToUpperInvariant(character) switch
            {
                'O' => '0',
                'I' or 'L' => '1',
                var other => other,
            }
        );
}
