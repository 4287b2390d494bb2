using Custodian.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Fuzzing.Targets;

/// <summary>A record's header. Its typed values must give the same bytes again.</summary>
internal sealed class HeaderTarget : Target
{
    internal override IEnumerable<byte[]> Seeds()
    {
        foreach (JsonNode record in Vectors.Read("protocol-v1").Rows("cases"))
        {
            yield return record.Hex("header");

            // The vectors have no header of a recovery sheet.
            var sheet = RecordHeader.Parser.ParseFrom(record.Hex("header"));
            sheet.SetId += ".sheet-1";
            sheet.Sheet = new SheetTerms
            {
                ClaimPublicKey = sheet.OwnerPublicKey,
                PassPublicKey = sheet.ConfirmPublicKey,
                WaitS = 3600,
                Kind = SheetKind.Drawer,
            };
            yield return sheet.ToByteArray();
        }
    }

    internal override bool Accepts(byte[] input)
    {
        if (!Header.TryParse(input, out Header? header, out _))
        {
            return false;
        }

        Require(Header.Create(FieldsOf(header)).Bytes.Span.SequenceEqual(input), "the values give the same bytes");
        Require(header.Threshold <= header.Participants.Length, "the participants can reach the threshold");
        Require(2 * header.Threshold > header.Participants.Length, "the threshold is a majority");
        return true;
    }

    private static HeaderFields FieldsOf(Header header) =>
        new()
        {
            SetId = header.SetId,
            AccountId = header.AccountId,
            RecordId = header.RecordId,
            Generation = header.Generation,
            CreatedUnixMs = header.CreatedUnixMs,
            Threshold = header.Threshold,
            Participants = header.Participants,
            Kdf = header.Kdf,
            Commitment = header.Commitment,
            OwnerPublicKey = header.OwnerPublicKey,
            ConfirmPublicKey = header.ConfirmPublicKey,
            MaxAttempts = header.MaxAttempts,
            EnvelopeDigest = header.EnvelopeDigest,
            Sheet = header.Sheet,
        };
}
