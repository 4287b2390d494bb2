using Custodian.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Cryptography;

/// <summary>
/// The content of an envelope (protocol.md section 12, <c>SecretPayload</c>): the user's private key, its type and label, and former owner
/// keys. The generated message does not read it, because its byte strings would be unpinned and never zeroed. Pinned, and zeroed on
/// dispose, the former owner keys included.
/// </summary>
internal sealed class EnvelopePayload : IDisposable
{
    private readonly byte[] _secret;

    /// <summary>Copies a secret; takes over the former owner keys.</summary>
    /// <param name="secret">The user's private key, any bytes.</param>
    /// <param name="contentType">A media type that says how to read the secret; may be empty.</param>
    /// <param name="label">The user's name for it; may be empty.</param>
    /// <param name="formerOwners">Owner keys of earlier records.</param>
    internal EnvelopePayload(ReadOnlySpan<byte> secret, string contentType, string label, ImmutableArray<FormerOwnerKey> formerOwners)
    {
        _secret = Pinned.Copy(secret);
        ContentType = contentType;
        Label = label;
        FormerOwners = formerOwners;
    }

    /// <summary>The user's private key; zeros after dispose.</summary>
    internal ReadOnlySpan<byte> Secret => _secret;

    /// <summary>A media type that says how to read the secret.</summary>
    internal string ContentType { get; }

    /// <summary>The user's name for the secret.</summary>
    internal string Label { get; }

    /// <summary>Owner keys of earlier records.</summary>
    internal ImmutableArray<FormerOwnerKey> FormerOwners { get; }

    /// <summary>Earlier records that hold the same private key, so nobody needs them beside this one.</summary>
    internal ImmutableArray<RecordId> SameKey { get; set; } = [];

    /// <summary>The issuer of the owner's login in a recovery sheet; else empty.</summary>
    internal string Issuer { get; set; } = "";

    /// <summary>The subject of that login.</summary>
    internal string Subject { get; set; } = "";

    /// <summary>Opens a record's envelope and reads it. False if either fails.</summary>
    /// <param name="keys">The record's keys.</param>
    /// <param name="header">Its header.</param>
    /// <param name="envelope">The envelope.</param>
    /// <param name="payload">The content, for the caller to dispose.</param>
    internal static bool TryOpen(
        RecordKeys keys,
        Header header,
        ReadOnlySpan<byte> envelope,
        [NotNullWhen(true)] out EnvelopePayload? payload
    )
    {
        payload = null;
        if (!Envelope.TryOpen(keys.EnvelopeKey, envelope, header.AccountId, header.RecordId, header.Generation, out byte[]? plaintext))
        {
            return false;
        }

        try
        {
            return TryParse(plaintext, out payload);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(plaintext);
        }
    }

    /// <summary>
    /// Reads a serialised payload, as proto3 says: fields in any order, the last of a repeated single one counts, unknown ones are ignored.
    /// An entry of former owners that is not a record_id and a scalar is left out: no mistake in it may cost the user the secret. False for
    /// bytes that are no message, text that is not UTF-8, and groups, which proto3 cannot write.
    /// </summary>
    internal static bool TryParse(ReadOnlySpan<byte> bytes, [NotNullWhen(true)] out EnvelopePayload? payload) =>
        PayloadParser.TryParse(bytes, out payload);

    /// <summary>
    /// The serialised payload, as the generated message would write it, in a pinned buffer of exactly its size, which the caller zeroes.
    /// </summary>
    /// <exception cref="ArgumentException">A text has unpaired surrogates, or there are more than 8 former owners.</exception>
    internal byte[] Serialize()
    {
        if (FormerOwners.Length > Limits.MaxFormerOwners)
        {
            throw new ArgumentException($"a payload holds at most {Limits.MaxFormerOwners} former owners");
        }

        // The generated message would replace unpaired surrogates.
        _ = StrictUtf8.Encoding.GetByteCount(ContentType);
        _ = StrictUtf8.Encoding.GetByteCount(Label);
        SecretPayload message = new()
        {
            Secret = UnsafeByteOperations.UnsafeWrap(_secret),
            ContentType = ContentType,
            Label = Label,
            FormerOwners = { FormerOwners.Select(former => former.ToMessage()) },
            SameKey = { SameKey.Select(record => ByteString.CopyFrom(record.ToArray())) },
            Issuer = Issuer,
            Subject = Subject,
        };
        byte[] bytes = Pinned.Bytes(message.CalculateSize());
        message.WriteTo(bytes.AsSpan());
        return bytes;
    }

    /// <summary>Zeroes the secret and the former owner keys.</summary>
    public void Dispose()
    {
        CryptographicOperations.ZeroMemory(_secret);
        foreach (FormerOwnerKey former in FormerOwners)
        {
            former.Dispose();
        }
    }

    /// <summary>Never the secret.</summary>
    public override string ToString() => "[envelope payload]";
}
