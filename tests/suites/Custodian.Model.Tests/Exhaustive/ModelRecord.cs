using System.Collections.Immutable;
using Custodian.Client;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>
/// A record that a device makes, with a real header and real keys. If several paths make the same record, they share one object.
/// </summary>
internal sealed class ModelRecord
{
    private readonly RecordKeys _keys;
    private readonly Dictionary<string, byte[]> _signatures = [];

    /// <param name="name">See <see cref="Name"/>.</param>
    /// <param name="plan">The header, without its keys and its envelope.</param>
    internal ModelRecord(string name, HeaderFields plan)
    {
        Name = name;
        _keys = RecordKeys.Derive(RandomNumberGenerator.GetBytes(RecordKeys.RecoveryKeySize), plan.RecordId);
        Envelope = RandomNumberGenerator.GetBytes(Limits.MinEnvelopeSize);
        MaskedShare = RandomNumberGenerator.GetBytes(Limits.ShareSize);
        Header = Header.Create(
            plan with
            {
                Commitment = _keys.Commitment.ToArray(),
                OwnerPublicKey = _keys.Owner.PublicKey.ToArray(),
                ConfirmPublicKey = _keys.Confirm.PublicKey.ToArray(),
                EnvelopeDigest = Cryptography.Envelope.Digest(Envelope),
            }
        );
    }

    /// <summary>
    /// The device, generation, secret and key, a prime for each change of the set, and the records whose owner keys it carries. For
    /// example, B2bo'+O1oo.
    /// </summary>
    internal string Name { get; }

    /// <summary>The records whose owner keys its envelope carries.</summary>
    internal ImmutableArray<ModelRecord> Carried { get; init; } = [];

    /// <summary>The user's secret, as a letter.</summary>
    internal string Secret { get; init; } = "";

    /// <summary>The private key, as a letter.</summary>
    internal string Key { get; init; } = "";

    /// <summary>The older records of which its envelope says that they hold the same private key.</summary>
    internal ImmutableArray<ModelRecord> KeptIn { get; init; } = [];

    /// <summary>The number of the set for which it was made.</summary>
    internal int Era { get; init; }

    internal Header Header { get; }

    internal RecordId Id => Header.RecordId;

    internal byte[] Envelope { get; }

    internal byte[] MaskedShare { get; }

    /// <summary>The header of a new record for the present nodes of a set. It was made in 1970.</summary>
    internal static HeaderFields Plan(CustodianSet set, AccountId account, ulong generation) =>
        new()
        {
            SetId = set.Id,
            AccountId = account,
            RecordId = RecordId.Draw(),
            Generation = generation,
            CreatedUnixMs = 0,
            Threshold = set.Threshold,
            Participants = [.. set.Participants.Select((n, i) => new HeaderParticipant(n.Id, (byte)(i + 1)))],
            Kdf = StretchingCost.Default.WithSalt(new byte[Limits.NewSaltSize]),
            MaxAttempts = 100,
        };

    /// <summary>The owner key in the form that a client keeps.</summary>
    internal SecretBytes OwnerKey() => new(_keys.OwnerPrivateKey);

    internal FormerOwnerKey FormerOwner() => new(Id, _keys.OwnerPrivateKey);

    /// <summary>Signs each message once, because many accounts hold the same signature.</summary>
    internal byte[] Sign(SignaturePurpose purpose, NodeId node, ModelRecord record, ReadOnlySpan<byte> body)
    {
        byte[] message = OwnerSignature.Message(purpose, node, Header.AccountId, record.Id, body);
        string key = Convert.ToHexString(message);
        if (!_signatures.TryGetValue(key, out byte[]? signature))
        {
            _signatures[key] = signature = SignerOf(purpose).Sign(message);
        }

        return signature;
    }

    internal byte[] SignReplacement(ModelRecord newer, NodeId node) =>
        Sign(SignaturePurpose.Replace, node, newer, SignatureBody.Replace(newer.Header.Hash.Span));

    public override string ToString() => Name;

    private SigningKey SignerOf(SignaturePurpose purpose) => purpose == SignaturePurpose.Confirm ? _keys.Confirm : _keys.Owner;
}
