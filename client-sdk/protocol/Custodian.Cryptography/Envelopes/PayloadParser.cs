using System.Text;
using Texts = (string ContentType, string Label, string Issuer, string Subject);

namespace Custodian.Cryptography;

/// <summary>Reads a <c>SecretPayload</c> in place: secrets are copied once, from the caller's pinned buffer to the payload's.</summary>
internal static class PayloadParser
{
    internal static bool TryParse(ReadOnlySpan<byte> bytes, [NotNullWhen(true)] out EnvelopePayload? payload)
    {
        var formerOwners = ImmutableArray.CreateBuilder<FormerOwnerKey>();
        var sameKey = ImmutableArray.CreateBuilder<RecordId>();
        payload = TryReadFields(bytes, formerOwners, sameKey, out ReadOnlySpan<byte> secret, out Texts texts)
            ? new EnvelopePayload(secret, texts.ContentType, texts.Label, formerOwners.ToImmutable())
            {
                SameKey = sameKey.ToImmutable(),
                Issuer = texts.Issuer,
                Subject = texts.Subject,
            }
            : null;
        if (payload is null)
        {
            Dispose(formerOwners);
        }

        return payload is not null;
    }

    private static bool TryReadFields(
        ReadOnlySpan<byte> bytes,
        ImmutableArray<FormerOwnerKey>.Builder formerOwners,
        ImmutableArray<RecordId>.Builder sameKey,
        out ReadOnlySpan<byte> secret,
        out Texts texts
    )
    {
        secret = default;
        texts = ("", "", "", "");
        WireReader reader = new(bytes);
        while (!reader.IsAtEnd)
        {
            if (!reader.TryReadField(out uint tag, out ReadOnlySpan<byte> content))
            {
                return false;
            }

            bool isGood = true;
            switch (tag)
            {
                case PayloadTags.Secret:
                    secret = content;
                    break;
                case PayloadTags.ContentType:
                    isGood = TryReadText(content, out texts.ContentType);
                    break;
                case PayloadTags.Label:
                    isGood = TryReadText(content, out texts.Label);
                    break;
                case PayloadTags.Issuer:
                    isGood = TryReadText(content, out texts.Issuer);
                    break;
                case PayloadTags.Subject:
                    isGood = TryReadText(content, out texts.Subject);
                    break;
                case PayloadTags.FormerOwners:
                    ReadFormerOwner(content, formerOwners);
                    break;
                case PayloadTags.SameKey when RecordId.TryRead(content, out RecordId record):
                    sameKey.Add(record);
                    break;
            }

            if (!isGood)
            {
                return false;
            }
        }

        return true;
    }

    private static bool TryReadText(ReadOnlySpan<byte> content, out string text)
    {
        try
        {
            text = StrictUtf8.Encoding.GetString(content);
            return true;
        }
        catch (DecoderFallbackException)
        {
            text = "";
            return false;
        }
    }

    /// <summary>Leaves out an entry that is none. No mistake there may cost the user the key.</summary>
    private static void ReadFormerOwner(ReadOnlySpan<byte> bytes, ImmutableArray<FormerOwnerKey>.Builder formerOwners)
    {
        ReadOnlySpan<byte> recordId = default;
        ReadOnlySpan<byte> privateKey = default;
        WireReader reader = new(bytes);
        while (!reader.IsAtEnd)
        {
            if (!reader.TryReadField(out uint tag, out ReadOnlySpan<byte> content))
            {
                return;
            }

            recordId = tag == PayloadTags.FormerRecordId ? content : recordId;
            privateKey = tag == PayloadTags.FormerPrivateKey ? content : privateKey;
        }

        if (RecordId.TryRead(recordId, out RecordId record) && P256.IsValidScalar(privateKey))
        {
            formerOwners.Add(new FormerOwnerKey(record, privateKey));
        }
    }

    private static void Dispose(IEnumerable<FormerOwnerKey> formerOwners)
    {
        foreach (FormerOwnerKey former in formerOwners)
        {
            former.Dispose();
        }
    }
}
