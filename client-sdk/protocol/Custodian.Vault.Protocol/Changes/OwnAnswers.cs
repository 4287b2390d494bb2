using System.Text;
using Custodian.Vault.Protocol.Wire;

namespace Custodian.Vault.Protocol;

/// <summary>The owner's copies of answers, which come beside a Change. A vault cannot read them.</summary>
internal static class OwnAnswers
{
    /// <summary>The longest one, in bytes.</summary>
    internal const int MaxBytes = 64 * 1024;

    /// <summary>The answers by the hashes of their grants.</summary>
    /// <exception cref="VaultFormatException">One is empty or too long, or is not the only one of a grant that the Change brings.</exception>
    internal static Dictionary<ObjectHash, string> Read(IEnumerable<OwnAnswer> answers, VaultChange change)
    {
        HashSet<ObjectHash> grants = [.. change.Grant.Select(item => item.Grant)];
        Dictionary<ObjectHash, string> read = [];
        foreach (OwnAnswer own in answers)
        {
            if (!ObjectHash.TryRead(own.Grant.Span, out ObjectHash grant) || !grants.Contains(grant) || !read.TryAdd(grant, own.Answer))
            {
                throw new VaultFormatException("answers", "at most one for each grant of the Change");
            }

            if (Encoding.UTF8.GetByteCount(own.Answer) is 0 or > MaxBytes)
            {
                throw new VaultFormatException("answers", $"1 to {MaxBytes} bytes each");
            }
        }

        return read;
    }
}
