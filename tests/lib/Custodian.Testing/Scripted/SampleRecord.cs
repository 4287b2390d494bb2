using System.Collections.Immutable;
using Custodian.Client.Accounts;
using Google.Protobuf;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Tests;

/// <summary>Records without nodes: headers with real keys, and the reports that nodes would give about them.</summary>
internal sealed class SampleRecord
{
    internal static readonly SetId Set = SetId.Parse("test-set");
    internal static readonly AccountId Account = AccountId.Derive(Set, "issuer", "subject");

    private SampleRecord(Header header, RecordKeys keys) => (Header, Keys) = (header, keys);

    internal Header Header { get; }

    internal RecordKeys Keys { get; }

    /// <summary>The envelope whose digest is in the header. It does not need to open.</summary>
    internal byte[] Envelope { get; } = Draws.Bytes("envelope", 285);

    internal static NodeId Node(int i) => NodeId.Parse($"node-{i}");

    internal static SampleRecord Create(
        ulong generation,
        int nodes = 5,
        int threshold = 3,
        int maxAttempts = 10,
        StretchParameters? kdf = null,
        AccountId? account = null,
        IEnumerable<NodeId>? participants = null,
        long createdUnixMs = 0
    )
    {
        RecordId id = RecordId.Draw();
        RecordKeys keys = RecordKeys.Derive(RandomNumberGenerator.GetBytes(32), id);
        Header header = Header.Create(
            new HeaderFields
            {
                SetId = Set,
                AccountId = account ?? Account,
                RecordId = id,
                Generation = generation,
                CreatedUnixMs = createdUnixMs,
                Threshold = threshold,
                Participants =
                [
                    .. (participants ?? Enumerable.Range(1, nodes).Select(Node)).Select(
                        (node, at) => new HeaderParticipant(node, (byte)(at + 1))
                    ),
                ],
                Kdf = kdf ?? StretchingCost.Default.WithSalt(new byte[16]),
                Commitment = keys.Commitment.ToArray(),
                OwnerPublicKey = keys.Owner.PublicKey.ToArray(),
                ConfirmPublicKey = keys.Confirm.PublicKey.ToArray(),
                MaxAttempts = maxAttempts,
                EnvelopeDigest = Cryptography.Envelope.Digest(Draws.Bytes("envelope", 285)),
            }
        );
        return new SampleRecord(header, keys);
    }

    /// <summary>The record as a node shows it. If it replaces another record, that record's owner has signed it.</summary>
    internal ReportedRecord At(int node, Wire.RecordState state, SampleRecord? replaces = null, int remaining = 10, int waitSeconds = 0) =>
        new()
        {
            Node = Node(node),
            Header = Header,
            State = state,
            AttemptsRemaining = remaining,
            Wait = TimeSpan.FromSeconds(waitSeconds),
            ReplaceSignature = replaces is null
                ? default
                : replaces.Keys.Owner.Sign(
                    OwnerSignature.Message(
                        SignaturePurpose.Replace,
                        Node(node),
                        Account,
                        Header.RecordId,
                        SignatureBody.Replace(Header.Hash.Span)
                    )
                ),
        };

    /// <summary>The record in a node's answer to Describe.</summary>
    internal Wire.RecordStatus Status(Wire.RecordState state) =>
        new()
        {
            Header = ByteString.CopyFrom(Header.Bytes.Span),
            State = state,
            AttemptsRemaining = 10,
            RecordId = ByteString.CopyFrom(Header.RecordId.ToArray()),
            Generation = Header.Generation,
        };

    /// <summary>The views of nodes 1, 2 and so on, each with its own reports.</summary>
    internal static ImmutableArray<NodeView> Views(int nodes, params ReportedRecord[] reports) =>
        [.. Enumerable.Range(1, nodes).Select(i => new NodeView(Node(i), [.. reports.Where(s => s.Node == Node(i))], 0))];
}
