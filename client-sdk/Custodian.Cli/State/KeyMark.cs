using System.Security.Cryptography;
using Custodian.Cli.Secrets;

namespace Custodian.Cli.State;

/// <summary>
/// Four bytes that tell whether a file is the private key that the custodians keep. This device keeps them beside the owner key, which keys
/// them. They are enough for a question, and say nothing of the private key without the owner key.
/// </summary>
internal static class KeyMark
{
    private const int Size = 4;

    /// <summary>The mark of a private key, in hexadecimal digits.</summary>
    internal static string Of(SecretBytes ownerKey, SecretBytes privateKey)
    {
        using IncrementalHash hash = ownerKey.WithBytes(key => IncrementalHash.CreateHMAC(HashAlgorithmName.SHA256, key));
        hash.AppendData("custody-key-mark-v1"u8);
        return privateKey.WithBytes(key =>
        {
            hash.AppendData(key);
            return Convert.ToHexStringLower(hash.GetHashAndReset().AsSpan(0, Size));
        });
    }
}
