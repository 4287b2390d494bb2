using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using WireState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Client.Enrolment;

/// <summary>
/// The owner keys that can sign a change: the key of the replaced record, and the keys of earlier records for nodes that missed a change
/// (protocol.md section 8). Keys are matched to records by the public key in the header. The record_id is ignored, because a lying node can
/// show the real header under another id. Zeroed on dispose.
/// </summary>
internal sealed class OwnerKeyRing : IDisposable
{
    private readonly ImmutableArray<(FormerOwnerKey Key, SigningKey Signing)> _keys;

    private OwnerKeyRing(Header? replaced, ImmutableArray<FormerOwnerKey> keys)
    {
        Replaced = replaced;
        _keys = [.. keys.Select(k => (k, SigningKey.Create(k.PrivateKey)))];
    }

    /// <summary>The record that the change replaces; null for a first enrolment.</summary>
    internal Header? Replaced { get; }

    /// <summary>An empty key ring, for a first enrolment.</summary>
    internal static OwnerKeyRing None() => new(null, []);

    /// <summary>Makes the key ring for replacing a record whose owner key the caller has.</summary>
    /// <param name="replaced">The record.</param>
    /// <param name="ownerKey">The record's owner key, 32 bytes.</param>
    /// <param name="former">The owner keys of earlier records, from the record's envelope. They are copied.</param>
    internal static OwnerKeyRing Of(Header replaced, SecretBytes ownerKey, IEnumerable<FormerOwnerKey> former) =>
        new(
            replaced,
            [new FormerOwnerKey(replaced.RecordId, ownerKey.Span), .. former.Select(f => new FormerOwnerKey(f.Record, f.PrivateKey))]
        );

    /// <summary>
    /// Chooses the record at a node whose owner key signs the replacement, and returns both. It prefers the replaced record to older
    /// records. Null if the node holds ACTIVE or SUPERSEDED records, and none of their keys is known.
    /// </summary>
    /// <remarks>
    /// If the node holds no such record, the replaced record's key signs anyway. If the new record is stored at other nodes, only that
    /// signature shows that the new record replaces the record at the former nodes.
    /// </remarks>
    internal (Header Replaced, SigningKey Key)? For(NodeView node)
    {
        Header[] settled = [.. node.Live.Where(s => s.State != WireState.Pending).Select(s => s.Header)];
        foreach ((_, SigningKey signing) in _keys)
        {
            if (Array.Find(settled, h => Owns(signing, h)) is { } replaced)
            {
                return (replaced, signing);
            }
        }

        return settled.Length == 0 && Replaced is not null ? (Replaced, _keys[0].Signing) : null;
    }

    /// <summary>
    /// The owner keys that the new record's envelope carries: those of records that some node still shows, or may hold because it gave no
    /// answer. Newest first, at most 8. The caller disposes them.
    /// </summary>
    internal ImmutableArray<FormerOwnerKey> ToCarry(AccountView view, CustodianSet set)
    {
        // An owner key is dropped only if every node has shown that it lacks the record. If the set file declares a node gone, that is
        // never certain: the node may come back with a former record.
        bool allSpoke = set.Gone.IsEmpty && set.Nodes.All(n => !view.IsSilent(n.Id) && !view.IsStray(n.Id));
        return
        [
            .. _keys
                .Where(k => !allSpoke || view.Nodes.Any(n => n.Live.Any(s => Owns(k.Signing, s.Header))))
                .Take(Limits.MaxFormerOwners)
                .Select(k => new FormerOwnerKey(k.Key.Record, k.Key.PrivateKey)),
        ];
    }

    /// <summary>The owner key of a record; null if it is not known.</summary>
    internal SigningKey? Find(Header header) => _keys.FirstOrDefault(k => Owns(k.Signing, header)).Signing;

    /// <summary>Whether the owner key of a record is known.</summary>
    internal bool Has(Header header) => Find(header) is not null;

    /// <summary>
    /// Activates the record to be replaced at nodes where an interrupted change left it PENDING. Otherwise its owner key could not sign for
    /// the next record there. A crash here is harmless, because this step only completes the interrupted change.
    /// </summary>
    /// <returns>Whether any node was sent an Activate. If so, the caller's view of the account is outdated.</returns>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    internal async Task<bool> ActivateAsync(Operation operation, AccountView view, CancellationToken cancellation)
    {
        SigningKey owner = Find(Replaced!)!;
        ReportedRecord[] pending =
        [
            .. view.Nodes.SelectMany(n => n.Live).Where(s => s.State == WireState.Pending && Owns(owner, s.Header)),
        ];
        await Task.WhenAll(pending.Select(s => operation.ActivateAsync(s.Node, s.Header, owner, cancellation))).ConfigureAwait(false);
        return pending.Length > 0;
    }

    public void Dispose()
    {
        foreach ((FormerOwnerKey key, SigningKey signing) in _keys)
        {
            key.Dispose();
            signing.Dispose();
        }
    }

    private static bool Owns(SigningKey key, Header header) => key.PublicKey.SequenceEqual(header.OwnerPublicKey.Span);
}
