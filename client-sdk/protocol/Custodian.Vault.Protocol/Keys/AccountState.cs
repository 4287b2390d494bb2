using System.Text;

namespace Custodian.Vault.Protocol;

/// <summary>
/// Computes one hash over the content of an account, which the keyring contains. A device compares it with the vault's list. So the vault
/// can neither hide nor bring back a version or a grant.
/// </summary>
internal static class AccountState
{
    /// <summary>The line of one version of one item.</summary>
    internal static string Line(AttributeId itemId, uint version, ObjectHash manifest) => $"attribute {itemId} {version} {manifest}\n";

    /// <summary>The line of one grant. The line stays until the grant is withdrawn, even if the grant has expired.</summary>
    internal static string Line(GrantId grant, ObjectHash hash) => $"grant {grant} {hash}\n";

    /// <summary>SHA-256 over the lines in the order of their bytes.</summary>
    internal static ObjectHash Hash(IEnumerable<string> lines)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (string line in lines.Order(StringComparer.Ordinal))
        {
            hash.AppendData(Encoding.ASCII.GetBytes(line));
        }

        ObjectHash.TryRead(hash.GetHashAndReset(), out ObjectHash state);
        return state;
    }
}
