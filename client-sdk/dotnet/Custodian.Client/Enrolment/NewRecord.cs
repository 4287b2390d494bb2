using System.Security.Cryptography;

namespace Custodian.Client.Enrolment;

/// <summary>
/// A new record on the client (protocol.md sections 4, 7, 8 and 9): key shares, derived keys, envelope and header. It does not keep the
/// recovery key. Dispose zeroes the shares and keys.
/// </summary>
internal sealed class NewRecord : IDisposable
{
    private readonly byte[] _shares;

    private NewRecord(Header header, byte[] envelope, RecordKeys keys, byte[] shares) =>
        (Header, Envelope, Keys, _shares) = (header, envelope, keys, shares);

    internal Header Header { get; }

    internal byte[] Envelope { get; }

    internal RecordKeys Keys { get; }

    /// <summary>
    /// Makes a record under a new, random recovery key. It decrypts the envelope once as a test, because the record may replace the only
    /// other copy of the user's key.
    /// </summary>
    /// <param name="plan">The content of the header, without what follows from the new keys and the envelope.</param>
    /// <param name="payload">The content of the envelope, serialised.</param>
    /// <exception cref="InvalidOperationException">The record does not open.</exception>
    internal static NewRecord Create(HeaderFields plan, ReadOnlySpan<byte> payload)
    {
        using SecretBytes recoveryKey = SecretBytes.Allocate(RecordKeys.RecoveryKeySize);
        RandomNumberGenerator.Fill(recoveryKey.Span);
        return Create(plan, payload, recoveryKey.Span);
    }

    /// <summary>Makes a record under a recovery key that the caller supplies, as a recovery sheet needs.</summary>
    internal static NewRecord Create(HeaderFields plan, ReadOnlySpan<byte> payload, ReadOnlySpan<byte> recoveryKey)
    {
        RecordKeys? keys = null;
        byte[] shares = Pinned.Bytes(plan.Participants.Length * Limits.ShareSize);
        try
        {
            Shamir.Split(recoveryKey, plan.Threshold, Indexes(plan), shares);
            keys = RecordKeys.Derive(recoveryKey, plan.RecordId);
            byte[] nonce = RandomNumberGenerator.GetBytes(Limits.EnvelopeNonceSize);
            byte[] envelope = Cryptography.Envelope.Seal(keys.EnvelopeKey, nonce, payload, plan.AccountId, plan.RecordId, plan.Generation);
            var header = Header.Create(
                plan with
                {
                    Commitment = keys.Commitment.ToArray(),
                    OwnerPublicKey = keys.Owner.PublicKey.ToArray(),
                    ConfirmPublicKey = keys.Confirm.PublicKey.ToArray(),
                    EnvelopeDigest = Cryptography.Envelope.Digest(envelope),
                }
            );
            ThrowIfDamaged(keys, header, envelope);
            return new NewRecord(header, envelope, keys, shares);
        }
        catch
        {
            keys?.Dispose();
            CryptographicOperations.ZeroMemory(shares);
            throw;
        }
    }

    /// <summary>A node's key share, XORed with its mask. Unmasking it needs both the node's key and the user's secret.</summary>
    internal byte[] MaskedShare(PreparedNode node)
    {
        int place = Header.Participants.Select(p => p.Node).ToList().IndexOf(node.Node);
        byte[] masked = new byte[Limits.ShareSize];
        ReadOnlySpan<byte> share = _shares.AsSpan(place * Limits.ShareSize, Limits.ShareSize);
        for (int i = 0; i < masked.Length; i++)
        {
            masked[i] = (byte)(share[i] ^ node.Mask.Span[i]);
        }

        return masked;
    }

    public void Dispose()
    {
        CryptographicOperations.ZeroMemory(_shares);
        Keys.Dispose();
    }

    private static void ThrowIfDamaged(RecordKeys keys, Header header, byte[] envelope)
    {
        if (!EnvelopePayload.TryOpen(keys, header, envelope, out EnvelopePayload? opened))
        {
            throw new InvalidOperationException("the new record does not open, so nothing was stored");
        }

        opened.Dispose();
    }

    private static byte[] Indexes(HeaderFields plan) => [.. plan.Participants.Select(p => p.Index)];
}
