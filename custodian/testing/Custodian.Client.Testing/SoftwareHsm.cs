using System.Collections.Concurrent;
using System.Security.Cryptography;
using Custodian.Core.Requests;

namespace Custodian.Client.Testing;

/// <summary>Takes the place of a node's HSM. It protects nothing: a sealed part is the plain key and the masked share. Thread-safe.</summary>
internal sealed class SoftwareHsm
{
    private readonly ConcurrentDictionary<(AccountId, RecordId, ByteString SealedKey), byte[]> _prepared = [];

    internal static byte[] NewKey()
    {
        byte[] key = new byte[P256.WordSize];
        P256.ReduceToScalar(RandomNumberGenerator.GetBytes(48), key);
        return key;
    }

    /// <param name="key">A key, or a sealed part.</param>
    /// <param name="blinded">The x-coordinate of the client's blinded point.</param>
    internal static ByteString Evaluate(ReadOnlyMemory<byte> key, ByteString blinded)
    {
        byte[] result = new byte[P256.WordSize];
        P256.MultiplyX(key.Span[..P256.WordSize], blinded.Span, result);
        return ByteString.CopyFrom(result);
    }

    internal static ByteString MaskedShareOf(ReadOnlyMemory<byte> sealedPart) => ByteString.CopyFrom(sealedPart.Span[P256.WordSize..]);

    internal Protocol.Wire.PrepareResponse Prepare(AccountId account, RecordId record, ByteString blinded)
    {
        ByteString sealedKey = ByteString.CopyFrom(RandomNumberGenerator.GetBytes(32));
        byte[] key = _prepared[(account, record, sealedKey)] = NewKey();
        return new() { Evaluated = Evaluate(key, blinded), SealedKey = sealedKey };
    }

    /// <summary>Returns the record's sealed part. Refuses a key that was not prepared for this record.</summary>
    internal byte[] Seal(AccountId account, SealedDeposit call) =>
        _prepared.TryGetValue((account, call.Deposit.Header.RecordId, ByteString.CopyFrom(call.SealedKey.Span)), out byte[]? key)
            ? [.. key, .. call.Deposit.MaskedShare.Span]
            : throw new RefusedException(RefusalReason.SealedKeyRejected);
}
