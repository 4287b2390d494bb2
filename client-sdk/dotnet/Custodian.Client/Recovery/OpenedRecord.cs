using System.Security.Cryptography;

namespace Custodian.Client.Recovery;

/// <summary>
/// A record that the secret opened, with the content of its envelope. Dispose zeroes the content; the attempt is disposed later, by the
/// step that resets the nodes' attempt counters.
/// </summary>
internal sealed class OpenedRecord : IDisposable
{
    /// <param name="attempt">The attempt that found the record's recovery key.</param>
    internal OpenedRecord(RecoveryAttempt attempt)
    {
        Attempt = attempt;
        ReadOnlySpan<byte> envelope = attempt.Answers.First(a => a.IsGood).Envelope.Span;
        Payload = EnvelopePayload.TryOpen(attempt.Keys!, attempt.Header, envelope, out EnvelopePayload? payload) ? payload : null;
    }

    internal RecoveryAttempt Attempt { get; }

    internal Header Header => Attempt.Header;

    /// <summary>The envelope's content; null if it cannot be read, because the record was made wrongly or by a later version.</summary>
    internal EnvelopePayload? Payload { get; }

    /// <summary>Whether this record and the other record hold the same private key. False if either envelope cannot be read.</summary>
    internal bool HasKeyOf(OpenedRecord other) => other.Payload is not null && HoldsKeyOf(other.Payload);

    /// <summary>Whether this record holds the same private key as the given envelope.</summary>
    internal bool HoldsKeyOf(EnvelopePayload other) =>
        Payload is not null && CryptographicOperations.FixedTimeEquals(Payload.Secret, other.Secret);

    public void Dispose() => Payload?.Dispose();
}
