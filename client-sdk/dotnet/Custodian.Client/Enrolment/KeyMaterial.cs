using System.Security.Cryptography;
using Custodian.Client.Retirement;

namespace Custodian.Client.Enrolment;

/// <summary>The key to enrol, copied to pinned memory, and the options that go with it. Zeroed on dispose.</summary>
internal sealed class KeyMaterial : IDisposable
{
    /// <summary>
    /// Space in the payload for former owner keys. An enrolment leaves it free, so that a later change of the record always fits.
    /// </summary>
    private const int FormerOwnersReserve = Limits.MaxFormerOwners * (2 + 2 + RecordId.Size + 2 + P256.WordSize);

    private readonly SecretBytes _key;

    private KeyMaterial(ReadOnlySpan<byte> key, EnrollOptions options)
    {
        _key = new SecretBytes(key);
        Options = options;
    }

    internal EnrollOptions Options { get; set; }

    /// <summary>Records that hold this key already: see <see cref="EnvelopePayload.SameKey"/>.</summary>
    internal ImmutableArray<RecordId> KeptIn { get; set; } = [];

    /// <summary>
    /// The records that the caller's recovery has opened. The caller has seen their keys and chosen the key to store, so the change may
    /// destroy them.
    /// </summary>
    internal ImmutableArray<RecordId> GivenUp { get; set; } = [];

    /// <summary>The kind of change that the options ask for.</summary>
    internal RetirementGoal Goal => Options.KeepFormerRecord ? RetirementGoal.ChangeKeepingFormer : RetirementGoal.Change;

    internal ReadOnlySpan<byte> Key => _key.Span;

    /// <summary>Copies the key and checks that a record can hold it.</summary>
    /// <exception cref="ArgumentException">
    /// The key is empty, the label or content type is not valid Unicode, or a number is out of range.
    /// </exception>
    /// <exception cref="KeyTooLargeException">The key is too large for a record.</exception>
    internal static KeyMaterial Copy(ReadOnlySpan<byte> key, EnrollOptions? options)
    {
        if (key.IsEmpty)
        {
            throw new ArgumentException("the key is empty: there is nothing to keep", nameof(key));
        }

        if (options?.MaxAttempts is { } attempts)
        {
            ArgumentOutOfRangeException.ThrowIfLessThan(attempts, Limits.MinAttempts, nameof(options.MaxAttempts));
            ArgumentOutOfRangeException.ThrowIfGreaterThan(attempts, Limits.MaxAttempts, nameof(options.MaxAttempts));
        }

        // A key that is far too large is refused before it is copied, so that no huge buffer is pinned.
        if (key.Length > Limits.MaxEnvelopeSize)
        {
            throw new KeyTooLargeException(key.Length - Limits.MaxPayloadSize + FormerOwnersReserve);
        }

        KeyMaterial material = new(key, options ?? new EnrollOptions());
        try
        {
            material.ThrowIfTooLarge();
            return material;
        }
        catch
        {
            material.Dispose();
            throw;
        }
    }

    /// <summary>Like <see cref="Copy"/>, for a key that is not known to be stored already.</summary>
    /// <inheritdoc cref="Copy" path="/exception"/>
    internal static KeyMaterial CopyNew(ReadOnlySpan<byte> key, EnrollOptions? options)
    {
        KeyMaterial material = Copy(key, options);
        try
        {
            ThrowIfZeros(key, nameof(key));
            return material;
        }
        catch
        {
            material.Dispose();
            throw;
        }
    }

    /// <summary>Copies a recovered key. It keeps its label and content type, unless the options name others.</summary>
    internal static KeyMaterial Of(RecoverResult recovered, EnrollOptions options) =>
        Copy(recovered.PrivateKey.Span, options.CompletedFrom(recovered.Label, recovered.ContentType));

    /// <summary>
    /// Refuses a new key of only zeros. It is a buffer that was wiped or never filled, so the user's real key would not be kept.
    /// </summary>
    internal static void ThrowIfZeros(ReadOnlySpan<byte> key, string name)
    {
        if (!key.ContainsAnyExcept((byte)0))
        {
            throw new ArgumentException("the key has only zeros; it may have been wiped, or never filled", name);
        }
    }

    /// <summary>The payload of an envelope, serialised and pinned, which the caller zeroes.</summary>
    internal byte[] Serialise(ImmutableArray<FormerOwnerKey> formerOwners)
    {
        // The payload owns the former owner keys from here on, and zeroes them when it is disposed.
        using EnvelopePayload payload = new(_key.Span, Options.ContentType, Options.Label, formerOwners) { SameKey = KeptIn };
        byte[] serialised = payload.Serialize();
        if (serialised.Length > Limits.MaxPayloadSize && !KeptIn.IsEmpty)
        {
            // The payload is too large, so the list of records with the same key is left out. That list is optional: it only lets a
            // recovery finish an interrupted change of the secret.
            CryptographicOperations.ZeroMemory(serialised);
            payload.SameKey = [];
            serialised = payload.Serialize();
        }

        return serialised;
    }

    internal bool Is(ReadOnlySpan<byte> key) => _key.FixedTimeEquals(key);

    public void Dispose() => _key.Dispose();

    private void ThrowIfTooLarge()
    {
        byte[] serialised = Serialise([]);
        int excess = serialised.Length + FormerOwnersReserve - Limits.MaxPayloadSize;
        CryptographicOperations.ZeroMemory(serialised);
        if (excess > 0)
        {
            throw new KeyTooLargeException(excess);
        }
    }
}
