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
    /// <param name="generation">The generation.</param>
    /// <param name="carried">See <see cref="Carried"/>.</param>
    /// <param name="secret">See <see cref="Secret"/>.</param>
    /// <param name="key">See <see cref="Key"/>.</param>
    /// <param name="recovered">The recovered record that it was made from with the same private key; null for none.</param>
    /// <param name="set">The set.</param>
    /// <param name="account">The account.</param>
    internal ModelRecord(
        string name,
        ulong generation,
        ImmutableArray<ModelRecord> carried,
        string secret,
        string key,
        ModelRecord? recovered,
        CustodianSet set,
        AccountId account
    )
    {
        (Name, Carried, Secret, Key) = (name, carried, secret, key);
        KeptIn = recovered is null ? [] : [recovered, .. recovered.KeptIn];
        RecordId id = RecordId.Draw();
        _keys = RecordKeys.Derive(RandomNumberGenerator.GetBytes(RecordKeys.RecoveryKeySize), id);
        Envelope = RandomNumberGenerator.GetBytes(Limits.MinEnvelopeSize);
        MaskedShare = RandomNumberGenerator.GetBytes(Limits.ShareSize);
        Header = Header.Create(
            new HeaderFields
            {
                SetId = set.Id,
                AccountId = account,
                RecordId = id,
                Generation = generation,
                CreatedUnixMs = 0,
                Threshold = set.Threshold,
                Participants = [.. set.Nodes.Select((n, i) => new HeaderParticipant(n.Id, (byte)(i + 1)))],
                Kdf = StretchingCost.Default.WithSalt(new byte[Limits.NewSaltSize]),
                Commitment = _keys.Commitment.ToArray(),
                OwnerPublicKey = _keys.Owner.PublicKey.ToArray(),
                ConfirmPublicKey = _keys.Confirm.PublicKey.ToArray(),
                MaxAttempts = 100,
                EnvelopeDigest = Custodian.Protocol.Envelope.Digest(Envelope),
            }
        );
    }

    /// <summary>The device, generation, secret and key, and the records whose owner keys it carries. For example, B2bo+O1oo.</summary>
    internal string Name { get; }

    /// <summary>The records whose owner keys its envelope carries.</summary>
    internal ImmutableArray<ModelRecord> Carried { get; }

    /// <summary>The user's secret, as a letter.</summary>
    internal string Secret { get; }

    /// <summary>The private key, as a letter.</summary>
    internal string Key { get; }

    /// <summary>The older records of which its envelope says that they hold the same private key.</summary>
    internal ImmutableArray<ModelRecord> KeptIn { get; }

    internal Header Header { get; }

    internal RecordId Id => Header.RecordId;

    internal byte[] Envelope { get; }

    internal byte[] MaskedShare { get; }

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

    public override string ToString() => Name;

    private SigningKey SignerOf(SignaturePurpose purpose) => purpose == SignaturePurpose.Confirm ? _keys.Confirm : _keys.Owner;
}
