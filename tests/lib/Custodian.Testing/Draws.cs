using System.Buffers.Binary;

namespace Custodian.Testing;

/// <summary>
/// Random values that depend only on the run's seed and a purpose, so that a failing run can be repeated. They come from SHA-256 over the
/// seed, the purpose and a counter. For tests only. Thread-safe, but if several threads draw, the order of the values depends on the
/// scheduler.
/// </summary>
/// <param name="purpose">The purpose of the values. Different purposes give independent values.</param>
internal sealed class Draws(string purpose)
{
    private readonly byte[] _key = SHA256.HashData(Encoding.UTF8.GetBytes($"{Effort.Seed}/{purpose}"));
    private long _counter;

    /// <summary>A number from 0 to <paramref name="below"/> - 1.</summary>
    internal int Next(int below)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(below);
        return (int)(BinaryPrimitives.ReadUInt64BigEndian(Block()) % (uint)below);
    }

    /// <summary>A number between two bounds, both included.</summary>
    internal int Between(int least, int most) => least + Next(most - least + 1);

    /// <summary>True with this probability in percent.</summary>
    internal bool Chance(int percent) => Next(100) < percent;

    /// <summary>One of the choices.</summary>
    internal T Pick<T>(IReadOnlyList<T> choices) => choices[Next(choices.Count)];

    /// <summary>The same bytes for each call with this purpose.</summary>
    internal static byte[] Bytes(string purpose, int length) => new Draws(purpose).Bytes(length);

    /// <summary>Random bytes.</summary>
    internal byte[] Bytes(int length)
    {
        byte[] bytes = new byte[length];
        for (int at = 0; at < length; at += SHA256.HashSizeInBytes)
        {
            Block().AsSpan(0, Math.Min(SHA256.HashSizeInBytes, length - at)).CopyTo(bytes.AsSpan(at));
        }

        return bytes;
    }

    private byte[] Block()
    {
        byte[] input = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(input, Interlocked.Increment(ref _counter));
        return HMACSHA256.HashData(_key, input);
    }
}
