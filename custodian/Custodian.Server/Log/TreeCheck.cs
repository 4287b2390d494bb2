using System.Globalization;
using System.Text;

namespace Custodian.Server.Log;

/// <summary>Compares what a database keeps of its log's tree with the entries themselves.</summary>
internal sealed class TreeCheck
{
    private readonly TreeHashes _hashes = new();
    private readonly IReadOnlyList<byte[]> _blocks;
    private readonly Checkpoint? _checkpoint;
    private readonly Action<string, string> _found;
    private bool _isWhole = true;

    /// <summary>Blocks and checkpoint must be read before the entries. Then the entries that they cover are there.</summary>
    /// <param name="blocks">The kept hashes of the log's blocks.</param>
    /// <param name="kept">The newest signed checkpoint; null if there is none.</param>
    /// <param name="found">Gets each finding: where it is, and what is wrong.</param>
    internal TreeCheck(IReadOnlyList<byte[]> blocks, string? kept, Action<string, string> found)
    {
        (_blocks, _found) = (blocks, found);
        _checkpoint =
            kept is { } note
            && SignedNote.TryParse(Encoding.UTF8.GetBytes(note), out SignedNote? signed)
            && Checkpoint.TryParse(signed.Text, out Checkpoint? checkpoint)
                ? checkpoint
                : null;
    }

    /// <summary>Takes the next entry of the log. The tree ends before a gap.</summary>
    internal void Add(long id, ReadOnlySpan<byte> entry)
    {
        _isWhole &= id == _hashes.Size + 1;
        if (!_isWhole)
        {
            return;
        }

        _hashes.Add(LogTree.Leaf(entry));
        long block = _hashes.Blocks - 1;
        if (
            _hashes.Size % TreeHashes.BlockSize == 0
            && block < _blocks.Count
            && !_blocks[(int)block].AsSpan().SequenceEqual(_hashes.Block(block))
        )
        {
            _found(
                $"entries {_hashes.Size - TreeHashes.BlockSize + 1} to {_hashes.Size}",
                "they are not the entries that the tree was made from"
            );
        }

        if (_hashes.Size == _checkpoint?.Size && !_checkpoint.Root.Span.SequenceEqual(_hashes.Root()))
        {
            _found("log_checkpoint", "the entries are not those that the server signed in its newest checkpoint");
        }
    }

    /// <summary>Looks whether the log is as long as it was.</summary>
    internal void Finish()
    {
        long known = Math.Max(_checkpoint?.Size ?? 0, (long)_blocks.Count * TreeHashes.BlockSize);
        if (_hashes.Size < known)
        {
            _found(
                string.Create(CultureInfo.InvariantCulture, $"entry {_hashes.Size + 1}"),
                $"the log had {known} entries, and has a gap or its end here"
            );
        }
    }
}
