using Custodian.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Fuzzing.Targets;

/// <summary>The content of an envelope. Our parser must agree with the one that protobuf generates.</summary>
internal sealed class PayloadTarget : Target
{
    internal override IEnumerable<byte[]> Seeds()
    {
        foreach (JsonNode record in Vectors.Read("protocol-v1").Rows("cases"))
        {
            yield return record.Hex("payload");

            // The same with all fields.
            var payload = SecretPayload.Parser.ParseFrom(record.Hex("payload"));
            var id = ByteString.CopyFrom(record.Hex("record_id"));
            payload.FormerOwners.Add(
                new FormerOwner { RecordId = id, OwnerPrivateKey = ByteString.CopyFrom(record.Hex("owner_private_key")) }
            );
            payload.SameKey.Add(id);
            (payload.Issuer, payload.Subject) = (record.Text("issuer"), record.Text("subject"));
            yield return payload.ToByteArray();
        }
    }

    internal override bool Accepts(byte[] input)
    {
        SecretPayload? generated = Generated(input);
        if (!EnvelopePayload.TryParse(input, out EnvelopePayload? payload))
        {
            Require(generated?.ToByteArray().SequenceEqual(input) != true, "everything that protobuf writes is accepted");
            return false;
        }

        using (payload)
        {
            // Protobuf refuses a malformed former owner, which our parser leaves out.
            Require(generated is null || Agree(payload, generated), "protobuf reads the same values");
            if (payload.FormerOwners.Length <= Limits.MaxFormerOwners)
            {
                Require(Agree(payload, SecretPayload.Parser.ParseFrom(payload.Serialize())), "the values are written as they were read");
            }
        }

        return true;
    }

    private static SecretPayload? Generated(byte[] input) =>
        Unless<InvalidProtocolBufferException, SecretPayload>(() => SecretPayload.Parser.WithDiscardUnknownFields(true).ParseFrom(input));

    private static bool Agree(EnvelopePayload ours, SecretPayload theirs) =>
        ours.Secret.SequenceEqual(theirs.Secret.Span)
        && (ours.ContentType, ours.Label, ours.Issuer, ours.Subject) == (theirs.ContentType, theirs.Label, theirs.Issuer, theirs.Subject)
        && ours.SameKey.SequenceEqual(theirs.SameKey.Where(id => id.Length == RecordId.Size).Select(id => RecordId.Read(id.Span)))
        && ours.FormerOwners.All(owner => theirs.FormerOwners.Contains(owner.ToMessage()));
}
