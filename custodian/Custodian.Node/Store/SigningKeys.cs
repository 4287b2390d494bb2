using System.Security.Cryptography;
using System.Text;

namespace Custodian.Node.Store;

/// <summary>The node's two Ed25519 keys, which follow from its row key. A private key exists only while it is used. Thread-safe.</summary>
internal sealed class SigningKeys(NodeId node, NodeSecrets secrets)
{
    private const string OfLog = "custodian/v1 log key";
    private const string OfWitness = "custodian/v1 witness key";

    /// <summary>The public half of the key for the node's own log, under the name of that log.</summary>
    internal NoteKey LogKey =>
        WithSeed(OfLog, seed => NoteKey.Create(LogOrigin.KeyName(node), NoteKeyType.Ed25519, NoteKey.PublicKeyOf(seed))!);

    /// <summary>The public half of the key that signs other servers' checkpoints.</summary>
    internal NoteKey WitnessKey =>
        WithSeed(OfWitness, seed => NoteKey.Create(LogOrigin.WitnessName(node), NoteKeyType.Cosignature, NoteKey.PublicKeyOf(seed))!);

    /// <summary>Signs the text of a checkpoint of the node's own log.</summary>
    internal NoteSignature SignCheckpoint(string text) => WithSeed(OfLog, seed => NoteKey.Sign(LogOrigin.KeyName(node), seed, text));

    /// <summary>Signs the text of another server's checkpoint. It must be durable before.</summary>
    internal NoteSignature Cosign(string text, long unixSeconds) =>
        WithSeed(OfWitness, seed => NoteKey.Cosign(LogOrigin.WitnessName(node), seed, text, unixSeconds));

    private T WithSeed<T>(string purpose, Func<byte[], T> use)
    {
        byte[] seed = Pinned.Bytes(NodeSecrets.KeySize);
        HKDF.DeriveKey(HashAlgorithmName.SHA256, secrets.RowKey, seed, salt: [], Encoding.ASCII.GetBytes(purpose));
        try
        {
            return use(seed);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(seed);
        }
    }
}
