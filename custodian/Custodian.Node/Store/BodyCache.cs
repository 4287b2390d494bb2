using System.Diagnostics.CodeAnalysis;

namespace Custodian.Node.Store;

/// <summary>
/// Keeps decrypted bodies, and drops the least recently used first. The key is the record's row key and the body's tag. The authenticated
/// record row contains that tag, so a cached body is right even if the row key was used again. Thread-safe.
/// </summary>
/// <remarks>A Describe usually comes just before an Evaluate. The cache saves the second decryption and header parsing.</remarks>
internal sealed class BodyCache(int capacityBytes)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<long, LinkedListNode<Held>> _byRecord = [];
    private readonly LinkedList<Held> _newestFirst = [];
    private long _weight;

    private sealed record Held(long Record, byte[] Tag, RecordBody Body);

    internal bool TryGet(long record, ReadOnlySpan<byte> tag, [NotNullWhen(true)] out RecordBody? body)
    {
        lock (_gate)
        {
            body = null;
            if (_byRecord.TryGetValue(record, out LinkedListNode<Held>? node) && tag.SequenceEqual(node.Value.Tag))
            {
                _newestFirst.Remove(node);
                _newestFirst.AddFirst(node);
                body = node.Value.Body;
            }

            return body is not null;
        }
    }

    internal void Put(long record, byte[] tag, RecordBody body)
    {
        if (body.Weight > capacityBytes)
        {
            return;
        }

        lock (_gate)
        {
            Drop(record);
            _byRecord[record] = _newestFirst.AddFirst(new Held(record, tag, body));
            _weight += body.Weight;
            while (_weight > capacityBytes)
            {
                Drop(_newestFirst.Last!.Value.Record);
            }
        }
    }

    private void Drop(long record)
    {
        if (_byRecord.Remove(record, out LinkedListNode<Held>? node))
        {
            _newestFirst.Remove(node);
            _weight -= node.Value.Body.Weight;
        }
    }
}
