namespace Custodian.Fuzzing.Targets;

/// <summary>
/// An envelope. The target reads each input as it is, and also with its content encrypted under the right key. So the check of the padding
/// gets any bytes.
/// </summary>
internal sealed class EnvelopeTarget : Target
{
    private const int ContentStart = 1 + Limits.EnvelopeNonceSize;

    private static readonly JsonNode Record = Vectors.Read("protocol-v1").Rows("cases").First();
    private static readonly byte[] Key = Record.Hex("envelope_key");
    private static readonly byte[] Genuine = Record.Hex("envelope");
    private static readonly Header Header = Header.TryParse(Record.Hex("header"), out Header? read, out _)
        ? read
        : throw new FormatException();

    internal override IEnumerable<byte[]> Seeds()
    {
        yield return Genuine;
        foreach (int blocks in (int[])[1, 2])
        {
            byte[] padded = new byte[blocks * Limits.PayloadBlock];
            padded[^100] = 0x80;
            yield return [.. Genuine[..ContentStart], .. padded, .. new byte[Limits.EnvelopeTagSize]];
        }
    }

    internal override bool Accepts(byte[] input)
    {
        if (Opens(input))
        {
            Require(input.SequenceEqual(Genuine), "a changed envelope does not open");
            return true;
        }

        return input.Length >= ContentStart + Limits.EnvelopeTagSize && Opens(Encrypted(input));
    }

    private static bool Opens(byte[] envelope)
    {
        if (!Envelope.TryOpen(Key, envelope, Header.AccountId, Header.RecordId, Header.Generation, out byte[]? payload))
        {
            return false;
        }

        byte[] again = Envelope.Seal(Key, envelope.AsSpan(1..ContentStart), payload, Header.AccountId, Header.RecordId, Header.Generation);
        Require(again.SequenceEqual(envelope), "the payload gives the same envelope");
        return true;
    }

    private static byte[] Encrypted(byte[] input)
    {
        byte[] envelope = [.. input];
        Span<byte> content = envelope.AsSpan(ContentStart..^Limits.EnvelopeTagSize);
        LengthPrefixed associated = new("custodian/v1 envelope");
        associated.Raw(Header.AccountId.ToArray()).Raw(Header.RecordId.ToArray()).U64(Header.Generation);
        using AesGcm aes = new(Key, Limits.EnvelopeTagSize);
        aes.Encrypt(envelope.AsSpan(1..ContentStart), content, content, envelope.AsSpan(^Limits.EnvelopeTagSize..), associated.Span);
        return envelope;
    }
}
