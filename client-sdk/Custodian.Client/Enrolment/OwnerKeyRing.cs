using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using WireState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Client.Enrolment;

/// <summary>
/// The owner keys that can sign a change: the key of the replaced record, and the keys of earlier records for nodes that missed a
/// generation (protocol.md section 8). A key signs for every record whose header has its public key. The record_id does not count, because
/// a lying node can show the real header under another one. Zeroed on dispose.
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

    /// <summary>For a first enrolment: no keys.</summary>
    internal static OwnerKeyRing None() => new(null, []);

    /// <summary>For a change of the record whose owner key is at hand.</summary>
    /// <param name="replaced">The record.</param>
    /// <param name="ownerKey">Its owner key, 32 bytes.</param>
    /// <param name="former">Those that the record's envelope carried; they are copied.</param>
    internal static OwnerKeyRing Of(Header replaced, SecretBytes ownerKey, IEnumerable<FormerOwnerKey> former) =>
        new(
            replaced,
            [new FormerOwnerKey(replaced.RecordId, ownerKey.Span), .. former.Select(f => new FormerOwnerKey(f.Record, f.PrivateKey))]
        );

    /// <summary>
    /// The record whose owner lets a new one take its place at a node, and that owner's key: the replaced record before older ones. Null if
    /// the node holds ACTIVE or SUPERSEDED records, and none with a known key. If it holds none, the replaced record's owner signs anyway.
    /// Otherwise, after a move to other nodes, no client could tell that the new record replaces the one at the former nodes.
    /// </summary>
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
        // A node that is called gone may come back with a former record.
        bool allSpoke = set.Gone.IsEmpty && set.Nodes.All(n => !view.IsSilent(n.Id) && !view.IsStray(n.Id));
        return
        [
            .. _keys
                .Where(k => !allSpoke || view.Nodes.Any(n => n.Live.Any(s => Owns(k.Signing, s.Header))))
                .Take(Limits.MaxFormerOwners)
                .Select(k => new FormerOwnerKey(k.Key.Record, k.Key.PrivateKey)),
        ];
    }

    /// <summary>The key of one record, if it is known.</summary>
    internal SigningKey? Find(Header header) => _keys.FirstOrDefault(k => Owns(k.Signing, header)).Signing;

    /// <summary>Whether the key of a record is known.</summary>
    internal bool Has(Header header) => Find(header) is not null;

    /// <summary>
    /// Activates the replaced record at nodes where an interrupted change left it PENDING. Otherwise its owner key could not sign for the
    /// next record there. A crash here leaves the state that the interrupted change should have made.
    /// </summary>
    /// <returns>Whether there was such a node, so that what the nodes show has changed.</returns>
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
