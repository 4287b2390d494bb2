using System.Buffers;

namespace Custodian.Vault.Protocol;

/// <summary>A growing buffer for text with secrets in it. Pinned, and zeroed when it grows and on dispose.</summary>
internal sealed class SecretBuffer : IBufferWriter<byte>, IDisposable
{
    private const int FirstSize = 4096;

    private byte[] _bytes = Pinned.Bytes(FirstSize);
    private int _length;

    /// <summary>A pinned copy of the text. The caller zeroes it if it is secret.</summary>
    internal byte[] ToArray() => Pinned.Copy(_bytes.AsSpan(0, _length));

    public void Advance(int count) => _length += count;

    public Memory<byte> GetMemory(int sizeHint = 0)
    {
        MakeRoom(sizeHint);
        return _bytes.AsMemory(_length);
    }

    public Span<byte> GetSpan(int sizeHint = 0) => GetMemory(sizeHint).Span;

    public void Dispose() => CryptographicOperations.ZeroMemory(_bytes);

    private void MakeRoom(int sizeHint)
    {
        int needed = _length + Math.Max(1, sizeHint);
        if (needed <= _bytes.Length)
        {
            return;
        }

        byte[] larger = Pinned.Bytes(Math.Max(needed, 2 * _bytes.Length));
        _bytes.AsSpan(0, _length).CopyTo(larger);
        CryptographicOperations.ZeroMemory(_bytes);
        _bytes = larger;
    }
}
