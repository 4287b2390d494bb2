using System.Security.Cryptography;

namespace Custodian.Node.Store;

/// <summary>
/// The three keys of a node's database, 32 bytes each. The row key authenticates rows, the lookup key makes the names of accounts, and the
/// storage key encrypts headers and envelopes. The database has them sealed by the HSM. Here they are in pinned memory that <see
/// cref="Dispose"/> zeroes.
/// </summary>
internal sealed class NodeSecrets : IDisposable
{
    /// <summary>The length of each key in bytes.</summary>
    internal const int KeySize = 32;

    private const int KeyCount = 3;

    private readonly byte[] _keys;
    private bool _disposed;

    private NodeSecrets(byte[] keys) => _keys = keys;

    /// <summary>For the MACs of rows.</summary>
    internal ReadOnlySpan<byte> RowKey => Key(0);

    /// <summary>For the names of account rows.</summary>
    internal ReadOnlySpan<byte> LookupKey => Key(1);

    /// <summary>Encrypts headers and envelopes, and the addresses and webhooks of notices. No rotation changes it.</summary>
    internal ReadOnlySpan<byte> StorageKey => Key(2);

    /// <summary>Makes the secrets of a new node.</summary>
    internal static NodeSecrets Draw()
    {
        byte[] keys = Pinned.Bytes(KeySize * KeyCount);
        RandomNumberGenerator.Fill(keys);
        return new NodeSecrets(keys);
    }

    /// <summary>
    /// Takes ownership of the three keys, in the order <see cref="RowKey"/>, <see cref="LookupKey"/>, <see cref="StorageKey"/>.
    /// </summary>
    /// <param name="pinnedKeys">96 bytes of pinned memory, which this object zeroes. Nobody else may keep them.</param>
    /// <exception cref="StorageException">The length is wrong. The bytes are zeroed.</exception>
    internal static NodeSecrets Adopt(byte[] pinnedKeys)
    {
        if (pinnedKeys.Length == KeySize * KeyCount)
        {
            return new NodeSecrets(pinnedKeys);
        }

        CryptographicOperations.ZeroMemory(pinnedKeys);
        throw new StorageException(StorageFault.Unavailable, "the node's sealed secrets have a form that this program does not know");
    }

    /// <summary>Seals the secrets. Only this HSM can open them, and only for <paramref name="node"/>.</summary>
    /// <exception cref="HsmException">The HSM failed.</exception>
    internal ValueTask<byte[]> SealAsync(IHsm hsm, NodeId node)
    {
        ObjectDisposedException.ThrowIf(_disposed, this);
        return hsm.SealAsync(_keys, Context(node));
    }

    /// <summary>Opens secrets from <see cref="SealAsync"/>.</summary>
    /// <exception cref="HsmException">Class <see cref="HsmErrorClass.Data"/>: sealed by another HSM, for another node, or
    /// damaged.</exception>
    /// <exception cref="StorageException">The content is not three keys.</exception>
    internal static async ValueTask<NodeSecrets> OpenAsync(IHsm hsm, NodeId node, ReadOnlyMemory<byte> sealedSecrets) =>
        Adopt(await hsm.OpenAsync(sealedSecrets, Context(node)).ConfigureAwait(false));

    /// <summary>Has the HSM reseal the secrets under its newest key. They do not leave the HSM in the clear.</summary>
    /// <exception cref="HsmException">The HSM failed.</exception>
    internal static ValueTask<byte[]> ResealAsync(IHsm hsm, HsmAdmission admission, NodeId node, ReadOnlyMemory<byte> sealedSecrets) =>
        hsm.ResealAsync(admission, sealedSecrets, Context(node));

    public void Dispose()
    {
        _disposed = true;
        CryptographicOperations.ZeroMemory(_keys);
    }

    private static byte[] Context(NodeId node) => new LengthPrefixed().Lp("node-secrets").Lp(node.Value).ToArray();

    private ReadOnlySpan<byte> Key(int index)
    {
        ObjectDisposedException.ThrowIf(_disposed, this);
        return _keys.AsSpan(index * KeySize, KeySize);
    }
}
